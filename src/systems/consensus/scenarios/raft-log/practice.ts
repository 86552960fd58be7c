import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type ActionSituation,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import { changes, delay, gets, ON_ARRIVAL } from '../../../coordination/scenarios/practice-parts.ts'
import { canBeLost, whoCanWin } from './practice-futures.ts'
import { crashes, heals, ofFive, ofThree, stands, writes } from './practice-runs.ts'

/** Entry 2 reaches only S2, and S1 crashes before it can commit it. */
const S3_LAGS = [
  crashes(80, 'S3'),
  writes(82, 'S1', 2),
  crashes(96, 'S1'),
  fault(97, 'reboot', 'S3'),
]
const S2_TAKES_OVER = [...S3_LAGS, stands(100, 'S2')]
/** S1 is cut off, and appends an entry that reaches nobody. */
const S1_ALONE = [fault(80, 'isolate', 'S1'), writes(82, 'S1', 2)]
/** Meanwhile S2 wins term 2, commits an entry of its own at index 2, and crashes. */
const EQUALLY_LONG = [...S1_ALONE, stands(90, 'S2'), writes(140, 'S2', 4), crashes(170, 'S2')]
const S1_IS_LONGER = [...EQUALLY_LONG, writes(84, 'S1', 3)]
const S3_TAKES_OVER = [...S1_IS_LONGER, heals(175), stands(180, 'S3')]
/** S1 stands twice, so that its request has a term in which S3 has not voted. */
const S1_STANDS = [fault(171, 'reboot', 'S1'), stands(172, 'S1'), heals(186), stands(190, 'S1')]

/** In a run by hand, the stage has the logs beside it. The answer keeps them, where the rules would hide them. */
const LOGS = { figures: ['topology'], highlight: ['{machine}'] }
const ALIKE = { ...ON_ARRIVAL, picture: LOGS, reveal: { ...LOGS, show: {} } }
const ADOPTS = changes('term')

interface QuestionWithTerms extends ActionQuestion {
  readonly situations: readonly (ActionSituation & { readonly term: number })[]
}

/** The receiver's term decides what it does. Only the stage draws it, which on a phone is out of view beside the choices. */
const withTerms = (question: QuestionWithTerms): ActionQuestion => ({
  ...question,
  situations: question.situations.map(({ term, given = question.given, ...situation }) => ({
    ...situation,
    given: `{machine} is in term ${term}. ${given}`,
  })),
})

const onRequestVote = withTerms({
  ...ALIKE,
  given:
    'The number in RequestVote is the candidate’s term. A server considers a request even if it knows of a leader.',
  choices: [
    {
      text: 'It adopts the term, and says YES',
      rule: 'restrict',
      when: [ADOPTS, { message: 'YES' }],
    },
    {
      text: 'It adopts the term, and says NO',
      rule: 'restrict',
      when: [ADOPTS, { message: 'NO' }],
    },
    { text: 'It keeps its term, and says NO', when: [not(ADOPTS), { message: 'NO' }] },
  ],
  situations: [
    {
      id: 'candidate-with-equal-log',
      ...gets('S3', 'RequestVote(2)'),
      term: 1,
      ...ofThree(crashes(80, 'S1'), stands(90, 'S2')),
      because: 'An equal log is good enough.',
    },
    {
      id: 'candidate-with-longer-log',
      ...gets('S3', 'RequestVote(2)'),
      term: 1,
      ...ofThree(...S2_TAKES_OVER),
      because:
        'Both logs end in term 1, and S2’s is longer. It does not matter that its last entry is not committed.',
    },
    {
      id: 'candidate-with-shorter-log',
      ...gets('S2', 'RequestVote(2)'),
      term: 1,
      ...ofThree(...S3_LAGS, stands(100, 'S3')),
      because:
        'Both logs end in term 1, so the longer one wins, whether or not its last entry is committed. S2 still adopts the higher term, by rule {rule:step-down}.',
    },
    {
      id: 'candidate-with-longer-older-log',
      ...gets('S3', 'RequestVote(3)'),
      term: 2,
      ...ofThree(...S1_IS_LONGER, ...S1_STANDS),
      because:
        'S1’s log is longer, but it ends in term 1, and S3’s ends in term 2. The last terms are compared first. S3 still adopts the higher term, by rule {rule:step-down}.',
    },
    {
      id: 'candidate-with-shorter-newer-log',
      ...gets('S1', 'RequestVote(3)'),
      term: 1,
      ...ofThree(...S3_TAKES_OVER),
      because: 'S3’s log is shorter, but it ends in term 2, and S1’s ends in term 1.',
    },
    {
      id: 'candidate-with-equally-long-log',
      ...gets('S3', 'RequestVote(3)'),
      term: 2,
      ...ofThree(...EQUALLY_LONG, ...S1_STANDS),
      because:
        'What counts is the term of the last entry, and not that of the candidate. S1’s log ends in term 1, and S3’s in term 2. S3 still adopts the higher term, by rule {rule:step-down}.',
    },
  ],
})

/** The picture does not draw these fields of the message. */
const fields = (term: number, prevLogIndex: number, prevLogTerm: number, entry?: string): string =>
  `The message has term ${term}, prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}. It carries ${entry ?? 'no entry'}.`
const OK = { message: 'OK' }
const REPLACES = decision('replaces entry *')

export const onAppend: ActionQuestion = withTerms({
  ...ALIKE,
  title: 'AppendEntries from {sender} is about to reach {machine}',
  // Each situation states the fields of its own message.
  given: '',
  choices: [
    { text: 'It says REJECT', rule: 'check', when: [{ message: 'REJECT' }] },
    {
      text: 'It says OK, and its entries stay as they are',
      rule: 'store',
      when: [OK, not(changes('log'))],
    },
    {
      text: 'It says OK, and only adds an entry',
      rule: 'store',
      when: [OK, changes('log'), not(REPLACES)],
    },
    { text: 'It says OK, and overwrites part of its log', rule: 'store', when: [OK, REPLACES] },
  ],
  situations: [
    {
      id: 'entry-of-earlier-term',
      ...gets('S3', 'x=2'),
      term: 2,
      ...ofThree(...S2_TAKES_OVER),
      given: fields(2, 1, 1, 'x=2, an entry of term 1'),
      because:
        'S3 has an entry of term 1 at index 1, so the check succeeds. The new entry keeps the term in which it was created.',
    },
    {
      id: 'preceding-entry-is-missing',
      ...gets('S3', 'heartbeat', 2),
      term: 2,
      ...ofThree(...S2_TAKES_OVER),
      given: fields(2, 2, 1),
      because: 'S3 has no entry at index 2. Even a heartbeat must pass the consistency check.',
    },
    {
      id: 'preceding-entry-has-other-term',
      ...gets('S1', 'heartbeat'),
      term: 3,
      ...ofThree(...S3_TAKES_OVER),
      given: fields(3, 2, 2),
      because: 'S1 has an entry at index 2, but it is of term 1 and not of term 2.',
    },
    {
      id: 'entry-conflicts',
      ...gets('S1', 'x=4'),
      term: 3,
      ...ofThree(...S3_TAKES_OVER),
      given: fields(3, 1, 1, 'x=4, an entry of term 2'),
      because: 'Neither x=2 nor x=3 was committed.',
    },
    {
      id: 'entry-of-deposed-leader',
      ...gets('S3', 'x=2'),
      term: 2,
      ...ofThree(
        fault(80, 'isolate', 'S1'),
        stands(82, 'S2'),
        heals(140),
        writes(142, 'S1', 2),
        delay('S1/append.7', 6),
      ),
      given: fields(1, 1, 1, 'x=2, an entry of term 1'),
      because: 'The preceding entry matches, but S3 is in term 2, and refuses a leader of term 1.',
    },
    {
      id: 'late-message',
      ...gets('S3', 'x=1', 2),
      term: 1,
      ...ofThree(delay('S1/append.4', 66), writes(82, 'S1', 2)),
      given: fields(1, 0, 0, 'x=1, an entry of term 1'),
      because:
        'This message was delayed, and S3 already has its entry. Only a conflict deletes entries, so x=2 stays.',
    },
    {
      id: 'heartbeat-before-extra-entry',
      ...gets('S1', 'heartbeat'),
      term: 1,
      ...ofThree(...S1_ALONE, stands(90, 'S2'), heals(104), delay('S2/append.2', 6)),
      given: fields(2, 1, 1),
      reason: 'S1 steps down and **says OK**.',
      because:
        'The entry at index 1 matches. S1 keeps x=2 until the leader sends an entry that conflicts with it.',
    },
  ],
})

const [COMMITS_2, COMMITS_3] = [decision('commits entry 2 *'), decision('commits entry 3 *')]
const FIRST_OK =
  'This OK confirms {sender}’s log up to index 2. No other follower has confirmed that entry to {machine}.'
const OWN_ENTRY_FOLLOWS = ofThree(...S2_TAKES_OVER, writes(126, 'S2', 3))

const onOk = withTerms({
  ...ALIKE,
  question: 'Which entries does {machine} commit now?',
  given: FIRST_OK,
  choices: [
    { text: 'None', rule: 'commit', when: [not(decision('commits entry *'))] },
    { text: 'Only entry 2', rule: 'commit', when: [COMMITS_2, not(COMMITS_3)] },
    { text: 'Only entry 3', when: [not(COMMITS_2), COMMITS_3] },
    { text: 'Entries 2 and 3', rule: 'commit', when: [COMMITS_2, COMMITS_3] },
  ],
  situations: [
    {
      id: 'first-ok-of-three',
      ...gets('S1', 'OK', 5),
      term: 1,
      ...ofThree(writes(82, 'S1', 2), writes(92, 'S1', 3)),
      because: 'The leader’s own copy counts. No follower has confirmed entry 3.',
    },
    {
      id: 'first-ok-of-five',
      ...gets('S1', 'OK', 9),
      term: 1,
      ...ofFive(writes(82, 'S1', 2)),
      because:
        'Every server has stored entry 2, but S1 knows of only two copies. It needs to know of three.',
    },
    {
      id: 'second-ok-with-two-down',
      ...gets('S1', 'OK', 10),
      term: 1,
      ...ofFive(crashes(80, 'S4'), crashes(80, 'S5'), writes(82, 'S1', 2)),
      given:
        'This OK confirms {sender}’s log up to index 2. One other follower has confirmed that entry to {machine}.',
      because: 'Three of the five servers are enough.',
    },
    {
      id: 'majority-for-earlier-term',
      ...gets('S2', 'OK'),
      term: 2,
      ...ofThree(...S2_TAKES_OVER),
      because:
        'Entry 2 is of term 1, and S2 leads term 2. It must first get an entry of term 2 onto a majority.',
    },
    {
      id: 'own-entry-is-unconfirmed',
      ...gets('S2', 'OK'),
      term: 2,
      ...OWN_ENTRY_FOLLOWS,
      because: 'Entry 3 is of S2’s own term, but only S2 has it so far.',
    },
    {
      id: 'own-entry-commits-earlier-one',
      ...gets('S2', 'OK', 2),
      term: 2,
      ...OWN_ENTRY_FOLLOWS,
      given: 'This OK confirms {sender}’s log up to index 3.',
    },
  ],
})

const onReject = withTerms({
  ...ALIKE,
  given: '',
  choices: [
    {
      text: 'It tries again, one entry further back',
      rule: 'step-back',
      when: [decision('lowers its nextIndex *')],
    },
    { text: 'It becomes a follower', when: [decision('steps down')] },
    { text: 'It deletes its own last entry', when: [changes('log')] },
  ],
  situations: [
    {
      id: 'reject-for-mismatch',
      ...gets('S3', 'REJECT'),
      term: 3,
      ...ofThree(...S3_TAKES_OVER),
      given: 'The REJECT carries its sender’s term, which is 3.',
      because:
        'A leader never deletes its own entries. It goes back until the logs match, and then overwrites the follower’s later entries.',
    },
    {
      id: 'reject-of-higher-term',
      ...gets('S1', 'REJECT'),
      term: 1,
      ...ofThree(fault(80, 'isolate', 'S1'), stands(82, 'S2'), heals(140), writes(142, 'S1', 2)),
      given: 'The REJECT carries its sender’s term, which is 2.',
      because: 'S1 keeps x=2 until a leader overwrites it.',
    },
  ],
})

export const practice: Practice = [onRequestVote, onAppend, onOk, onReject, whoCanWin, canBeLost]
