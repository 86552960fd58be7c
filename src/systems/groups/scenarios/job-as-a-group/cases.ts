import {
  anyFaultOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  receives,
  SAME_FATES,
  sends,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

const FROM_DESTROY = { from: { kind: 'controlAsked', entity: 'O.operator/end*' } }
const END = { kind: 'runEnd' }
const ENDED = { kind: 'jobEnded' }
const NONE_LEFT = metricIs('processesAlive', '=', 0)
const SOME_LEFT = metricIs('processesAlive', '>', 0)
const REACHES_ALL = every('O: DESTROY', { result: 'reaches every process' })
const STAYS_SUSPENDED = every('W1: search', { state: 'waiting' })
const WHILE_SUSPENDED = { after: sends('SUSPEND'), before: sends('RESUME') }
const DESTROY_ARRIVES = receives('DESTROY')

const SEARCH_FINISHES = every('W1: search', { state: 'done' })

export const whatIf: WhatIf = {
  rounds: [
    FROM_DESTROY,
    { run: 'small', from: { ms: 100 }, to: { ms: 156 } },
    { run: 'late-acks', ...FROM_DESTROY },
  ],
  cases: [
    {
      id: 'nobody-ends-it',
      situation: 'O, before DESTROY, with the job not suspended',
      label: 'left behind',
      effect: 'blocks',
      title: 'Nobody ends the job',
      text: 'Only O would send DESTROY, and no kernel watches O. The job’s processes outlive their search, and stay behind as **orphans**.',
      domains: [erasureOf('O', { before: sends('DESTROY') })],
      when: [SEARCH_FINISHES, SOME_LEFT, { never: ENDED }],
      until: END,
    },
    {
      id: 'destroy-cut-off',
      situation: 'O, before DESTROY, with the job not suspended',
      label: 'left behind',
      effect: 'harms',
      title: 'O declares the job ended, but every process lives on',
      text: 'DESTROY reaches no kernel, so no ACK comes. To O, an unreachable group looks like an empty one, and it gives up. The job’s processes stay behind as **orphans**.',
      domains: [isolationOf('O', { before: sends('DESTROY') })],
      when: [SEARCH_FINISHES, SOME_LEFT, decides('O gives up on DESTROY*')],
      until: ENDED,
    },
    {
      id: 'never-resumed',
      situation: 'O, between SUSPEND and RESUME',
      label: 'stays suspended',
      effect: 'harms',
      title: 'The job stays suspended',
      text: 'Each kernel keeps its members suspended until RESUME arrives, and none comes from O. A suspension has no time limit, and no kernel watches O, so the job neither finishes nor ends.',
      domains: [anyFaultOf('O', WHILE_SUSPENDED)],
      when: [STAYS_SUSPENDED, SOME_LEFT],
      until: END,
    },
    {
      id: 'destroy-sent',
      situation: 'O, after it sends DESTROY',
      label: 'job ends',
      effect: 'succeeds',
      title: 'The job ends without O',
      text: 'The one multicast has left O, and reaches every kernel. Each terminates its own members without asking O again. The ACKs only inform O.',
      domains: [anyFaultOf('O', { after: sends('DESTROY') })],
      when: [NONE_LEFT],
      until: END,
    },
    {
      id: 'members-vanish',
      situation: 'A machine of the job, before DESTROY arrives',
      label: 'DESTROY ends the rest',
      effect: 'succeeds',
      title: 'DESTROY still reaches the rest of the job',
      text: '{machine}’s processes vanish with its memory, and so leave the **process group**. The same identifier still reaches all the others, so O’s DESTROY leaves no process behind.',
      domains: [erasureOf('W*', { before: DESTROY_ARRIVES })],
      when: [NONE_LEFT, REACHES_ALL],
      until: ENDED,
    },
    {
      id: 'part-survives',
      situation: 'A job’s machine, not suspended, before DESTROY',
      label: 'part left behind',
      effect: 'harms',
      title: 'Part of the job outlives DESTROY',
      text: 'DESTROY does not reach {machine}, but another kernel’s ACK completes the call. O declares the job ended while its part on {machine} still exists. Only a list of the members would show O that an ACK is missing.',
      domains: [
        isolationOf('W*', { before: receives('*') }),
        isolationOf('W*', { after: receives('RESUME') }),
      ],
      when: [every('O: DESTROY', { result: 'misses {machine}' })],
      until: ENDED,
    },
    {
      id: 'part-stays-suspended',
      situation: 'A machine of the job, while it is suspended',
      label: 'stays suspended',
      effect: 'harms',
      title: '{machine}’s part of the job stays suspended',
      text: 'RESUME does not reach {machine}, even by unicast, so O presumes that it has crashed. DESTROY does not reach it either. Its part of the job stays suspended, although O declares the job ended.',
      domains: [isolationOf('W*', { after: receives('SUSPEND'), before: receives('RESUME') })],
      when: [every('O: RESUME', { result: 'misses {machine}' }), SOME_LEFT],
      until: ENDED,
    },
    {
      id: 'worker-gives-up',
      situation: 'W2 or W3, before SUSPEND or just after RESUME',
      label: 'worker gives up',
      effect: 'succeeds',
      title: 'The worker on {machine} ends without DESTROY',
      text: 'O’s list shows that {machine}’s ACK is missing, so O retries by unicast until it presumes a crash. Meanwhile the worker cannot reach the master, and gives up by itself. DESTROY ends the rest.',
      domains: [
        isolationOf(['W2', 'W3'], { before: receives('*') }),
        isolationOf(['W2', 'W3'], { after: receives('RESUME') }),
      ],
      when: [
        REACHES_ALL,
        NONE_LEFT,
        decides('O retries by unicast*'),
        decides('{machine} gives up on GET TASK*'),
      ],
      until: ENDED,
    },
    {
      id: 'already-destroyed',
      situation: 'A machine of the job, after DESTROY arrives',
      label: 'job ends',
      effect: 'succeeds',
      title: '{machine}’s processes have already ended',
      text: '{machine}’s kernel has terminated its members. O needs only the **first** ACK, from any kernel, so it does not matter whether {machine}’s ACK arrives.',
      domains: [anyFaultOf('W*', { after: DESTROY_ARRIVES })],
      when: [SAME_FATES, NONE_LEFT],
      until: ENDED,
    },
    {
      id: 'list-repairs',
      situation: 'SUSPEND, RESUME or an ACK of either',
      label: 'sent again',
      effect: 'succeeds',
      title: 'O repeats the operation by unicast',
      text: 'For SUSPEND and RESUME, O checks the ACKs against its list of the job’s processes. At the timeout one machine’s ACK is missing, so O repeats the operation to each process there.',
      domains: [lossOf(['SUSPEND', 'RESUME']), lossOf('ACK', { after: receives('SUSPEND') })],
      when: [SAME_FATES, decides('O retries by unicast*')],
    },
    {
      id: 'destroy-lost',
      situation: 'DESTROY, at one machine',
      label: 'orphans',
      effect: 'harms',
      title: 'Part of the job lives on at {receiver}',
      text: 'Another kernel’s ACK completes the call, so O never resends DESTROY, and declares the job ended. What runs on {receiver} is left as an **orphan**. To be sure, O would need a list of the members.',
      domains: [lossOf('DESTROY')],
      when: [every('O: DESTROY', { result: 'misses {receiver}' }), SOME_LEFT],
      until: ENDED,
    },
    {
      id: 'ack-lost',
      situation: 'An ACK of DESTROY',
      label: 'one is enough',
      effect: 'succeeds',
      title: 'Another kernel’s ACK is enough',
      text: '{sender} has terminated its members. The **first** ACK to arrive completes the call, so O resends nothing. It cannot tell this harmless loss from a lost DESTROY.',
      domains: [lossOf('*ACK', { after: DESTROY_ARRIVES })],
      when: [SAME_FATES, NONE_LEFT, neverDecides('O resends DESTROY*')],
      until: ENDED,
    },
  ],
}
