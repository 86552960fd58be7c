/** A member of a V group that multicasts without an order: everybody delivers as it comes, its own at once. */

import type { Pid, Program } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  JoinGroup,
  Log,
  ReceiveDatagram,
  Transmit,
} from '../../../../simulation/kernel/api.ts'
import { isSubmission, type Schedule } from './peer.ts'

export function* unorderedMember(self: Pid, group: Pid, schedule: Schedule): Program {
  yield* JoinGroup(group)
  let position = 0
  let sent = 0
  let scheduled = 0
  let { time } = yield* ReceiveDatagram(0)
  for (;;) {
    const at = schedule.startNs + scheduled * schedule.everyNs
    const wait =
      scheduled >= schedule.texts.length ? Number.POSITIVE_INFINITY : Math.max(0, at - time)
    const taken = yield* ReceiveDatagram(wait)
    time = taken.time
    const content = taken.datagram?.content
    const text = content?.text ?? schedule.texts[scheduled++]
    if (content && !isSubmission(content)) {
      yield* Log(++position, content.text)
      yield* Because(
        `delivers ${content.text}`,
        'without a sequencer it delivers messages as they arrive',
        'delivers',
      )
    } else if (text !== undefined) {
      const about = { of: self, what: 'letter', number: ++sent }
      const filler = Math.max(0, schedule.bytes - text.length)
      yield* Emit('broadcast', { bytes: schedule.bytes, message: text }, about)
      yield* Because(
        `sends ${text} only once`,
        'without sequence numbers or acknowledgements nobody notices a loss',
        'sends once',
      )
      yield* Transmit(group, {
        type: 'UNORDERED',
        words: [0, 0, 0, 0, 0, 0, sent],
        text,
        filler,
        about,
      })
      yield* Log(++position, text)
      yield* Because(
        `delivers ${text}`,
        'without a sequencer a sender delivers its own message at once',
        'delivers its own',
      )
    }
  }
}
