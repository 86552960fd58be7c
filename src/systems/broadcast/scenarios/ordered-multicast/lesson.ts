import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { LAST_DELIVERY } from '../shared.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const SMALL = { replicas: 4, lossPercent: 0, letters: 2 }
const CRASH = { ...SMALL, happens: 'sequencer-crashes' }
const START = { kind: 'broadcast' }
const ROUND = { ms: 35 }
const OWN = { kind: 'broadcast', entity: 'R1.member/letter1' }
const CRASHES = { kind: 'crash' }
const SUSPECTED = { kind: 'suspected' }
const delivers = (member: string, message: string) => ({
  kind: 'logged',
  entity: `${member}.*`,
  where: { message },
})
/** From a member's first multicast after the crash until it suspects the sequencer. */
const waitOf = (lane: string) => ({
  lane,
  from: { ...START, entity: `${lane}.*`, after: CRASHES },
  to: { ...SUSPECTED, entity: `${lane}.*` },
})
const only = (...messages: string[]) => ({ lanes: ['R*'], messages })
const REPAIR = only('DATA *', 'NACK *', 'holds *')
const SENDERS_MULTICAST = { label: 'Let the senders multicast the data', set: { ordering: 'bb' } }
const ELECTION = ['suspects *', 'INVITE', 'VOTE', 'NEW VIEW', 'elected']

export const lesson: Lesson = {
  runs: [
    run('unordered', 'Without a sequencer', { overrides: { ...SMALL, ordering: 'off' } }),
    run('ordered', 'With a sequencer', { overrides: SMALL }),
    run('gap', 'R4 misses #1', {
      overrides: SMALL,
      interventions: [{ time: 0, action: 'lose', target: 'R3.member/letter1/ORDERED.1@R4' }],
    }),
    run('crash', 'Resilience r = 0', { overrides: CRASH }),
    run('resilient', 'Resilience r = 1', { overrides: { ...CRASH, resilience: 1 } }),
    run('rules', 'Two messages, rule by rule', { overrides: SMALL }),
    run('rules-after-failure', 'An election, rule by rule', { overrides: CRASH }),
  ],
  story: [
    step('problem', 'Same messages, different results', {
      aliases: [
        'two-letters',
        'one-sender',
        'own-at-once',
        'not-counted',
        'own-first',
        'swapped',
        'frames',
        'unordered',
      ],
      run: 'unordered',
      from: START,
      at: ROUND,
      text: 'Four replicas start with x = 10. R2 multicasts A1, “add 100”, while R3 multicasts B1, “double”. The cells show the order in which each replica **delivers** them, and so applies them. R2 delivers its own A1 first, and ends with a different value.',
      note: 'Adding and doubling do not commute: (10 + 100) × 2 is 220, whereas 10 × 2 + 100 is 120. Neither order is wrong, because the two updates were sent at the same time. The replicas only have to use the same one.\n\nReplicas that start in the same state, and apply the same deterministic updates in the same order, stay equal. This is called state machine replication.',
      show: only('DATA *'),
      ties: [
        { sentence: 'The cells', at: delivers('R4', 'B1') },
        { sentence: 'R2 delivers', at: delivers('R4', 'A1'), highlight: ['220'] },
      ],
      keywords: { A1: 'DATA A1', B1: 'DATA B1' },
      suggestions: [{ label: 'Order the messages', notBefore: 'request', set: { ordering: 'pb' } }],
    }),
    step('request', 'Senders go through a sequencer', {
      aliases: ['to-one', 'to-all', 'own-letter', 'by-size'],
      run: 'ordered',
      from: START,
      at: { ms: 21.55 },
      text: 'Now nobody multicasts directly. Each sender sends a REQUEST to R1, the **sequencer**. R1 gives each request the next **sequence number**. B1 has arrived before A1, so it becomes #1, and R1 itself delivers it at once.',
      show: only('REQUEST *', 'DATA *'),
      highlight: ['sequencer'],
      ties: [{ sentence: 'R1 gives', at: { kind: 'numbered' } }],
      keywords: { A1: 'REQUEST A1', B1: 'REQUEST B1' },
    }),
    step('delivered', 'All deliver in the sequencer’s order', {
      run: 'ordered',
      historyFrom: START,
      from: { ms: 21.55 },
      at: ROUND,
      text: 'R1 multicasts B1 as #1, and A1 as #2. Every member delivers in the order of these numbers, so even R2 delivers B1 first. All replicas end with the same value. This is **totally ordered multicast**.',
      note: 'R2 has had A1 from the start, but it must wait for the number like everyone else, because another message may be ordered before it. That is the difference between receiving a message and delivering it.\n\nThe order is simply the one in which the requests reached R1. It need not be the order in which they were sent.',
      show: only('REQUEST *', 'DATA *'),
      ties: [
        { sentence: 'Every member', at: delivers('R2', 'B1'), highlight: ['R2: B1'] },
        { sentence: 'All replicas', at: delivers('R4', 'A1'), highlight: ['120'] },
      ],
      keywords: { A1: 'REQUEST A1', B1: 'REQUEST B1' },
      invariants: ['prefix-logs'],
      suggestions: [
        {
          label: 'Crash the sequencer',
          notBefore: 'elected',
          action: 'crash',
          target: 'R1',
          at: { ms: 40 },
        },
        {
          label: 'Partition R1 from the rest',
          notBefore: 'elected',
          action: 'cut',
          target: 'cable',
          amount: 65,
          at: { ms: 40 },
        },
      ],
    }),
    step('gap', 'What if a multicast is lost?', {
      from: { kind: 'numbered' },
      at: { ms: 22.69 },
      onPhone: 'figures',
      text: 'This time R4 misses #1, but receives #2.',
      show: REPAIR,
      keywords: { misses: 'lost' },
      ask: 'gap',
    }),
    step.withoutButtons('repaired', 'The sequencer fills the gap', {
      run: 'gap',
      historyFrom: { kind: 'numbered' },
      from: { ms: 23.4 },
      at: ROUND,
      show: only(...REPAIR.messages, 'R4: deliver *'),
      text: 'R1 keeps the messages that it has numbered. It resends #1 and everything after it. R4 delivers #1, and then the #2 that it has held back. It ignores the second copy of #2.',
      note: 'Losses are rare on a local network, so it is cheaper to report the few missing messages than to acknowledge all the others.\n\nThis has two costs. The sequencer must keep a message in its history buffer until it learns that every member has it. And the loss of the latest message leaves no gap, so the sequencer has to check on the members when the group falls silent.',
      ties: [
        { sentence: 'R4 delivers', at: delivers('R4', 'A1'), highlight: ['R4: B1', 'R4: A1'] },
      ],
      keywords: { '#1': 'DATA #1 *', '#2': 'DATA #2 *' },
    }),
    step('failure', 'What if the sequencer crashes?', {
      aliases: ['dies', 'crash'],
      from: OWN,
      at: { ms: 59 },
      onPhone: 'figures',
      text: 'R1 gives #3 to its own message C1, another “add 100”, and delivers it. But no other member receives the multicast, and R1 crashes.',
      note: 'Delivery is uniform if whatever any member delivers, even one that then crashes, is also delivered by all the survivors. It matters when a delivery has effects outside the group. R1 may already have told a client that C1 was done, and the group then goes on as if C1 had never existed.',
      keywords: { C1: 'DATA * C1', 'no other member': 'lost' },
      show: only('DATA * C1', 'deliver C1'),
      highlight: ['deliver C1'],
      ask: 'survives',
    }),
    step.withoutButtons('elected', 'The survivors elect a sequencer', {
      aliases: ['voted'],
      run: 'crash',
      historyFrom: { ...START, after: CRASHES },
      from: SUSPECTED,
      at: LAST_DELIVERY,
      onPhone: 'figures',
      text: 'How did R3 take over? R2 and R3 resend their requests ten times, 50 ms apart, but R1 is silent. Both suspect it, and INVITE the others. R4 answers both, but R2 gives way to the higher-numbered R3. With its own vote, R3 has a majority. R3 announces the **new view**, the list of members, and goes on numbering.',
      note: 'The others cannot tell whether R1 has crashed or is only cut off. If any set of members could form a view, both sides of a partition could elect a sequencer and give the same number to different messages. At most one side can hold a majority.\n\nThe new sequencer continues from the most complete history among its voters, so it keeps the numbers that they have already used.',
      show: only(...ELECTION),
      waits: [waitOf('R2'), waitOf('R3')],
      ties: [
        { sentence: 'R4 answers', at: { ms: 614.3 } },
        { sentence: 'R3 announces', at: { kind: 'installed' }, highlight: ['elected'] },
      ],
      keywords: { suspect: 'suspects *', INVITE: 'INVITE', answers: 'VOTE' },
    }),
    step('resilience', 'Store first, then deliver', {
      aliases: ['accepted', 'resilient'],
      run: 'resilient',
      from: OWN,
      at: { ms: 59 },
      assumes: [is('ordering', 'auto')],
      text: 'So that C1 survives a crash, R1 first multicasts it as TENTATIVE, and the others hold it back. After one ACK, R1 knows of a second copy. It delivers C1, and tells the others to ACCEPT it. That message is lost and R1 crashes, but the survivors still have C1.',
      show: only('TENTATIVE * C1', 'ACK #3', 'ACCEPT #3', 'deliver C1'),
      ties: [
        { sentence: 'After one', at: delivers('R1', 'C1') },
        { sentence: 'That message', at: CRASHES, highlight: ['#3 C1'] },
      ],
      keywords: { TENTATIVE: 'TENTATIVE *', ACK: 'ACK #3', lost: 'lost' },
      suggestions: [{ label: 'Store each message at two other members', set: { resilience: 2 } }],
    }),
    step('logs', 'A stored message survives the crash', {
      aliases: ['end'],
      run: 'resilient',
      from: { ms: 615 },
      at: LAST_DELIVERY,
      text: 'R3 takes over again, and this time it has C1. It sends C1 as TENTATIVE, and gets a new ACK. Every survivor delivers C1 third, as R1 did.\n\nFor a message to survive r crashes, a sequencer waits for r ACKs. This r is the **resilience degree**.',
      note: 'After r ACKs, the message is on r + 1 machines, counting the sequencer. Any r crashes leave at least one copy. The survivors must also still be a majority in order to form a new view, so a group of four can go on after only one crash.\n\nR2 had C1 when it voted, but a VOTE is no ACK. Until R2 has entered the new view, another election could still replace its history.\n\nThe price is paid on every message: the ACKs, the ACCEPT, and a later delivery.',
      show: only('elected', 'NEW VIEW', 'TENTATIVE * C1', 'ACK #3', 'ACCEPT #3'),
      ties: [{ sentence: 'Every survivor', at: delivers('R4', 'C1'), highlight: ['C1'] }],
      keywords: { TENTATIVE: 'TENTATIVE * C1', ACK: 'ACK #3' },
      suggestions: [],
      invariants: [],
    }),
    step.withoutButtons('rules', 'The rules of the normal case', {
      run: 'rules',
      from: START,
      at: ROUND,
      figures: ['protocol-rules'],
      show: { rules: 'normal' },
      assumes: [is('resilience', 0)],
      text: 'R1 is the sequencer, and the resilience degree r is 0 again. If no member crashes or is suspected, all deliver every message once, and in the same order. Nobody delivers a message before r\u00a0+\u00a01 members have it, or all members of a smaller view.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules after a failure', {
      run: 'rules-after-failure',
      from: SUSPECTED,
      at: { kind: 'installed', nth: -1 },
      figures: ['protocol-rules'],
      show: { rules: 'failure' },
      assumes: [is('resilience', 0)],
      text: 'A view is a numbered list of members; crashed ones stay out. If no view lacks more than r of the original members, each new view keeps the delivered messages and their order. Otherwise only members of the same view must agree.\n\nProgress needs one undisturbed election, and timely answers from a majority.',
      try: '\n\nHere r\u00a0=\u00a00, and C1 is lost.',
    }),
  ],
  predictions: [
    {
      id: 'gap',
      run: 'gap',
      question: 'What does R4 do with #2?',
      metric: 'retransmitRequests',
      choices: [
        answer('It holds #2 back and asks for #1', '>=', 1),
        answer(
          'It delivers #2 and skips #1',
          '=',
          0,
          'The others apply #1 first, so R4 would end with a different value.',
        ),
        // No run gives this answer. After a further loss there are more NACKs, but #2 still waits.
        answer(
          'It delivers #2 and asks for #1',
          '<',
          0,
          'R4 would then apply the two updates in a different order from the others.',
        ),
      ],
      because:
        'The number shows R4 a **gap**, so #2 waits in its **hold-back queue**. R4 asks for #1 with a negative acknowledgement (NACK).',
      reveal: {
        historyFrom: { kind: 'numbered' },
        from: { ms: 22.69 },
        to: { ms: 23.4 },
        onPhone: 'figures',
        highlight: ['R4: *#2*'],
        ties: [{ sentence: 'R4 asks', at: { ms: 23 } }],
        keywords: { NACK: 'NACK *' },
      },
    },
    {
      id: 'survives',
      run: 'crash',
      question: 'R3 takes over, and the next update is B2. What do the survivors deliver after #2?',
      metric: 'messagesLost',
      choices: [
        answer(
          'C1, after a NACK, and then B2',
          '=',
          0,
          'A NACK helps only if some member still has the message, and the only copy of C1 was on R1.',
        ),
        answer(
          'Nothing, since #3 is missing',
          '>=',
          2,
          'No survivor has seen #3 or a later number, so none of them has a gap to wait for.',
        ),
        answer('B2, and never C1', '=', 1),
      ],
      because:
        'No survivor has C1, so R3 gives #3 to B2, a “double”. A2 then adds 100. The survivors agree, but they lack a message that R1 delivered before it crashed. So delivery is not **uniform**.',
      reveal: {
        historyFrom: OWN,
        from: { ms: 615 },
        to: LAST_DELIVERY,
        show: only('DATA *', 'deliver C1'),
        highlight: ['C1', 'B2'],
        ties: [{ sentence: 'The survivors', at: delivers('R4', 'B2') }],
        keywords: { C1: 'DATA * C1', B2: 'DATA * B2' },
      },
    },
  ],
  invariants: ['prefix-logs', 'survivors-agree', 'multicasts-delivered'],
  suggestions: [SENDERS_MULTICAST],
  outcomes: [
    outcome('The sequencer waits for two ACKs', {
      when: [
        is('resilience', 2),
        is('acks', 'awaited'),
        { never: { kind: 'installed', where: { members: 2 } } },
      ],
      witness: { kind: 'logged', where: { message: 'C1' } },
      text: 'C1 is delivered only when two other members have stored it, so a copy would outlast two crashes. Each multicast takes one more frame.',
      figures: ['sequence'],
      show: { messages: ['TENTATIVE * C1', 'ACK #3', 'deliver C1'] },
      highlight: ['ACK #3'],
    }),
    outcome('The others form a new view', {
      when: [{ never: { kind: 'memberStopped' } }],
      witness: { kind: 'installed', nth: -1 },
      text: 'A member has stopped answering. A majority agrees on a new list of members, and continues from the most complete history.',
      figures: ['sequence'],
      show: { messages: [...ELECTION, 'restart'] },
      highlight: ['elected'],
      lesson: 'raft-election',
    }),
    outcome('The data crosses the network once', {
      when: [is('ordering', 'bb'), { never: { kind: 'lost' } }],
      witness: { kind: 'logged', where: { message: 'A1' }, nth: -1 },
      text: 'Each sender multicasts its data, and the sequencer multicasts only a short ACCEPT with the number. Amoeba calls this method BB and uses it for long messages.',
      figures: ['sequence'],
      show: { messages: ['DATA *', 'ACCEPT *'] },
      highlight: ['ACCEPT *'],
    }),
    outcome('The replicas deliver in one order', {
      when: [
        isNot('ordering', 'off'),
        metricIs('messagesLost', '=', 0),
        { never: { kind: 'crash' } },
        { never: { kind: 'isolated' } },
      ],
      witness: LAST_DELIVERY,
      text: 'Every update gets its number from the sequencer, so all replicas apply them in the same order and end with the same value.',
      figures: ['sequence'],
      show: { messages: ['REQUEST *', 'DATA *'] },
    }),
  ],
  rules,
  whatIf,
  notes,
  challenges,
  takeaway: {
    title: 'One sequencer, one order',
    onPhone: 'figures',
    text: 'A sequencer gives all messages one order, and gaps in its numbers reveal losses. To be sure of surviving r crashes, a message must reach r other members before it is delivered.',
    picture: { run: 'ordered', from: START, at: ROUND, show: only('DATA *', 'REQUEST *') },
    today:
      'ZooKeeper’s leader is a sequencer: it numbers the updates, and every server applies them in that order.',
    sources:
      'The protocol is that of Amoeba (Kaashoek and Tanenbaum, 1991). The lesson shows its PB method; with BB the sender multicasts the data. The default timeout is 50 ms instead of Amoeba’s 1 s. The messages carry only names: the figure reads each B as “double” and any other as “add 100”.',
    omits: 'In these runs a crashed member cannot rejoin, and the timeouts do not adapt.',
  },
}
