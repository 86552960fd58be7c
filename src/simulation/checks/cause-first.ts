import type { Checker } from '../trace/fold.ts'
import { Kind } from '../trace/kinds.ts'
import { EVERY_KIND, recordName } from '../trace/named-record.ts'
import { NONE, type RecordHead } from '../trace/record.ts'

/** Random decay is a fault like an injected one: nothing in the run causes it. */
const ROOTS: ReadonlySet<number> = new Set([
  Kind.runStart,
  Kind.runEnd,
  Kind.intervention,
  Kind.blockDecayed,
])

/** Every causal chain ends at the start of the run or at an injected fault. Unrecorded records are skipped. */
export const causeFirst: Checker = {
  id: 'cause-first',
  label: 'causes precede effects',
  says: 'Every event has an earlier cause, back to the start of the run or to an injected fault.',
  start(context, verdict) {
    const blame = ({ kind, entity, index }: RecordHead, sentence: string): void => {
      const name = recordName(kind).replace('change:', '')
      verdict.broken(`Record ${index}, ${name} of ${context.nameOf(entity)}, ${sentence}`, index)
    }
    context.observe(EVERY_KIND, (record) => {
      const { index, cause, because, span } = record
      if (index === NONE) return
      verdict.exercised()
      if (cause === NONE) {
        if (!ROOTS.has(record.kind)) blame(record, 'has no cause.')
      } else if (cause >= index) blame(record, `has a later cause, record ${cause}.`)
      if (because !== NONE && because >= index) {
        blame(record, `was decided by a later record, ${because}.`)
      }
      if (span !== NONE && span >= index) {
        blame(record, `belongs to a span that opens later, record ${span}.`)
      }
    })
  },
}
