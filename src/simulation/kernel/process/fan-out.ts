/** Calls to several servers at once. A Send blocks its sender, so each call needs a thread. */
import type { Step } from '../../engine/program.ts'
import { oneOf } from './argument-specs.ts'
import type { Pid } from './pid.ts'
import { Fork, Join } from './thread-calls.ts'

export type FanOut = 'sequential' | 'parallel'

/** The declaration of a program's `fanOut` argument. */
export const FAN_OUT = oneOf(
  ['sequential', 'parallel'],
  'whether it calls several servers one after the other or at once',
  'sequential',
)

/** Runs `call` for all items at once, and waits until every call has returned. */
export function* inParallel<Item>(items: readonly Item[], call: (item: Item) => Step): Step {
  const threads: Pid[] = []
  for (const item of items) threads.push(yield* Fork('call', () => call(item)))
  for (const thread of threads) yield* Join(thread)
}
