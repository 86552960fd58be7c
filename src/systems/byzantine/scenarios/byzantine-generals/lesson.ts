import {
  answer,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const DECIDED = { kind: 'generalDecided', nth: -1 }
const THREE = {
  algorithm: 'om',
  n: 3,
  m: 1,
  commander: 'loyal',
  traitors: 1,
  strategy: 'split',
  order: 'attack',
}
const VERDICTS = [
  answer('G2 attacks, as ordered', '=', 'neither'),
  answer('G2 retreats, against its order', '=', 'validity'),
]

export const lesson: Lesson = {
  story: [
    step('problem', 'The Byzantine generals problem', {
      at: { ms: 0 },
      text: 'A machine with a **Byzantine fault**, a traitor, may send anything. The loyal ones do not know who it is.\n\nAll loyal lieutenants must decide alike (**agreement**), and obey commander G1 if it is loyal (**validity**).',
      highlight: ['G*'],
    }),
    step('order', 'Round 1: the commander’s order', {
      at: { kind: 'orderAccepted', where: { path: '1' }, nth: -1 },
      text: 'G1 sends an order to each lieutenant.\n\nA lieutenant cannot simply obey: a traitorous commander could tell one to attack and another to retreat.',
      highlight: ['G1: *', 'G*: Order'],
    }),
    step('relay', 'Round 2: lieutenants relay the order', {
      at: { kind: 'orderAccepted', where: { path: '1,2' }, nth: -1 },
      when: [atLeast('m', 1)],
      text: 'G2 tells the other lieutenants what the commander said. Each of them does the same in turn.',
      highlight: ['G2: *'],
    }),
    step('lie', 'The traitor lies', {
      at: { kind: 'orderAccepted', nth: -1 },
      when: Object.entries({ ...THREE, n: 4 }).map(([key, value]) => is(key, value)),
      text: 'G4 received ATTACK, but tells G2 that the order was RETREAT.\n\nThese are **oral messages**: G2 knows who sent each one, but cannot check what G4 was really told.',
      highlight: ['RETREAT', 'traitor'],
    }),
    step('majority', 'Each lieutenant takes the majority', {
      at: DECIDED,
      when: [is('algorithm', 'om')],
      figure: 'votes',
      text: 'Each row shows one loyal lieutenant’s votes and its decision. A tie or a missing message counts as RETREAT.\n\nFor m traitors, algorithm OM(m) settles each relayed vote by running OM(m − 1).',
      highlight: ['G2'],
    }),
    step('signed', 'Only correctly signed orders count', {
      at: DECIDED,
      when: [is('algorithm', 'sm')],
      figure: 'votes',
      text: 'A lieutenant rejects any order with a bad signature. If exactly one value remains, it obeys. Otherwise it retreats.',
      highlight: ['G2'],
    }),
    step('three', 'Are three generals enough?', {
      at: DECIDED,
      figure: 'votes',
      text: 'Two loyal generals outnumber one traitor.',
      ask: 'three',
    }),
    step('twin', 'The commander may be the traitor', {
      at: DECIDED,
      figure: 'votes',
      text: 'A tie still means RETREAT.',
      ask: 'twin',
    }),
    step('signatures', 'Add signatures', {
      at: DECIDED,
      text: 'With **signed messages**, a relayed order carries the commander’s signature.',
      ask: 'signatures',
    }),
    step('cost', 'The cost of recursion', {
      at: DECIDED,
      text: 'Each further round relays every message to all who have not yet handled it.',
      figure: 'cost',
      ask: 'cost',
    }),
  ],
  predictions: [
    {
      id: 'three',
      question:
        'Three generals use oral messages. G1 orders ATTACK, and traitor G3 relays RETREAT. What does G2 do?',
      overrides: THREE,
      premise: [is('n', 3)],
      metric: 'violatedConditionState',
      choices: VERDICTS,
      reveal: { to: DECIDED, figure: 'sequence', highlight: ['RETREAT', 'G2'] },
      because:
        'G2 has ATTACK from G1 and RETREAT from G3. The tie makes it retreat, which violates **validity**.',
    },
    {
      id: 'twin',
      question:
        'Of three generals, only G1 is a traitor. It sends ATTACK to G2 and RETREAT to G3. Do they agree?',
      overrides: { ...THREE, commander: 'traitor', traitors: 0 },
      premise: [is('commander', 'traitor')],
      metric: 'violatedConditionState',
      choices: [
        answer('Yes: both see a tie', '=', 'neither'),
        answer('No: each obeys G1', '=', 'agreement'),
      ],
      reveal: { to: DECIDED, figure: 'votes', highlight: ['G2'] },
      because:
        'G2 has exactly the same messages as when G3 lied. Obeying G1 in a tie would have helped then, but would violate agreement now: no rule works in both cases. Oral messages need **n > 3m**.',
    },
    {
      id: 'signatures',
      question:
        'Three generals sign their messages. G1 orders ATTACK, and traitor G3 relays RETREAT. What does G2 do?',
      overrides: { ...THREE, algorithm: 'sm' },
      premise: [is('algorithm', 'sm')],
      metric: 'violatedConditionState',
      choices: VERDICTS,
      reveal: { to: DECIDED, highlight: ['RETREAT*', 'bad signature', 'G2'] },
      because:
        'ATTACK:1:2 is signed by G1, then by G2. G3 cannot forge G1’s signature on RETREAT, so G2 rejects it. SM(m) works for any n ≥ m + 2.',
    },
    {
      id: 'cost',
      question: 'How many messages does OM(2) send among seven generals?',
      overrides: { ...THREE, n: 7, m: 2, traitors: 2 },
      premise: [is('n', 7)],
      metric: 'messagesSent',
      choices: [answer('36', '=', 36), answer('66', '=', 66), answer('156', '=', 156)],
      reveal: { from: DECIDED, to: DECIDED, figure: 'cost' },
      because:
        'The three rounds take 6 + 6 × 5 + 6 × 5 × 4 messages. The cost grows exponentially with m.',
    },
  ],
  invariants: ['interactive-consistency', 'generals-decide'],
  suggestions: [
    { label: 'Make the commander the traitor', set: { commander: 'traitor', traitors: 0 } },
    { label: 'Crash G3', action: 'crash', target: 'G3', at: { ms: 1 } },
    { label: 'Sign the messages', set: { algorithm: 'sm' } },
  ],
  outcomes: [
    outcome('The loyal generals differ', {
      when: [metricIs('agreementViolations', '>', 0)],
      text: 'A general that crashes, or whose message misses its round, counts as one more traitor. The algorithm tolerates only m of them, and with oral messages only if n > 3m.',
    }),
    outcome('No two loyal generals differ', {
      when: [metricIs('agreementViolations', '=', 0)],
      text: 'Rounds end on a timeout, so no surviving general waits forever for a missing message.',
    }),
  ],
  takeaway: {
    text: 'Tolerating m traitors takes m + 1 rounds and **3m + 1** generals. Signatures reduce that to m + 2 generals, provided that messages arrive on time.',
    today: 'Flight control computers, PBFT and proof-of-stake blockchains.',
    omits: 'Real cryptography (the signatures are toys), clock drift and asynchronous networks.',
    next: 'two-phase-commit',
  },
}
