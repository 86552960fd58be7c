import {
  crashOf,
  decides,
  isolationOf,
  lossOf,
  receives,
  restartOf,
  SAME_FATES,
  sends,
  silenceOf,
  some,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'

const IN_ORDER = metricIs('early_deliveries', '=', 0)
const NONE_HELD = metricIs('still_held', '=', 0)
const LAST_RECEIPT = receives('*', -1)
const LAST_ARRIVAL = handled('P*', 'post', -1)
const LAST_HOLD = { kind: 'nodeMarked', where: { label: 'holds *' }, nth: -1 }

export const whatIf: WhatIf = {
  rounds: [{}, { run: 'slow' }],
  cases: [
    {
      id: 'crashes',
      situation: 'A process, before it has every message',
      label: 'others go on',
      effect: 'succeeds',
      title: 'The others go on without {machine}',
      text: 'Nobody waits for {machine}, which misses the remaining messages. In this model a crash never interrupts a multicast, so the other two get everything that {machine} has sent. They deliver every message in **causal order**.',
      domains: [crashOf('P*', { before: LAST_RECEIPT })],
      when: [IN_ORDER, NONE_HELD, some('P*', { result: 'missed by {machine}' })],
      until: LAST_ARRIVAL,
    },
    {
      id: 'cut-off',
      situation: 'A process that must still send or get a message',
      label: 'messages missed',
      effect: 'harms',
      title: 'Messages do not cross the partition',
      text: 'Nothing resends a message that the partition stops. No process delivers a message before its causes, but some messages are never delivered everywhere. Causal multicast needs **reliable multicast** beneath it.',
      domains: [isolationOf('P*')],
      when: [IN_ORDER, some('P*', { state: 'failed', result: 'missed by *' })],
    },
    {
      id: 'finished',
      situation: 'A process, with no message left to exchange',
      label: 'no change',
      effect: 'succeeds',
      title: 'Every message is still delivered',
      text: '{machine} has already delivered all four messages. The others need nothing more from it: each decides what to deliver from a message’s stamp and its own **vector clock** alone.',
      domains: [silenceOf('P*', { after: LAST_RECEIPT })],
      when: [SAME_FATES, IN_ORDER],
      until: LAST_ARRIVAL,
    },
    {
      id: 'restarts-first',
      situation: 'A process, before any message',
      label: 'nothing to forget',
      effect: 'succeeds',
      title: '{machine} has nothing to forget',
      text: 'A restart sets the **vector clock** back to [0,0,0]. {machine} has not yet sent or received a message, so that value is still right. Every process delivers every message.',
      domains: [
        restartOf('P1', { before: sends('*') }),
        restartOf(['P2', 'P3'], { before: receives('*') }),
      ],
      when: [SAME_FATES, IN_ORDER, NONE_HELD],
      until: LAST_ARRIVAL,
    },
    {
      id: 'asks-again',
      situation: 'P1, between its question and the reply',
      label: 'sent twice',
      effect: 'succeeds',
      title: 'P1 sends its question again',
      text: 'P1 forgets its question, and multicasts it again with the same stamp, [1,0,0]. P2 and P3 deliver only a sender’s **next** message, so each delivers one copy and holds the other back for ever.',
      domains: [restartOf('P1', { after: sends('question*'), before: receives('reply*') })],
      when: [
        SAME_FATES,
        IN_ORDER,
        decides('P1 sends *question* again*'),
        metricIs('still_held', '=', 2),
      ],
      until: LAST_HOLD,
    },
    {
      id: 'forgets-clock',
      situation: 'A receiver, before it posts any notice or news',
      label: 'held for ever',
      effect: 'harms',
      title: '{machine} waits for a message that it has forgotten',
      text: 'The restart erases {machine}’s **vector clock** and hold-back queue. A later message depends on one that {machine} received before the restart. Nobody resends that one, so the later message is held back for ever.',
      domains: [
        restartOf('P1', { after: receives('reply*'), before: sends('notice*') }),
        restartOf('P2', { after: receives('question*') }),
        restartOf('P3', { after: receives('*'), before: sends('news*') }),
      ],
      when: [
        some('P*', { state: 'waiting', result: 'delivery at {machine}' }),
        decides('{machine} holds back *'),
      ],
      until: LAST_HOLD,
    },
    {
      id: 'posts-again',
      situation: 'P1 after its notice, or P3 after its news',
      label: 'order broken',
      effect: 'harms',
      title: '{machine} delivers a message without its causes',
      text: 'The restart erases {machine}’s **vector clock** and all that it has delivered. It multicasts its last message again, and delivers it to itself at once, although it no longer has that message’s causes.',
      domains: [
        restartOf('P1', { after: sends('notice*') }),
        restartOf('P3', { after: sends('news*') }),
      ],
      when: [
        some('{machine}: *', { result: 'delivered too early' }),
        decides('{machine} sends * again*'),
      ],
    },
    {
      id: 'cause-lost',
      situation: 'A copy of the question or of the reply',
      label: 'held for ever',
      effect: 'harms',
      title: '{receiver} holds later messages back for ever',
      text: 'A later message depends on the lost one, as its stamp shows. {receiver} keeps it in the **hold-back queue**, and nothing resends the lost copy. Causal order holds, but the later message is never delivered there.',
      domains: [lossOf(['question*', 'reply*'])],
      when: [
        IN_ORDER,
        some('P*', { state: 'waiting', result: 'delivery at {receiver}' }),
        decides('{receiver} holds back *'),
      ],
      until: LAST_HOLD,
    },
    {
      id: 'last-lost',
      situation: 'A copy of the notice or of the news',
      label: 'never noticed',
      effect: 'harms',
      title: '{receiver} never notices the loss',
      text: 'No other message depends on this one, so no stamp shows {receiver} the gap. A vector clock orders messages, but does not recover them. That needs **reliable multicast** beneath it.',
      domains: [lossOf(['notice*', 'news*'])],
      when: [
        IN_ORDER,
        NONE_HELD,
        some('{sender}: *', { state: 'failed', result: 'missed by {receiver}' }),
      ],
      until: LAST_ARRIVAL,
    },
  ],
}
