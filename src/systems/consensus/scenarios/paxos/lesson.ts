import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const lose = (target: string) => ({ time: 0, action: 'lose' as const, target })
const sent = (entity: string) => ({ kind: 'messageSent', entity })

/** With this seed P1 begins at 2 ms, and P2 at 19 ms. */
const IN_TURN = 6
/** With this one P2 begins 3 ms after P1. */
const TOGETHER = 12
/** A2 is nearer than the other acceptors. These delays make all three answer together. */
const EVEN = ['P1/prepare.1@A2', 'A2/promise.1', 'P1/accept.1@A2', 'A2/accepted.1'].map(
  (target) => ({ time: 0, action: 'delay' as const, target, amount: 900 }),
)
const OVERLAP = {
  seed: IN_TURN,
  interventions: [lose('P1/accept.1@A3'), lose('P2/prepare.1@A1'), lose('P2/accept.1@A1')],
}
const MAJORITIES = { figures: ['majorities'], show: { cards: false } }
const PHASES = { figures: ['sequence'], show: { machines: ['P1', 'A*'] } }
const DECIDES = { kind: 'nodeMarked', where: { label: 'decides*' } }
const ALL_AGREE = [metricIs('values_chosen', '=', 1), metricIs('undecided', '=', 0)]
const REPORTS = { figures: ['reports'], show: { cards: false } }

export const lesson: Lesson = {
  runs: [
    run('minority', 'One vote is enough', {
      seed: IN_TURN,
      overrides: { quorum: '1' },
      interventions: [{ time: 0, action: 'isolate', target: 'A3,P2' }],
    }),
    run('clean', 'Equal delays', { seed: IN_TURN, interventions: EVEN }),
    run('overlap', 'Paxos: P2 adopts the reported value', { ...OVERLAP }),
    run('own', 'Not Paxos: P2 keeps its own value', {
      ...OVERLAP,
      overrides: { adopt: 'off' },
    }),
    run('rivals', 'Two values have been accepted', {
      seed: IN_TURN,
      interventions: [
        ...OVERLAP.interventions,
        lose('P1/accept.1@A2'),
        lose('P1/prepare.2@A3'),
        { time: 0, action: 'delay', target: 'P1/prepare.2@A1', amount: 1000 },
      ],
    }),
    run('duel', 'Retry at once', { seed: TOGETHER, overrides: { backoff: 'off' } }),
    run('backoff', 'Random backoff', { seed: TOGETHER }),
  ],
  story: [
    step('problem', 'Two proposers, two decisions', {
      run: 'minority',
      at: { ...DECIDES, nth: 2 },
      figures: ['decisions'],
      show: { cards: false },
      text: 'The **proposers** P1 and P2 want the values X and Y. Three **acceptors** must choose one of them: this is **consensus**.\n\nHere one acceptor’s vote is enough, so each side of a partition decides differently. Paxos requires a majority.',
      suggestions: [{ label: 'Require a majority', set: { quorum: '2' } }],
    }),
    step('prepare', 'Phase 1: collect promises', {
      run: 'clean',
      from: sent('P1/prepare.1'),
      at: { ms: 6.3 },
      ...PHASES,
      show: { ...PHASES.show, messages: ['PREPARE', 'PROMISE', 'Phase 1*'] },
      text: 'P1 picks a **ballot** number that no other proposer uses, 11 (round 1, proposer 1), and sends PREPARE.\n\nEach acceptor promises to refuse all lower ballots. It also reports the last proposal that it has accepted: so far, none.',
      suggestions: [{ label: 'Crash A3 now', action: 'crash', target: 'A3' }],
    }),
    step('accept', 'Phase 2: propose a value', {
      run: 'clean',
      from: sent('P1/prepare.1'),
      at: { ms: 11 },
      ...PHASES,
      show: { ...PHASES.show, messages: ['PREPARE', 'PROMISE', 'ACCEPT*', 'Phase*', 'decides*'] },
      text: 'A majority has promised and reported no value, so P1 is free to propose its own. An acceptor accepts unless it has promised a higher ballot.\n\nX is **chosen** as soon as a majority has accepted it in one ballot. P1 learns that from the replies. No other value may ever be chosen now.',
    }),
    step.withoutButtons('report', 'A later proposer adopts the value', {
      run: 'overlap',
      from: sent('P2/prepare.1'),
      at: { ms: 23.3 },
      ...REPORTS,
      text: 'In a new run, only A1 and A2 accepted X. P2 then begins ballot 12. Its PREPARE to A1 is lost, but A2 and A3 promise.\n\nA2’s promise reports X. So P2 **adopts** X, and proposes it in place of its own Y.',
      highlight: ['Proposer P2'],
    }),
    step('overlap', 'Any two majorities overlap', {
      run: 'overlap',
      at: { ms: 23.3 },
      ...MAJORITIES,
      text: 'P2 did not find X by luck. A majority accepted X, and P2 needs promises from a majority.\n\nAny two majorities share an acceptor, here A2. So at least one promise reports the chosen value.',
      highlight: ['A2'],
      suggestions: [{ label: 'Let P2 keep its own value', set: { adopt: 'off' } }],
      invariants: ['agreement'],
    }),
    step.withoutButtons('adopt', 'Adopting the value keeps agreement', {
      run: 'overlap',
      at: { ms: 27.5 },
      figures: ['majorities'],
      show: { cards: false },
      compare: { run: 'own', at: { ms: 27.5 }, place: 'right' },
      text: 'Acceptors accept any ballot that is high enough, so majorities alone do not protect X. On the right P2 ignores the report, and a second value is chosen.\n\nOn the left, ballot 12 only chooses X again.',
    }),
    step('rivals', 'Two promises report different values', {
      from: sent('P1/prepare.2'),
      at: { ms: 52 },
      ...REPORTS,
      text: 'In a new run, only A1 accepted X. A2 and A3 then accepted Y from P2. P1 tries again with ballot 21, but its PREPARE to A3 is lost.',
      suggestions: [],
      ask: 'rivals',
    }),
    step('duel', 'Duelling proposers', {
      run: 'duel',
      from: sent('P1/prepare.1'),
      at: { kind: 'handlerRan', entity: 'P2', where: { handler: 'on_nack' } },
      show: {
        cards: false,
        machines: ['P1', 'A2', 'P2'],
        messages: ['PREPARE(1*', 'PREPARE(21)', 'ACCEPT', 'NACK'],
      },
      text: 'In a new run, each PREPARE arrives just before the rival’s ACCEPT. A2 keeps its promise and refuses the lower ballot with a NACK, as do the other acceptors. The loser retries at once with a higher ballot.\n\nThis is **livelock**: agreement holds, but nothing is chosen.',
      highlight: ['NACK'],
      suggestions: [{ label: 'Back off for a random time', set: { backoff: 'on' } }],
      invariants: ['termination'],
    }),
    step.withoutButtons('backoff', 'A random wait ends the duel', {
      run: 'duel',
      at: { ms: 18 },
      figures: ['gantt'],
      show: { cards: false },
      compare: { run: 'backoff', at: { ms: 18 }, highlight: ['random wait'], place: 'below' },
      text: 'Above, each refused Phase 2 is followed at once by a new ballot. Below, P1 waits for a random time, so P2 completes both phases.\n\nThat makes progress likely, not certain. No deterministic protocol can guarantee it if delays are unbounded and a machine may crash (the **FLP result**).',
    }),
  ],
  predictions: [
    {
      id: 'rivals',
      question: 'A1 reports (11, X), and A2 reports (12, Y). What does P1 propose?',
      run: 'rivals',
      metric: 'last_proposed',
      choices: [
        answer('X, which A1 reports', '=', 'X'),
        answer('Y, which A2 reports', '=', 'Y'),
        answer('Nothing, until A3 answers', '=', 'none'),
      ],
      reveal: {
        to: { ms: 52.5 },
        ...MAJORITIES,
        highlight: ['A2'],
      },
      because:
        'A proposer adopts the value of the **highest** reported ballot. Had X been chosen in ballot 11, ballot 12 would have adopted it. But Y may have been chosen, and here it was.',
    },
  ],
  invariants: ['agreement', 'termination'],
  suggestions: [
    { label: 'Cut off P2 now', action: 'isolate', target: 'P2' },
    { label: 'Crash P1 now', action: 'crash', target: 'P1' },
  ],
  outcomes: [
    outcome('A proposer ignores the report, and a second value is chosen', {
      when: [is('adopt', 'off'), is('quorum', '2'), metricIs('values_chosen', '>', 1)],
      witness: { kind: 'violation', entity: 'agreement' },
      figures: ['majorities'],
      text: 'The later proposer keeps its own value, whatever the promises report. Its ballot is higher, so the acceptors accept that value too.',
    }),
    outcome('One value is chosen, but a proposer cannot learn it', {
      when: [metricIs('undecided', '>', 0), metricIs('values_chosen', '=', 1)],
      text: 'A proposer needs a quorum to answer both phases of one ballot. Until then it keeps trying and decides nothing: Paxos gives up progress, not agreement.',
      lesson: 'price-of-consistency',
    }),
    ...[
      { kind: 'crash', entity: 'A*' },
      { kind: 'isolated', where: { machines: 'A*' } },
    ].map((after) =>
      outcome('Two of the three acceptors are enough', {
        when: [
          ...ALL_AGREE,
          is('quorum', '2'),
          is('acceptors', '3'),
          { never: { kind: 'isolationEnded' } },
        ],
        witness: { ...DECIDES, after },
        text: 'The other two are still a majority, and one value is chosen. Unlike two-phase commit, Paxos does not depend on any single machine.',
        lesson: 'coordinator-in-doubt',
      }),
    ),
    outcome('P1 crashes, but its value survives', {
      when: ALL_AGREE,
      witness: {
        kind: 'messageSent',
        entity: 'P2/accept.*',
        where: { fields: '*X*' },
        after: { kind: 'crash', entity: 'P1' },
      },
      figures: ['reports'],
      text: 'P2 wanted Y. But a promise reports X, so P2 proposes X, and will decide it. The acceptors hold the value, not its proposer.',
    }),
    outcome('A random wait lets one proposer finish', {
      when: [
        ...ALL_AGREE,
        is('backoff', 'on'),
        { occurs: { kind: 'handlerRan', where: { handler: 'on_nack' } } },
        { never: { kind: 'intervention' } },
      ],
      witness: DECIDES,
      text: 'The proposer that is refused waits before its next ballot. Meanwhile its rival completes both phases and decides. The loser learns the value in a later ballot.',
    }),
  ],
  takeaway: {
    title: 'A later ballot finds the chosen value',
    picture: { run: 'overlap', at: { ms: 23.3 }, ...MAJORITIES, highlight: ['A2'] },
    text: 'Phase 1 shuts out lower ballots and finds any value that may have been chosen. Phase 2 proposes that value. Both need a majority, so **2f + 1** acceptors tolerate f crashes.',
    today:
      'Chubby and Spanner replicate logs with Multi-Paxos. Cassandra uses Paxos for its lightweight transactions.',
    omits:
      'One value is chosen, not a log of them, and there is no leader. The paper ends a duel by electing one proposer, whereas ours back off at random. The proposers are also the learners. An acceptor repeats its promise for an equal ballot, where the paper requires a higher one. Writing to stable storage takes no time.',
    sources:
      'The two phases and the duel follow Lamport, “Paxos Made Simple” (2001), from memory; NACK is an optimization that the paper suggests. The impossibility result is by Fischer, Lynch and Paterson (1985). The latencies are ours: A2 is nearer than the others, which lets a duel last.',
    next: 'raft-election',
  },
}
