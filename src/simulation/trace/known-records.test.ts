import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { EntityType } from './entities.ts'
import { CHANGE } from './fields.ts'
import { CHUNK_RECORDS, NONE } from './record.ts'
import { Trace } from './trace.ts'
import { TraceWriter } from './writer.ts'

const ENTITIES = 4
const record = fc.record({
  // The first is told much about, the last hardly anything.
  entity: fc.nat(ENTITIES ** 2 - 1).map((n) => Math.floor(Math.sqrt(n))),
  kind: fc.constantFrom(40, CHANGE + 1, CHANGE + 2),
})

test('the records about an entity are the same whenever they are asked for', async () => {
  await fc.assert(
    fc.property(
      fc.array(record, { minLength: 1, maxLength: 60 }),
      fc.integer({ min: 1, max: 5 }),
      (pattern, asks) => {
        const trace = new Trace()
        const kinds: number[] = []
        const about: number[] = []
        const check = (): void => {
          for (let entity = 1; entity <= ENTITIES; entity++)
            for (const prefix of [0, trace.length >> 2, trace.length]) {
              const its = about.flatMap((e, i) => (e === entity && i < prefix ? [i] : []))
              expect(trace.recordsOf(entity, 3, prefix)).toEqual(its.filter((i) => i >= 3))
              const last = its.findLast((i) => kinds[i] === CHANGE + 1) ?? NONE
              expect(trace.lastChange(entity, 1, prefix)).toBe(last)
            }
        }
        const writer = new TraceWriter((chunk) => {
          trace.append(chunk)
          if (trace.length % (asks * CHUNK_RECORDS) === 0) check()
        })
        writer.entity(EntityType.run, NONE, 'run')
        for (let i = 0; i < ENTITIES; i++) writer.entity(EntityType.process, 0, `p${i}`)
        const write = (each: { entity: number; kind: number }): void => {
          const entity = each.entity + 1
          about.push(entity)
          kinds.push(each.kind)
          writer.record(about.length, each.kind, entity, NONE, NONE, NONE, 0, 0)
        }
        for (const each of pattern) write(each)
        // Then one that is told about alone, until chunks are full.
        while (about.length < 2 * CHUNK_RECORDS) write({ entity: 0, kind: 40 })
        writer.flush(about.length, true)
        check()
      },
    ),
    { numRuns: 12 },
  )
})
