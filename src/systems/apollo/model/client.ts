/** Scans a mapped object twice, adds to a counter on page 0, and reads the counter again. */
import type {
  ArgumentSpec,
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
  Step,
} from '../../../kernel/api.ts'
import { Allocate, Compute, Emit, PAGE_BYTES, Random, sleepUntil } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { Mapping, MappingError } from './mapping.ts'
import { PAGES_MAX } from './protocol.ts'

function* run(args: Arguments, self: Pid): Program {
  const mapping = new Mapping(args, self, yield* Allocate(PAGE_BYTES))
  const pages = Math.min(PAGES_MAX, Math.ceil(args.number('pages')))
  const [place, adds] = [args.number('place'), args.number('adds')]
  function* session(purpose: string, body: () => Step): Step {
    yield* Emit(Kind.mappingOpened, null, { process: args.process('home') }, purpose)
    const locking = args.word('locking') === 'on'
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
    yield* Emit(Kind.mappingClosed, null, 0, outcome)
  }
  if (place <= args.number('readersPerObject'))
    yield* session('scanning', function* () {
      for (let i = 0; i < 2 * pages; i++)
        yield* mapping.touch(args.word('access') === 'random' ? yield* Random(pages) : i % pages)
    })
  if (args.word('updates') === 'off') return
  const updateAt = (200 + 120 * pages + 30 * place) * 1e6
  yield* sleepUntil(updateAt)
  if (adds > 0)
    yield* session('updating', function* () {
      const copy = yield* mapping.touch(0)
      yield* Compute(80e6)
      yield* mapping.store(0, copy, ((copy.bytes[0] ?? 0) + adds) % 256)
    })
  if (place > args.number('readersPerObject')) return
  yield* sleepUntil(updateAt + 600e6)
  yield* session('reading', function* () {
    yield* mapping.touch(0)
  })
}

const onOff = (says: string): ArgumentSpec => ({
  type: 'word',
  default: 'on',
  words: ['on', 'off'],
  says,
})

export const objectMapper: ProgramDefinition = {
  name: 'object-mapper',
  create: run,
  args: {
    home: { type: 'process', says: 'the object’s home' },
    place: { type: 'number', default: 1, says: 'position among the clients' },
    readersPerObject: {
      type: 'number',
      default: 1,
      says: 'clients up to this position scan the object',
    },
    adds: { type: 'number', default: 0, says: 'what it adds to the counter' },
    pages: { type: 'number', default: 4, says: 'size of the object' },
    residentPages: { type: 'number', default: 64, says: 'pages that fit in memory' },
    access: {
      type: 'word',
      default: 'sequential',
      words: ['sequential', 'random'],
      says: 'order of a scan',
    },
    lockWait: {
      type: 'word',
      default: 'bounded',
      words: ['bounded', 'unbounded'],
      says: 'whether it gives up on a lock after 100 attempts',
    },
    locking: onOff('whether it locks the object'),
    validate: onOff('whether locking discards stale pages'),
    updates: onOff('whether anything follows the scans'),
  },
}
