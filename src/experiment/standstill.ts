/** What a protocol or script does instead of reaching its goal: it loses a message, once or repeatedly, or it comes to a halt. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { machineName } from '../analysis/lesson/work.ts'
import { nameOf } from './events.ts'
import type { ExplainedRun } from './explanation.ts'

export interface Standstill {
  readonly kind: 'repeats' | 'loses' | 'halts'
  readonly clause: string
}

/** Two losses may be those of two different requests with one name. */
const REPEATS_LEAST = 3

interface Loss {
  readonly sender: string
  readonly message: string
  readonly receiver: string
  readonly times: number
}

/** The messages that have been lost since they last arrived, the earliest loss first. */
function lastingLosses(model: LessonModel): Loss[] {
  const losses = new Map<string, Loss>()
  for (const { type, label, node, arrivals } of model.unfolded.all)
    for (const { to, lost } of type === 'message' ? arrivals : []) {
      const [sender, receiver] = [machineName(model, node.host), machineName(model, to.host)]
      const message = nameOf(label)
      const key = `${sender} ${message} ${receiver}`
      const times = lost ? (losses.get(key)?.times ?? 0) + 1 : 0
      // A loss takes its place in the order when it begins.
      if (times === 1) losses.delete(key)
      losses.set(key, { sender, message, receiver, times })
    }
  return [...losses.values()].filter(({ times }) => times > 0)
}

function repeatedInVain(losses: readonly Loss[]): Standstill | undefined {
  const [most] = losses.toSorted((a, b) => b.times - a.times)
  if (!most || most.times < REPEATS_LEAST) return undefined
  const clause = `${most.sender} sends ${most.message} to ${most.receiver} again and again, in vain`
  return { kind: 'repeats', clause }
}

/** The kernel repeats each of a script's requests, so the most frequent loss may be a late and unrelated one. */
const firstLost = ([first]: readonly Loss[]): Standstill | undefined =>
  first && {
    kind: 'loses',
    clause: `${first.message} from ${first.sender} does not reach ${first.receiver}`,
  }

export function standstillOf({ model, summary }: ExplainedRun): Standstill | undefined {
  const { protocol, scripts } = model.setup
  if (!protocol && !scripts) return undefined
  const lost = (protocol ? repeatedInVain : firstLost)(lastingLosses(model))
  if (lost || summary.endReason !== 'quiescent') return lost
  return { kind: 'halts', clause: 'no message or timer is left' }
}
