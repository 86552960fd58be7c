/** Scans a mapped object twice, adds to a counter on page 0, and reads the counter again. */

import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Compute,
  defineProgram,
  Emit,
  PAGE_BYTES,
  Random,
  sleepUntil,
} from '../../../simulation/kernel/api.ts'
import { PAGES_MAX } from '../records.ts'
import { MAPPER_ARGS, Mapping, MappingError } from './mapping.ts'

function* run(args: Arguments<typeof MAPPER_ARGS>, self: Pid): Program {
  const mapping = new Mapping(args, self, yield* Allocate(PAGE_BYTES))
  const pages = Math.min(PAGES_MAX, Math.ceil(args.pages))
  const [place, adds] = [args.place, args.adds]
  function* session(purpose: string, body: () => Step): Step {
    yield* Emit('mappingOpened', { home: args.home, purpose })
    const locking = args.locking
    let outcome = 'done'
    try {
      yield* mapping.map()
      if (locking) yield* mapping.lock(purpose === 'updating')
      yield* body()
    } catch (error) {
      if (!(error instanceof MappingError)) throw error
      outcome = error.message
    }
    if (locking) yield* mapping.unlock()
    yield* Emit('mappingClosed', { outcome })
  }
  if (place <= args.readersPerObject)
    yield* session('scanning', function* () {
      for (let i = 0; i < 2 * pages; i++)
        yield* mapping.touch(args.access === 'random' ? yield* Random(pages) : i % pages)
    })
  if (!args.updates) return
  const updateAt = (200 + 120 * pages + 30 * place) * 1e6
  yield* sleepUntil(updateAt)
  if (adds > 0)
    yield* session('updating', function* () {
      const copy = yield* mapping.touch(0)
      yield* Compute(80e6)
      yield* mapping.store(0, copy, ((copy.bytes[0] ?? 0) + adds) % 256)
    })
  if (place > args.readersPerObject) return
  yield* sleepUntil(updateAt + 600e6)
  yield* session('reading', function* () {
    yield* mapping.touch(0)
  })
}

export const objectMapper = defineProgram({ name: 'object-mapper', create: run, args: MAPPER_ARGS })
