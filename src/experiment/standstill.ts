/** What a protocol does instead of reaching its goal: it repeats a message that does not arrive, or it comes to a halt. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { machineName } from '../analysis/lesson/work.ts'
import { nameOf } from './events.ts'
import type { ExplainedRun } from './explanation.ts'

export interface Standstill {
  readonly kind: 'repeats' | 'halts'
  readonly clause: string
}

/** Two losses may be those of two different requests with one name. */
const REPEATS_LEAST = 3

/** The message that has been lost most often since it last arrived. */
function repeatedInVain(model: LessonModel): string | undefined {
  const losses = new Map<string, number>()
  for (const { type, label, node, arrivals } of model.unfolded.all)
    for (const { to, lost } of type === 'message' ? arrivals : []) {
      const [sender, receiver] = [node, to].map(({ host }) => machineName(model, host))
      const sending = `${sender} sends ${nameOf(label)} to ${receiver}`
      losses.set(sending, lost ? (losses.get(sending) ?? 0) + 1 : 0)
    }
  const [sending, times = 0] = [...losses].sort(([, a], [, b]) => b - a)[0] ?? []
  return times >= REPEATS_LEAST ? sending : undefined
}

export function standstillOf({ model, summary }: ExplainedRun): Standstill | undefined {
  if (!model.setup.protocol) return undefined
  const sending = repeatedInVain(model)
  if (sending) return { kind: 'repeats', clause: `${sending} again and again, in vain` }
  if (summary.endReason !== 'quiescent') return undefined
  return { kind: 'halts', clause: 'no message or timer is left' }
}
