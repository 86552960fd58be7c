import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, isNot, type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { LAST_DELIVERY } from '../shared.ts'

const SMALL = { replicas: 4, lossPercent: 0, letters: 2 }
const CRASH = { ...SMALL, happens: 'sequencer-crashes' }
const START = { kind: 'broadcast' }
const ROUND = { ms: 35 }
const OWN = { kind: 'broadcast', entity: 'R1.member/letter1' }
const END = { kind: 'runEnd' }
const only = (...messages: string[]) => ({ cards: false, lanes: ['R*'], messages })
const REPAIR = only('DATA *', 'NACK *', 'gap *', 'holds *', 'R4: deliver *')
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
      text: 'Four replicas start with x = 10. R2 multicasts A1, “add 100”, while R3 multicasts B1, “double”.\n\nEach applies the updates in the order in which it **delivers** them, and a sender delivers its own at once. No message is lost, yet the replicas end with different values.',
      figures: ['sequence', 'replica-values'],
      show: only('DATA *'),
      highlight: ['220'],
      suggestions: [{ label: 'Order the messages', set: { ordering: 'pb' } }],
    }),
    step('request', 'Senders go through a sequencer', {
      aliases: ['to-one', 'to-all', 'own-letter', 'by-size'],
      run: 'ordered',
      from: START,
      at: ROUND,
      text: 'Now each sender sends a REQUEST to R1, the **sequencer**, instead of multicasting.\n\nR1 gives each message the next **sequence number**, keeps it in its history buffer and multicasts it.',
      figures: ['sequence', 'histories'],
      show: { messages: ['REQUEST *', 'DATA *'] },
      highlight: ['REQUEST *', 'sequencer'],
    }),
    step('delivered', 'All deliver in the sequencer’s order', {
      run: 'ordered',
      from: { kind: 'numbered' },
      at: ROUND,
      text: 'Every member delivers strictly in the order of the sequence numbers. Even R2 delivers B1 before its own A1.\n\nThis is **totally ordered multicast**, and all replicas end with the same value.',
      figures: ['sequence', 'replica-values'],
      show: only('DATA *', 'R2: deliver *'),
      highlight: ['R2: deliver *'],
      invariants: ['prefix-logs'],
      suggestions: [
        { label: 'Crash the sequencer', action: 'crash', target: 'R1', at: { ms: 40 } },
        {
          label: 'Partition R1 from the rest',
          action: 'cut',
          target: 'cable',
          amount: 65,
          at: { ms: 40 },
        },
      ],
    }),
    step('gap', 'What if a multicast is lost?', {
      aliases: ['repaired'],
      from: { kind: 'numbered' },
      at: { ms: 22.69 },
      text: 'R4 has missed #1, and #2 is just arriving.',
      figures: ['sequence', 'histories'],
      show: REPAIR,
      highlight: ['DATA #1 *'],
      ask: 'gap',
    }),
    step('failure', 'What if the sequencer crashes?', {
      aliases: ['dies', 'crash'],
      from: OWN,
      at: { ms: 59 },
      text: 'R1 numbers its own message C1 and delivers it, but the multicast is lost and R1 crashes.',
      figures: ['sequence', 'delivery-logs'],
      show: only('DATA * C1', 'deliver C1'),
      highlight: ['deliver C1'],
      ask: 'survives',
    }),
    step.withoutButtons('elected', 'The survivors elect a sequencer', {
      aliases: ['voted'],
      run: 'crash',
      from: { kind: 'suspected' },
      at: { kind: 'logged', where: { message: 'B2' }, nth: -1 },
      text: 'R2 and R3 get no answer, and both INVITE the others to VOTE. R4 answers both, but R2 gives way to the higher-numbered R3. With a majority, R3 announces the **new view**, the list of members.\n\nNo survivor’s history has a #3, so R3 gives that number to its own B2.',
      show: only(...ELECTION, 'DATA #3 B2'),
      highlight: ['elected', 'DATA #3 B2'],
    }),
    step('resilience', 'Store first, then deliver', {
      aliases: ['accepted', 'resilient'],
      run: 'resilient',
      from: OWN,
      at: { ms: 59 },
      text: 'With **resilience degree** r = 1, R1 multicasts C1 as TENTATIVE and delivers it only after one other member’s ACK.\n\nIts ACCEPT is lost and it crashes, but the survivors hold C1 in their history buffers.',
      figures: ['sequence', 'histories'],
      show: only('TENTATIVE * C1', 'ACK #3', 'ACCEPT #3', 'deliver C1'),
      highlight: ['ACK #3', 'C1 held'],
      suggestions: [{ label: 'Store each message at two other members', set: { resilience: 2 } }],
    }),
    step('logs', 'A stored message survives the crash', {
      aliases: ['end'],
      run: 'crash',
      from: OWN,
      at: LAST_DELIVERY,
      text: 'With r = 1 the new sequencer finds C1, and every survivor delivers it in the position that R1 gave it.\n\nWithout failures, the price is 3 + r frames per multicast instead of two.',
      figures: ['delivery-logs'],
      show: only('deliver C1', 'deliver B2'),
      highlight: ['C1*'],
      compare: {
        run: 'resilient',
        from: OWN,
        at: LAST_DELIVERY,
        highlight: ['C1'],
        place: 'below',
      },
      suggestions: [],
      invariants: [],
    }),
  ],
  predictions: [
    {
      id: 'gap',
      run: 'gap',
      question: 'What does R4 do with #2?',
      metric: 'retransmitRequests',
      choices: [
        answer('It holds #2 back and asks for #1', '=', 1),
        answer('It delivers #2 and skips #1', '=', 0),
        answer('It discards #2 and asks for each again', '>', 1),
      ],
      because:
        'The number shows R4 a **gap**. It holds #2 back and sends a negative acknowledgement (NACK). R1 retransmits its history from #1 on, and R4 delivers both in order. Without loss, nobody acknowledges.',
      reveal: {
        to: ROUND,
        figures: ['sequence'],
        show: { ...REPAIR, lanes: ['R1', 'R4'] },
        highlight: ['holds #2', 'NACK #1'],
      },
    },
    {
      id: 'survives',
      run: 'crash',
      question:
        'A new sequencer takes over, and A2 and B2 follow. What do the survivors’ logs hold in the end?',
      metric: 'messagesLost',
      choices: [
        answer('Every message, including C1', '=', 0),
        answer('No message that R1 numbered', '>=', 2),
        answer('Every message except C1', '=', 1),
      ],
      because:
        'No survivor has C1, so the new sequencer gives its number to another message. The survivors agree with each other, but not with what R1 delivered. Delivery is **atomic**, at all members or at none, only on the assumption that none crashes.',
      reveal: { to: END, figures: ['delivery-logs'], highlight: ['C1*'] },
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
      text: 'C1 is delivered only when two other members have stored it, so it would survive two crashes. Each multicast takes one more frame.',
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
      figures: ['replica-values', 'sequence'],
      show: { cards: false, messages: ['REQUEST *', 'DATA *'] },
    }),
  ],
  takeaway: {
    title: 'One sequencer, one order',
    text: 'A sequencer gives all messages one order, and gaps in its numbers reveal losses. A delivered message survives r crashes only if r other members store it first.',
    picture: {
      run: 'unordered',
      from: START,
      at: ROUND,
      figures: ['sequence', 'replica-values'],
      show: only('DATA *', 'REQUEST *'),
      highlight: ['220'],
      compare: { run: 'ordered', from: START, at: ROUND, highlight: [], place: 'below' },
    },
    today: 'The leader in Raft, ZooKeeper and Kafka is a sequencer.',
    sources:
      'The protocol is that of Amoeba (Kaashoek and Tanenbaum, 1991). The lesson shows its PB method; with BB the sender multicasts the data. The default timeout is 50 ms instead of Amoeba’s 1 s. The messages carry only names: the figure reads each B as “double” and any other as “add 100”.',
    omits: 'A crashed member cannot rejoin, and the timeouts do not adapt.',
    next: 'token-site',
  },
}
