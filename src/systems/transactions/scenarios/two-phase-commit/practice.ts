import { every } from '../../../../scenario/document/authoring/case-parts.ts'
import { fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  EndingQuestion,
  EndingSituation,
  Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const C_COMMITS = { kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } }
const ONE_DECIDES = { kind: 'decided', entity: 'P*' }
const VOTES_NO = { kind: 'voted', entity: '{machine}/*', where: { vote: 'no' } }
const endsAs = (state: string) => metricIs('participantState', '=', state)

const GIVEN =
  'C resends an unanswered request up to five times, and logs nothing before it decides. Participants never ask each other. A dashed record is not yet on disk. Nothing else fails.'
const ALIKE = { kind: 'ending', given: GIVEN, picture: { from: { kind: 'commitBegun' } } } as const
const IN_TURN = {
  overrides: {},
  given: `Here C calls the participants in turn, and waits for each reply. ${GIVEN}`,
}
const BEFORE_PREPARE = { picture: { from: { ms: 50 } } }
const NO_VOTE =
  '{machine} never votes. A commit needs a YES from every participant, so C times out, and tells the others to abort.'

function strikes(id: string, its: Intervention, rest?: Partial<EndingSituation>): EndingSituation {
  return { id, overrides: { fanOut: 'parallel' }, fault: its, ...rest }
}

const ofAll: EndingQuestion = {
  ...ALIKE,
  question: 'What do the participants do in the end?',
  choices: [
    { text: 'All three commit', when: [every('C: transaction', { result: 'committed' })] },
    { text: 'All three abort', when: [every('C: transaction', { result: 'aborted' })] },
    { text: 'At least one never decides', rule: 'ask', when: [endsAs('in-doubt')] },
  ],
  situations: [
    strikes('crash-before-prepare', fault(59, 'crash', 'C'), {
      ...BEFORE_PREPARE,
      rule: 'vote-no',
    }),
    strikes('crash-while-they-prepare', fault(70, 'crash', 'C')),
    strikes('crash-after-commit-point', fault(95, 'crash', 'C')),
    strikes('crash-after-all-are-told', fault(105, 'crash', 'C'), { rule: 'obey' }),
    strikes('crash-after-one-is-told', fault(140, 'crash', 'C'), {
      ...IN_TURN,
      because:
        'P1 has the decision, and commits. P2 and P3 ask only C, not P1, so they stay **in doubt** and keep their locks.',
    }),
    strikes('cut-off-with-all-votes', fault(86, 'isolate', 'C')),
    strikes('restart-while-they-prepare', fault(70, 'reboot', 'C'), {
      rule: 'redo',
      because:
        'The restarted C has forgotten T1, so it drops the three votes. When the participants ask, it finds no COMMIT record, and answers ABORTED. This is **presumed abort**.',
    }),
    strikes('restart-while-logging', fault(86, 'reboot', 'C'), {
      rule: 'redo',
      because:
        'The restart erases the votes, and the COMMIT record never reaches the disk. When the participants ask, C finds no record, and answers ABORTED.',
    }),
    strikes('restart-after-commit-point', fault(95, 'reboot', 'C'), { rule: 'redo' }),
    strikes('restart-after-one-vote', fault(85, 'reboot', 'C'), {
      rule: 'redo',
      ...IN_TURN,
      because:
        'C restarts without a COMMIT record, so it answers ABORTED when P1 and P2 ask. P3 has not voted, so it times out and aborts alone.',
    }),
    strikes('restart-after-one-is-told', fault(140, 'reboot', 'C'), { ...IN_TURN, rule: 'redo' }),
    strikes('vote-lost', fault(76.924059, 'lose', 'C.coordinator-call2/send1/REPLY.1'), {
      rule: 'resend',
    }),
    strikes('commit-lost', fault(97.151878, 'lose', 'C.coordinator-call6/send1/SEND.1'), {
      rule: 'end',
    }),
  ],
}

const ofOthers: EndingQuestion = {
  ...ALIKE,
  question: 'What do the other two participants do in the end?',
  choices: [
    { text: 'They commit', rule: 'commit', when: [{ occurs: C_COMMITS }, { occurs: ONE_DECIDES }] },
    { text: 'They abort', rule: 'abort', when: [{ never: C_COMMITS }, { occurs: ONE_DECIDES }] },
    { text: 'They stay in doubt, and wait for {machine}', when: [{ never: ONE_DECIDES }] },
  ],
  situations: [
    strikes('participant-crashes-while-logging', fault(70, 'crash', 'P2'), { because: NO_VOTE }),
    strikes('participant-crashes-after-yes', fault(90, 'crash', 'P1')),
    strikes('participant-cut-off-before-yes', fault(70, 'isolate', 'P3')),
    strikes('participant-cut-off-after-yes', fault(90, 'isolate', 'P2')),
    strikes('last-crashes-before-prepare', fault(80, 'crash', 'P3'), {
      ...IN_TURN,
      because: NO_VOTE,
    }),
  ],
}

const afterRestart: EndingQuestion = {
  ...ALIKE,
  question: 'What does {machine} do with T1?',
  choices: [
    { text: 'It votes NO', rule: 'recover', when: [{ occurs: VOTES_NO }] },
    {
      text: 'It is in doubt, and later commits',
      rule: 'recover',
      when: [endsAs('in-doubt-then-committed')],
    },
    {
      text: 'It is in doubt, and later aborts',
      rule: 'recover',
      when: [endsAs('in-doubt-then-aborted')],
      because:
        '{machine} finds PREPARED in its log, so it waits for the decision. P1 has voted NO, so C sends ABORT.',
    },
    { text: 'It commits without hearing from C again', when: [endsAs('committed')] },
  ],
  situations: [
    strikes('update-is-erased', fault(58, 'reboot', 'P2'), BEFORE_PREPARE),
    strikes('prepared-is-unwritten', fault(70, 'reboot', 'P1')),
    strikes('prepared-is-written', fault(90, 'reboot', 'P2')),
    strikes('commit-is-unwritten', fault(105, 'reboot', 'P3'), {
      because:
        'The COMMIT record never reaches the disk, so P3 finds only PREPARED. It is **in doubt** again, until C tells it once more to commit.',
    }),
    strikes('prepared-beside-a-no', fault(79, 'reboot', 'P2'), {
      overrides: { fanOut: 'parallel', noVotes: 1 },
    }),
  ],
}

export const practice: Practice = [ofAll, ofOthers, afterRestart]
