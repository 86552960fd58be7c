import {
  begins,
  crashOf,
  decides,
  ends,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  restartOf,
  sends,
  silenceOf,
  some,
} from '../../../../document/case-parts.ts'
import type { WhatIf } from '../../../../document/case-schema.ts'
import { handled } from '../instants.ts'

const EXCLUSIVE = { never: { kind: 'violation', entity: 'exclusion' } }
const ALL_SERVED = { never: { kind: 'violation', entity: 'served' } }
const ALL_ENTER = every('P*', { state: 'done', result: 'enters' })
const INTERRUPTED = some('{machine}: *', { state: 'failed', result: 'interrupted' })
const AWAITED = some('P*', { state: 'waiting', result: 'a REPLY from *{machine}*' })
const FIRST_REQUEST = sends('REQUEST*')
const LAST_ENTRY = begins('inside*', -1)
const BETWEEN_ENTRIES = { after: ends('inside*'), before: sends('REQUEST*', -1) }
const LAST_EXIT = handled('P*', 'leave', -1)

export const whatIf: WhatIf = {
  rounds: [{}, { run: 'peers' }],
  cases: [
    {
      id: 'crashes',
      situation: 'A process whose REPLY is still needed',
      label: 'blocks',
      effect: 'harms',
      title: 'A request waits for {machine} for ever',
      text: 'To enter, a process needs a REPLY from **all** the others. It cannot tell {machine}’s crash from a deferred REPLY, so it keeps waiting. In Ricart–Agrawala, every process is a point of failure.',
      domains: [crashOf('P*')],
      when: [EXCLUSIVE, AWAITED],
    },
    {
      id: 'crashes-last',
      situation: 'P3, waiting to enter, after its last REPLY',
      label: 'P3’s request fails',
      effect: 'fails',
      title: 'Only P3’s own request fails',
      text: 'P3 is the last in the order of the stamps, and has already replied to every REQUEST, so nobody waits for it. Any new request would block, because it needs a REPLY from **all** the others.',
      domains: [crashOf('P3', { after: sends('REQUEST*', -1), before: LAST_ENTRY })],
      when: [EXCLUSIVE, ALL_SERVED, INTERRUPTED],
      until: LAST_EXIT,
    },
    {
      id: 'cut-off',
      situation: 'A process that must still send or get a REPLY',
      label: 'blocks',
      effect: 'harms',
      title: 'A REPLY cannot cross the partition',
      text: 'To enter, a process needs a REPLY from **all** the others, and a majority is not enough. So no request that still needs a message to or from {machine} is ever granted. Mutual exclusion holds, but progress stops.',
      domains: [isolationOf('P*')],
      when: [EXCLUSIVE, some('P*', { state: 'waiting' })],
    },
    {
      id: 'finished',
      situation: 'A process, not waiting, after its last REPLY',
      label: 'others enter',
      effect: 'succeeds',
      title: 'Nobody needs {machine} any more',
      text: '{machine} is not waiting to enter, and has replied to every REQUEST of this run. So the others enter as before. Any new request would block, because it needs a REPLY from **all** the others.',
      domains: [silenceOf('P*', { after: sends('REPLY', -1) })],
      when: [ALL_ENTER, EXCLUSIVE],
      until: LAST_EXIT,
    },
    {
      id: 'restarts-first',
      situation: 'A process, before its first REQUEST',
      label: 'all enter',
      effect: 'succeeds',
      title: '{machine} has no request to forget',
      text: '{machine} has no request of its own, so it has **deferred** no REPLY, and nobody waits for it. It asks after the restart, and the processes enter one at a time.',
      domains: [restartOf('P*', { before: FIRST_REQUEST })],
      when: [EXCLUSIVE, ALL_ENTER],
      until: LAST_EXIT,
    },
    {
      id: 'restarts-waiting',
      situation: 'A waiting process that owes no REPLY',
      label: 'asks again',
      effect: 'fails',
      title: '{machine} forgets its request, and asks again',
      text: 'The restart erases {machine}’s request. It has **deferred** no REPLY, so nobody is left waiting for it. It sends a new REQUEST, and in this run the processes still enter one at a time.',
      domains: [restartOf('P*', { after: FIRST_REQUEST })],
      when: [EXCLUSIVE, ALL_SERVED, INTERRUPTED, decides('{machine} waits to enter*')],
      until: LAST_EXIT,
    },
    {
      id: 'restarts-owing',
      situation: 'A process that owes a REPLY',
      label: 'blocks',
      effect: 'harms',
      title: '{machine} forgets the REPLY that it owes',
      text: '{machine} keeps its list of **deferred replies** only in memory, so the restart erases it. Nobody repeats a REQUEST. A process that was on the list therefore waits for ever.',
      domains: [restartOf('P*', { after: FIRST_REQUEST })],
      when: [EXCLUSIVE, AWAITED],
    },
    {
      id: 'restarts-between',
      situation: 'P1 or P2, idle between its two entries',
      label: 'two inside',
      effect: 'harms',
      title: 'An old stamp lets two processes in',
      text: 'The restart erases the **highest time** that {machine} has received. It has already replied to another process, but its new REQUEST has a lower stamp, so that process replies too, and both enter.',
      domains: [restartOf(['P1', 'P2'], BETWEEN_ENTRIES)],
      when: [some('P*', { result: 'enters too early' })],
    },
    {
      id: 'clock-catches-up',
      situation: 'P3, idle between its two entries',
      label: 'all enter',
      effect: 'succeeds',
      title: 'A REQUEST repairs P3’s clock',
      text: 'The restart erases the **highest time** that P3 has received. But P2’s REQUEST arrives before P3 asks again, and a new stamp exceeds all those received. So P3 queues behind the others.',
      domains: [restartOf('P3', BETWEEN_ENTRIES)],
      when: [EXCLUSIVE, ALL_ENTER, neverDecides('* replies to P3, because stamp 1.3*')],
      until: LAST_EXIT,
    },
    {
      id: 'restarts-last',
      situation: 'A process, after its last entry and REPLY',
      label: 'all enter',
      effect: 'succeeds',
      title: '{machine} starts again, and owes nothing',
      text: '{machine} has **deferred** no REPLY that it could forget. Its program starts again and sends a new REQUEST. The others reply as usual, and in this run the processes still enter one at a time.',
      domains: [restartOf('P*', { after: LAST_ENTRY })],
      when: [EXCLUSIVE, ALL_ENTER, decides('{machine} waits to enter*')],
      until: LAST_EXIT,
    },
    {
      id: 'request-lost',
      situation: 'A REQUEST',
      label: 'blocks',
      effect: 'harms',
      title: '{sender} waits for {receiver} for ever',
      text: '{receiver} never sees the REQUEST, so it sends no REPLY. To {sender}, that looks like a **deferred** REPLY, so it keeps waiting. Ricart–Agrawala assumes that no message is lost.',
      domains: [lossOf('REQUEST*')],
      when: [
        EXCLUSIVE,
        some('{sender}: *', { state: 'waiting', result: 'a REPLY from *{receiver}*' }),
      ],
    },
    {
      id: 'reply-lost',
      situation: 'A REPLY',
      label: 'blocks',
      effect: 'harms',
      title: '{receiver} waits for {sender} for ever',
      text: '{sender} replies only once, and {receiver} cannot tell a lost REPLY from a **deferred** one. To enter after a timeout would be unsafe, because {sender} might be inside. Ricart–Agrawala assumes that no message is lost.',
      domains: [lossOf('REPLY')],
      when: [
        EXCLUSIVE,
        some('{receiver}: *', { state: 'waiting', result: 'a REPLY from *{sender}*' }),
      ],
    },
  ],
}
