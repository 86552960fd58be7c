import type { Message, Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Executed,
  message,
  Reply,
  Result,
  recordRefusal,
} from '../../../../simulation/kernel/api.ts'

/** Why a directory server refuses something: the text of the reply. */
export const Refused = {
  waits: 'waits for its partner',
  noSuchName: 'no such name',
  changed: 'it has changed',
  inDoubt: 'perhaps already done',
  offered: 'its partner may have it',
  tooMany: 'too many names',
  notDone: 'not done',
  busy: 'busy',
  behind: 'behind',
  catchingUp: 'catching up',
} as const

/** It cannot know whether its partner has gone on without it. */
export function* rejectUntilJoined(client: Pid, name: number): Step<void> {
  const what = name === 0 ? 'to swap names' : `to look up name ${name}`
  yield* recordRefusal(what, 'it has not heard from its partner yet', name)
  yield* refuse(client, Refused.waits)
}

export function* refuse(to: Pid, why: string): Step<void> {
  yield* Executed(to)
  yield* Reply(message(Result.refused, 0, why), to)
}

export function* answer(reply: Message, to: Pid): Step<void> {
  yield* Reply(reply, to)
}
