import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { RIVAL_BALLOTS, rules } from './rules.ts'
import { DECIDES, IN_TURN, TOGETHER } from './shared.ts'

const lose = (target: string) => ({ time: 0, action: 'lose' as const, target })
const sent = (entity: string) => ({ kind: 'messageSent', entity })

/** A2 is nearer than the other acceptors. These delays make all three answer together. */
const EVEN = ['P1/prepare.1@A2', 'A2/promise.1', 'P1/accept.1@A2', 'A2/accepted.1'].map(
  (target) => ({ time: 0, action: 'delay' as const, target, amount: 900 }),
)
const OVERLAP = {
  seed: IN_TURN,
  interventions: [lose('P1/accept.1@A3'), lose('P2/prepare.1@A1'), lose('P2/accept.1@A1')],
}
const onStage = (...messages: string[]) => ({ figures: ['topology'], show: { messages } })
const MAJORITIES = onStage('PREPARE', 'PROMISE', 'Accepted *', 'Promised *')
const REPORTED = { from: { ms: 19.1 }, at: { ms: 23.3 } }
const DUEL = { cards: false, machines: ['P1', 'A2', 'P2'] }
const ALL_AGREE = [metricIs('values_chosen', '=', 1), metricIs('undecided', '=', 0)]

export const lesson: Lesson = {
  runs: [
    run('minority', 'One vote is enough', {
      seed: IN_TURN,
      overrides: { quorum: '1' },
      interventions: [{ time: 0, action: 'isolate', target: 'A3,P2' }],
    }),
    run('clean', 'No message is lost', { seed: IN_TURN, interventions: EVEN }),
    run('overlap', 'Paxos: P2 adopts the reported value', { ...OVERLAP }),
    run('chosen', 'Run 1: X has been chosen', OVERLAP),
    run('not-chosen', 'Run 2: X has not been chosen', {
      seed: IN_TURN,
      interventions: [...OVERLAP.interventions, lose('P1/accept.1@A1')],
    }),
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
    run('broken-promise', 'Not Paxos: the acceptors refuse no ACCEPT', {
      seed: TOGETHER,
      overrides: { promises: 'off' },
    }),
    run('duel', 'Retry at once', { seed: TOGETHER, overrides: { backoff: 'off' } }),
    run('backoff', 'Random backoff', { seed: TOGETHER }),
    run('rules', 'One ballot, rule by rule', { seed: IN_TURN, interventions: EVEN }),
  ],
  story: [
    step('problem', 'Two proposers, two decisions', {
      run: 'minority',
      from: { ms: 4 },
      at: { ...DECIDES, nth: 2 },
      ...onStage('ACCEPT'),
      highlight: ['ACCEPT'],
      text: 'There are two **proposers**: P1 wants X, and P2 wants Y. Their attempts, or **ballots**, are numbered 11 and 12. The **acceptors** must choose one value: this is **consensus**.\n\nSuppose that one acceptor were enough: a **quorum** of 1. P1 decides X. P2 is cut off with A3, and decides Y. To prevent this, Paxos requires a majority.',
      note: 'One fixed acceptor could take the first value that arrives, but its crash would stop everything. So would any crash if all acceptors had to agree. A majority can still answer when a minority is down, and no partition leaves a majority on both sides.\n\nA single round of voting is not enough, however, because the votes may split. Proposers must be able to try again, and the promises of the next step make that safe.',
      ties: [
        { sentence: 'P1 decides', at: DECIDES },
        { sentence: 'P2 is cut', at: { ...DECIDES, nth: 2 } },
      ],
      keywords: { 'cut off': 'partition' },
      suggestions: [{ label: 'Require a majority', notBefore: 'accept', set: { quorum: '2' } }],
    }),
    step('prepare', 'Phase 1: collect promises', {
      run: 'clean',
      from: sent('P1/prepare.1'),
      at: { ms: 6.3 },
      ...onStage('PREPARE', 'PROMISE'),
      highlight: ['PREPARE', 'PROMISE'],
      text: 'We start again, with no partition. No two attempts share a ballot: P1 uses 11, 21, 31, and P2 uses 12, 22, 32. P1 begins with PREPARE. Each acceptor promises to refuse all lower ballots. Its PROMISE also reports that it has accepted no value yet. Once a majority has promised, P1 goes on to propose X.',
      note: 'A proposer must allow for whatever a lower ballot has chosen, or may still choose with messages that are on their way. The report tells it what this acceptor has accepted so far. The promise keeps that report true, because the acceptor will accept nothing more from a lower ballot.\n\nAn acceptor writes its promise and its accepted value to disk before it answers, so that it keeps its word after a crash.',
      ties: [
        { sentence: 'Each acceptor', at: handled('A1', 'prepare'), highlight: ['A*: promised'] },
        { sentence: 'Once a', at: handled('P1', 'promise', 2), highlight: ['A*: promised'] },
      ],
      keywords: { PREPARE: 'PREPARE', PROMISE: 'PROMISE' },
      suggestions: [{ label: 'Crash A3 now', action: 'crash', target: 'A3' }],
    }),
    step('accept', 'Phase 2: propose a value', {
      run: 'clean',
      from: sent('P1/accept.1'),
      at: { ms: 11 },
      ...onStage('ACCEPT*', 'Accepted *'),
      highlight: ['ACCEPT', 'ACCEPTED(*'],
      assumes: [is('quorum', '2')],
      text: 'No promise has reported a value, so P1 sends its own X in ACCEPT. An acceptor accepts unless it has promised a higher ballot. X is **chosen** once a majority has accepted it in one ballot. P1 learns that from the ACCEPTED replies, and decides X.',
      ties: [
        { sentence: 'An acceptor', at: handled('A3', 'accept') },
        { sentence: 'P1 learns', at: DECIDES },
      ],
      keywords: { ACCEPT: 'ACCEPT', ACCEPTED: 'ACCEPTED(*' },
    }),
    step.withoutButtons('report', 'A later proposer adopts the value', {
      run: 'overlap',
      from: { ms: 18.5 },
      at: { ms: 23.3 },
      ...onStage('PREPARE', 'PROMISE', 'Accepted *'),
      highlight: ['PREPARE', 'PROMISE'],
      assumes: [is('quorum', '2'), isNot('adopt', 'off')],
      text: 'Suppose that only A1 and A2 accepted X. P2, which wants Y, begins ballot 12. Its PREPARE to A1 is lost, but the PROMISE of A2 reports X. So P2 **adopts** X, and proposes it in place of Y.',
      ties: [
        { sentence: 'Its PREPARE', at: handled('P2', 'promise') },
        { sentence: 'So P2', at: handled('P2', 'promise', 2), highlight: ['P2'] },
      ],
      keywords: { PREPARE: 'PREPARE', lost: 'lost', PROMISE: 'PROMISE' },
    }),
    step('overlap', 'Any two majorities overlap', {
      run: 'overlap',
      historyFrom: { ms: 21.2 },
      from: { ms: 23.3 },
      at: { ms: 23.3 },
      ...MAJORITIES,
      text: 'P2 had to hear of X before it could propose. One majority accepted X, and P2 needs promises from a majority too.\n\nAny two majorities share an acceptor, here A2. So at least one promise reports the chosen value.',
      note: 'Each majority has more than half of the N acceptors. If two of them had no member in common, they would together have more than N, which is impossible. Here, 2 + 2 is more than 3.\n\nThe order of events matters too. A2 must have accepted ballot 11 before it promised 12, because afterwards it would have refused. So its promise cannot have left too early to report X.',
      highlight: ['A2: accepted', 'A2: PROMISE'],
      keywords: { 'accepted X': 'ACCEPT', promises: 'A2: promised' },
      suggestions: [{ label: 'Let P2 keep its own value', set: { adopt: 'off' } }],
      invariants: ['agreement'],
    }),
    step.withoutButtons('adopt', 'Agreement needs adoption', {
      run: 'own',
      from: { ms: 23.1 },
      at: { ms: 27.5 },
      ...onStage('ACCEPT*', 'Accepted *'),
      highlight: ['ACCEPT'],
      text: 'Suppose that P2 ignored the report, and sent its own Y. Acceptors check only the ballot of an ACCEPT, so Y is chosen too, even though the copy for A1 is lost. Majorities alone do not protect X. In Paxos, ballot 12 would only have chosen X again.',
      note: 'Why do acceptors not simply refuse a second value? If A1 held X, A2 held Y, and A3 had crashed, then neither value could ever gain a majority. Acceptors must be able to change their value, so it is the proposers that have to protect a chosen one.',
      ties: [
        { sentence: 'Acceptors', at: handled('A3', 'accept') },
        { sentence: 'Majorities', at: { ...DECIDES, nth: 2 } },
      ],
      keywords: { ACCEPT: 'ACCEPT' },
    }),
    step.withoutButtons('same-reports', 'P2 cannot tell whether X was chosen', {
      run: 'chosen',
      ...REPORTED,
      figures: ['reports'],
      show: { cards: false },
      compare: { run: 'not-chosen', ...REPORTED, place: 'below' },
      text: 'In run 1, A1 and A2 have accepted X. In run 2, only A2 has. P2 receives the same reports in both runs, and adopting X is safe in both.',
      note: 'Everything depends on A1, which is silent. P2 cannot wait for it, because A1 may have crashed. Proposing Y would be harmless in run 2, but would get a second value chosen in run 1.',
    }),
    step('rivals', 'Two promises report different values', {
      from: sent('P1/prepare.2'),
      at: { ms: 51.2 },
      // The stage would show the answer, because P2 has decided.
      show: { cards: false, machines: ['P1', 'A*'], messages: ['PREPARE', 'PROMISE'] },
      text: 'This time only A1 accepted X, and P2, which did not hear of it, proposed Y in ballot 12. We follow P1, which tries again with ballot 21. Its PREPARE to A3 is lost.',
      note: 'Could X have been chosen in ballot 11? Then one of P2’s promises would have reported it, and ballot 12 would have proposed X. Ballot 12 proposed Y, so X was not chosen, but Y may have been.\n\nThe same holds in general. Once a value is chosen, each higher ballot hears from an acceptor of the choosing majority, so its highest report is from the choosing ballot or one in between. By induction, all of those proposed the chosen value, so this ballot does too.',
      keywords: { PREPARE: 'PREPARE', lost: 'lost' },
      suggestions: [],
      ask: 'rivals',
    }),
    step.withoutButtons('broken-promise', 'Acceptors must keep their promises', {
      run: 'broken-promise',
      ...RIVAL_BALLOTS,
      at: { ...DECIDES, nth: 2 },
      highlight: ['PROMISE(12*', 'ACCEPTED(11)'],
      text: 'In a new run, all three acceptors promise ballot 12 and report no value, so P2 may propose Y. Suppose that A2 still accepts X in the lower ballot 11. A1 and A3 (not drawn) do the same, so P1 decides X, and P2 decides Y.\n\nThis is why an acceptor must refuse lower ballots once it has promised.',
      ties: [
        { sentence: 'Suppose that', at: handled('A2', 'accept') },
        { sentence: 'A1 and A3', at: { ...DECIDES, nth: 2 } },
      ],
    }),
    step('duel', 'Duelling proposers', {
      run: 'duel',
      from: sent('P1/prepare.1'),
      at: handled('P2', 'nack'),
      show: { ...DUEL, messages: ['PREPARE(1*', 'PREPARE(21)', 'ACCEPT', 'NACK'] },
      text: 'The acceptors keep their promises again, and both proposers start almost together. We follow A2; the other acceptors answer alike, a little later. A2 has promised 12, so it refuses ballot 11 with a NACK. P1 retries at once with 21, which ruins ballot 12. This can go on for ever: it is **livelock**.',
      note: 'No machine has crashed, and no message is lost. A ballot needs two round trips, and each time the rival’s PREPARE arrives between them. An acceptor cannot turn the newcomer away and wait for the first proposer, because that one may have crashed, and a crashed machine looks just like a slow one.\n\nThe duel never chooses two values, so **safety** holds. What fails is **liveness**: the guarantee that something is decided in the end.',
      highlight: ['NACK'],
      ties: [
        { sentence: 'A2 has', at: handled('A2', 'accept') },
        { sentence: 'P1 retries', at: handled('A2', 'accept', 2) },
      ],
      keywords: { NACK: 'NACK' },
      suggestions: [{ label: 'Back off for a random time', set: { backoff: 'on' } }],
      invariants: ['termination'],
    }),
    step.withoutButtons('backoff', 'A random wait ends the duel', {
      run: 'backoff',
      historyFrom: sent('P1/prepare.1'),
      from: { ms: 7.2 },
      at: { ms: 14 },
      show: { ...DUEL, messages: ['PREPARE', 'ACCEPT*', 'NACK', 'random wait', 'has learned*'] },
      highlight: ['random wait'],
      text: 'This time P1 waits for a random time after its NACK. So P2 finishes undisturbed. A1 and A3 (not drawn) answer like A2, and P2 learns that Y is chosen.\n\nProgress is now likely, but not certain. No deterministic protocol can guarantee it if delays are unbounded and a machine may crash (the **FLP result**).',
      note: 'A proposer succeeds if a majority answers it for two round trips, and no higher ballot intervenes. Random waits make such a gap likely, but any single retry may collide again. The usual remedy is to elect a leader as the only proposer.\n\nThat does not escape the FLP result, because the election itself needs timeouts or randomness. If it goes wrong and two leaders appear, Paxos may stall, but it still chooses at most one value.',
      ties: [{ sentence: 'So P2', at: DECIDES }],
      keywords: { NACK: 'NACK' },
    }),
    step.withoutButtons('rules', 'The whole protocol', {
      run: 'rules',
      from: sent('P1/prepare.1'),
      at: { ms: 11 },
      figures: ['protocol-rules'],
      text: 'No two proposers decide different values, even if messages are lost, repeated or late, as long as disks survive crashes. A proposer decides if a majority answers in time, and no rival interrupts it.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'rivals',
      question: 'A1 reports (11, X), and A2 reports (12, Y). What does P1 propose?',
      run: 'rivals',
      metric: 'last_proposed',
      choices: [
        answer(
          'X, which A1 reports',
          '=',
          'X',
          'An older ballot has no priority, and a majority may have accepted Y in ballot 12 without P1 hearing of it.',
        ),
        answer('Y, which A2 reports', '=', 'Y'),
        answer(
          'Nothing, until A3 answers',
          '=',
          'none',
          'Two promises are already a majority, and a proposer that waited for every acceptor would be blocked by one crash.',
        ),
      ],
      reveal: {
        from: { ms: 51.2 },
        to: { ms: 52.3 },
        historyFrom: sent('P1/prepare.2'),
        ...onStage('PROMISE', 'Accepted *', 'Promised *'),
        highlight: ['PROMISE'],
        ties: [{ sentence: 'P1 adopts', at: sent('P1/accept.2'), highlight: ['P1'] }],
      },
      because:
        'P1 adopts the value of the highest reported ballot. Had X been chosen in ballot 11, ballot 12 would have adopted it. But Y may have been chosen, and here A2 and A3 did choose it.',
    },
  ],
  invariants: ['agreement', 'termination'],
  suggestions: [
    { label: 'Isolate P2 now', action: 'isolate', target: 'P2' },
    { label: 'Crash P1 now', action: 'crash', target: 'P1' },
  ],
  outcomes: [
    outcome('A proposer ignores the report, and a second value is chosen', {
      when: [is('adopt', 'off'), is('quorum', '2'), metricIs('values_chosen', '>', 1)],
      witness: { kind: 'violation', entity: 'agreement' },
      figures: ['topology'],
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
        text: 'The other two are still a majority, and they settle on one value. Unlike two-phase commit, Paxos does not depend on any single machine.',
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
      figures: ['topology'],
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
  rules,
  whatIf,
  notes,
  challenges,
  takeaway: {
    title: 'A later ballot finds the chosen value',
    picture: 'overlap',
    text: 'Phase 1 shuts out lower ballots and finds any value that may have been chosen. Phase 2 proposes that value. Both need a majority, so **2f + 1** acceptors tolerate f crashes.',
    today: 'Google’s Chubby replicates its log with Paxos, and chooses one value for each entry.',
    omits:
      'One value is chosen, not a log of them, and there is no leader. The paper ends a duel by electing one proposer, whereas ours back off at random. The proposers are also the learners. An acceptor repeats its promise for an equal ballot, where the paper requires a higher one. Writing to stable storage takes no time.',
    sources:
      'The two phases and the duel follow Lamport, “Paxos Made Simple” (2001); NACK is an optimization that the paper suggests. The impossibility result is by Fischer, Lynch and Paterson (1985). The latencies are ours: A2 is nearer than the others, which lets a duel last.',
  },
}
