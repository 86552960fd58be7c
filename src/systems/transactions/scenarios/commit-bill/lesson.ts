import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atLeast, is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const TWO = { participants: 2, fanOut: 'parallel' }
const BEGUN = { kind: 'commitBegun' }
const FORGOTTEN = { kind: 'forgotten' }
const LAST_DECISION = { kind: 'decided', nth: -1 }
const PROTOCOL = { from: BEGUN, show: { cards: false } }
const BASELINE = { run: 'presumed-abort', from: BEGUN, at: FORGOTTEN, place: 'below' } as const
const COSTS = { figures: ['round-costs'], show: { cards: false } }
const THIRD = { label: 'Add a third participant', set: { participants: 3 } }
const WITHOUT_C = [is('variant', 'three-phase'), { never: { kind: 'decided', entity: 'C/T*' } }]
const TERMINATION = [
  'PRE*',
  'DECISION?',
  'STATE?',
  'COMMIT',
  'ABORT',
  'log *',
  'unforced *',
  'in doubt',
]
const THREE_PHASE = { ...TWO, variant: 'three-phase' }

export const lesson: Lesson = {
  runs: [
    run('presumed-abort', 'Presumed abort', { overrides: TWO }),
    run('abort', 'Presumed abort', { overrides: { ...TWO, outcome: 'abort' } }),
    run('basic', 'No presumption', {
      overrides: { ...TWO, outcome: 'abort', variant: 'presumed-nothing' },
    }),
    run('presumed-commit', 'Presumed commit', {
      overrides: { ...TWO, variant: 'presumed-commit' },
    }),
    run('delayed', 'Delayed commit', { overrides: { ...TWO, variant: 'delayed-commit' } }),
    run('three-phase', 'Three-phase commit', { overrides: THREE_PHASE }),
    run('network', 'Network cost with two participants', { overrides: TWO }),
    run('disk', 'Disk cost with two participants', { overrides: TWO }),
    run('takeover', 'C crashes in three-phase commit', {
      overrides: THREE_PHASE,
      interventions: [{ time: 860e6, action: 'crash', target: 'C' }],
    }),
  ],
  story: [
    step('presumed-abort', 'What does a commit cost?', {
      aliases: ['problem', 'update', 'early-page', 'prepare', 'read-only', 'ledger'],
      run: 'presumed-abort',
      at: FORGOTTEN,
      ...PROTOCOL,
      slider: { switch: 'participants', metric: 'messagesSent', max: 5 },
      text: 'This is two-phase commit with presumed abort. A commit costs messages, and **forced** log writes (solid), which wait for the disk. The ACKs only tell C that nobody will ask again, so that it may forget the transaction. The total is {metric:messagesSent@presumed-abort} messages and {metric:forcedWrites@presumed-abort} forced writes.',
      note: 'Each of the two participants exchanges four messages with C, and forces two records. C forces one. With N participants, that makes 4N messages and 2N + 1 forced writes.\n\nA record must be on disk before any message whose promise depends on it. YES depends on PREPARED, and C’s COMMIT on its own record. A participant’s ACK promises that it will never ask again, so it depends on that participant’s COMMIT record.',
      ties: [
        { sentence: 'The ACKs', at: { ms: 850.3 }, highlight: ['ACK'] },
        { sentence: 'The total', at: FORGOTTEN },
      ],
      keywords: { ACKs: 'ACK' },
      suggestions: [
        {
          label: 'Let the participants only read',
          set: { variant: 'read-only', readOnlyPercent: 100 },
        },
        THIRD,
      ],
    }),
    step.withoutButtons('cheap-abort', 'Presumed abort makes aborts cheap', {
      run: 'basic',
      at: FORGOTTEN,
      ...PROTOCOL,
      compare: { run: 'abort', from: BEGUN, at: LAST_DECISION, place: 'below' },
      text: 'P2 votes NO. Under **presumed abort**, C answers “aborted” if it has no record of a transaction.\n\nSo an abort is neither forced nor acknowledged. The whole transaction takes {metric:forcedWrites@abort} forced write instead of {metric:forcedWrites@basic}.',
      note: 'Without a presumption, C must remember an abort until every participant has confirmed it, because one might still ask. With presumed abort, forgetting gives the right answer. A participant that loses its ABORT record in a crash finds only PREPARED, asks C, and is told “aborted” again. So nobody needs to wait for the disk.',
      ties: [{ sentence: 'So an', at: FORGOTTEN }],
      keywords: { NO: 'NO', acknowledged: 'ACK' },
      highlight: ['log ABORT', 'ACK'],
    }),
    step('presume', 'Presumed commit', {
      aliases: ['collecting'],
      at: { kind: 'decided', entity: 'C/T*' },
      ...PROTOCOL,
      compare: BASELINE,
      text: 'All vote YES again. Now C answers “committed” if it has no record. So it first logs that it is COLLECTING votes, or a crash would look like a commit.',
      note: 'With N participants, a commit now costs 3N messages and N + 2 forced writes, instead of 4N and 2N + 1. The COLLECTING record lists the participants. If C restarts and finds it without a decision, it aborts, and must tell them all.\n\nThe cost has moved to aborts, which must now be acknowledged, and to C, which forces a record before it asks for the votes.',
      highlight: ['log COLLECTING'],
      ask: 'presumed-commit',
    }),
    step.withoutButtons('savings', 'What presumed commit saves', {
      run: 'presumed-commit',
      from: LAST_DECISION,
      at: LAST_DECISION,
      ...COSTS,
      compare: {
        run: 'presumed-abort',
        from: FORGOTTEN,
        at: FORGOTTEN,
        place: 'below',
        highlight: ['Decision'],
      },
      text: 'The decision is cheaper: each participant saves an ACK and a forced write.\n\nThe voting costs more, because C forces the COLLECTING record. C pays for that only once, however many participants there are.',
      highlight: ['Decision'],
    }),
    step('delay', 'Delayed commit frees the locks sooner', {
      aliases: ['delayed', 'group', 'delayed-commit'],
      run: 'delayed',
      at: FORGOTTEN,
      ...PROTOCOL,
      figures: ['lock-time'],
      compare: { ...BASELINE, highlight: ['held'] },
      text: 'The Camelot system presumes abort, but a participant does not force COMMIT. So P1 releases its lock one disk write sooner. Its ACK waits until a later write takes the record to disk: if P1 crashes first, C still knows the decision.',
      note: 'The transaction committed when C forced its record, so P1’s own record decides nothing. If P1 loses it in a crash, P1 finds PREPARED and asks again. That works only while C remembers the commit, and C remembers it until the ACK arrives. An early ACK would let C forget, and then presume an abort. The record waits in a buffer until the log is next written, so on a busy server it can share a later transaction’s disk write.',
      ties: [
        { sentence: 'So P1', at: { ms: 823 } },
        { sentence: 'Its ACK', at: { ms: 946.1 } },
      ],
      keywords: { lock: 'held', ACK: 'ACK' },
      highlight: ['held'],
      suggestions: [{ label: 'Make the disk twice as slow', set: { forceMs: 30 } }],
    }),
    step('precommit', 'Three-phase commit adds a round', {
      run: 'three-phase',
      from: BEGUN,
      at: FORGOTTEN,
      show: { cards: false, messages: ['PREPARE', 'PRECOMMIT', 'COMMIT'] },
      compare: BASELINE,
      text: 'Before it commits, C sends PRECOMMIT, which tells the participants that every vote was YES. Each machine forces a PRECOMMIT record. Only the messages are drawn.',
      ties: [
        { sentence: 'Each machine', at: { kind: 'recordOf', where: { recordType: 'precommit' } } },
      ],
      keywords: { YES: 'YES' },
      highlight: ['PRECOMMIT'],
      suggestions: [
        {
          label: 'Crash C before PRECOMMIT',
          action: 'crash',
          target: 'C',
          at: { kind: 'voted', nth: 2 },
        },
      ],
    }),
    step.withoutButtons('round-cost', 'Every commit pays for the extra round', {
      run: 'three-phase',
      from: FORGOTTEN,
      at: FORGOTTEN,
      ...COSTS,
      compare: { run: 'presumed-abort', from: FORGOTTEN, at: FORGOTTEN, place: 'below' },
      text: 'The voting and the decision cost the same in both protocols. The extra round raises the total to {metric:messagesSent@three-phase} messages and {metric:forcedWrites@three-phase} forced writes, although nothing has failed.',
      highlight: ['Precommit'],
    }),
    step('end', 'The coordinator crashes', {
      historyFrom: { ms: 794 },
      from: { ms: 850 },
      at: { ms: 861 },
      text: 'C crashes for good after PRECOMMIT. In this **quorum variant**, a majority of the participants may decide without C.',
      note: 'In two-phase commit, C may have committed while every participant is merely prepared. In three-phase commit, C commits only after a majority has logged PRECOMMIT, and a new leader aborts only after at least half have promised never to log it. Two such groups would share a participant, so only one can exist. A new leader repeats the PRECOMMIT round because it follows one rule, whether all of its group have logged that record or only one. The price is 6N messages and 3N + 2 forced writes for N participants, in every commit.',
      keywords: { crashes: 'crashed' },
      suggestions: [
        { label: 'Crash P2 together with C', action: 'crash', target: 'P2', at: { kind: 'crash' } },
      ],
      ask: 'three-phase',
    }),
  ],
  predictions: [
    {
      id: 'presumed-commit',
      question: 'Which messages can now be omitted without delaying the release of the locks?',
      run: 'presumed-commit',
      reveal: {
        to: LAST_DECISION,
        compare: { ...BASELINE, highlight: ['ACK'] },
        highlight: ['unforced COMMIT'],
        ties: [{ sentence: 'But whoever', at: LAST_DECISION }],
      },
      metric: 'messagesSent',
      choices: [
        answer('Only the ACKs', '=', 6),
        answer(
          'The COMMITs and the ACKs',
          '=',
          4,
          'The presumption only answers a participant that asks, so without COMMIT each would keep its locks until it timed out.',
        ),
        answer(
          'None of them',
          '=',
          8,
          'An ACK only lets C forget the transaction, and here a forgotten transaction already counts as committed.',
        ),
      ],
      because:
        'COMMIT still releases the locks. But whoever asks later is told “committed”, so the participants need neither force COMMIT nor send an ACK.',
    },
    {
      id: 'three-phase',
      question: 'What do the participants do?',
      run: 'takeover',
      reveal: {
        historyFrom: { kind: 'crash' },
        from: { kind: 'crash' },
        to: LAST_DECISION,
        show: {
          messages: ['P1: DECISION?', 'STATE?', 'PRECOMMIT', 'COMMIT', 'log COMMIT', 'in doubt'],
        },
        highlight: ['P*: log COMMIT'],
        ties: [
          { sentence: 'P1 takes', at: { ms: 3449 } },
          { sentence: 'P1 repeats', at: { ms: 3487 } },
        ],
        keywords: { asks: 'STATE?' },
      },
      metric: 'participantState',
      choices: [
        answer(
          'They stay in doubt',
          '=',
          'in-doubt',
          'That is so in two-phase commit, but here PRECOMMIT has told them enough, and together they are a majority.',
        ),
        answer(
          'They abort without C',
          '=',
          'aborted',
          'Both have logged PRECOMMIT, so for all they know C has already committed.',
        ),
        answer('They commit without C', '=', 'committed'),
      ],
      because:
        'P1 takes over when C stays silent, and asks for P2’s state. Both are precommitted, so nobody can have aborted. P1 repeats the PRECOMMIT round and commits.',
    },
  ],
  invariants: ['log-before-page', 'one-decision'],
  suggestions: [THIRD],
  outcomes: [
    outcome('Too few participants are left', {
      when: [{ occurs: { kind: 'limit', where: { limit: 'no-quorum' } } }],
      text: 'Three-phase commit can finish without the coordinator only if a **quorum** of participants can reach each other.',
      lesson: 'coordinator-in-doubt',
    }),
    outcome('Readers leave early', {
      when: [{ occurs: { kind: 'voted', where: { vote: 'readOnly' } } }],
      witness: LAST_DECISION,
      show: { messages: ['PREPARE', 'COMMIT', 'log *'] },
      highlight: ['READ-ONLY'],
      text: 'A participant that changed nothing votes **read-only**. It logs nothing and skips phase 2, so the run takes {metric:messagesSent} messages and {metric:forcedWrites} forced writes.',
    }),
    outcome('The participants decide without C', {
      when: WITHOUT_C,
      show: { messages: TERMINATION },
      witness: { ...LAST_DECISION, after: { kind: 'voted', where: { vote: 'yes' } } },
      text: 'One participant takes over and collects the others’ states. If one has logged PRECOMMIT, they commit. Otherwise at least half log PREABORT, a promise never to log PRECOMMIT, and they abort.',
    }),
    outcome('The lock does not wait for the COMMIT record', {
      when: [
        is('variant', 'delayed-commit'),
        atLeast('forceMs', 30),
        is('outcome', 'commit'),
        { never: { kind: 'intervention' } },
      ],
      witness: FORGOTTEN,
      figures: ['lock-time'],
      show: { cards: false },
      highlight: ['unforced'],
      text: 'Every forced write now takes {switch:forceMs}, so the lock is held longer. But it is still released before the participant’s COMMIT is written, which saves one such write.',
    }),
  ],
  notes,
  takeaway: {
    sandbox: 'two-phase-commit',
    title: 'Pay only for what recovery needs',
    picture: {
      run: 'network',
      at: FORGOTTEN,
      figures: ['plot:messages'],
      show: { cards: false },
      compare: { run: 'disk', at: FORGOTTEN, figures: ['plot:forces'], place: 'below' },
    },
    text: 'The presumed outcome needs no acknowledgement, and a participant need not force a decision that it can ask for again. Finishing without the coordinator costs an extra round.',
    slider: {
      question: 'How many messages does each further participant cost?',
      switch: 'participants',
      step: 'presumed-abort',
    },
    today:
      'XA transactions use presumed abort, and let a participant that has only read skip phase 2.',
    omits: 'The model has no piggybacked ACKs and no checkpoints.',
    sources:
      'Delayed commit and the machines’ speeds follow Camelot (Spector, Pausch and Bruell 1988; Duchamp 1989). Three-phase commit is the quorum variant; in the textbook’s version, the two sides of a partition can decide differently. The timings are from memory and were not checked against the papers.',
  },
}
