import {
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const decided = (where: Record<string, string>) => ({ kind: 'decided', where })
const voted = (vote: string) => ({ kind: 'voted', where: { vote } })
const forces = (word: string) => ({ kind: 'logForced', where: { contents: `* ${word}*` } })
/** By hand, an update's label begins with its transaction's name. */
const REQUESTS = ['PREPARE', 'ABORT', 'UPDATE*', '*: *']
const LAST_DECISION = { kind: 'decided', entity: 'P*', nth: -1 }

const IN_TURN = [is('fanOut', 'sequential'), is('transport', 'unicast')]
const IMPATIENT = is('flaw', 'impatient')

const PARALLEL = { fanOut: 'parallel' }
const VOTE_LOST = { overrides: { ...PARALLEL, happens: 'vote-lost' } }
/** All have voted YES, and C's COMMIT record is not yet on its disk. */
const C_FORGETS = { overrides: PARALLEL, interventions: [fault(80, 'reboot', 'C')] }
/** With parallel calls, C's COMMIT record is now on its disk, and no COMMIT has left. */
const COMMITTED_MS = 94

const BEGUN = { kind: 'commitBegun' }
const VOTED = { from: { ms: 78.5 } }

const coordinator: Rule[] = [
  rule('prepare', 'To commit, send **PREPARE** to all participants.', {
    evidence: [BEGUN],
    sends: ['PREPARE'],
    changes: [
      reworded(
        IN_TURN,
        'all participants',
        'each participant in turn. Stop at a **NO** or a timeout',
      ),
    ],
  }),
  rule('commit', 'If all vote **YES**, force COMMIT to the log. Then send **COMMIT** to all.', {
    evidence: [forces('commit'), decided({ decision: 'commit', source: 'votes' })],
    sends: ['COMMIT'],
    changes: [
      struck(
        is('flaw', 'early-commit'),
        'force COMMIT to the log. Then send',
        'log COMMIT only after you send',
      ),
      reworded(IN_TURN, 'to all', 'to each in turn'),
    ],
    need: {
      overrides: PARALLEL,
      // Without the rule, only the first of the three COMMIT messages has left.
      interventions: [fault(80.5, 'reboot', 'C')],
      without: { flaw: 'early-commit' },
      scene:
        'All three participants vote YES, and C restarts just after the last vote, with time to send one message but not to finish a write to its log.',
      harm: {
        title: 'P1 commits, but P2 and P3 abort',
        text: 'C tells P1 to commit, and restarts before it has logged anything. When P2 and P3 ask, it finds no record, and answers ABORTED.',
        at: LAST_DECISION,
        ...VOTED,
        highlight: ['C: COMMIT', 'C: Log'],
      },
      otherwise: {
        title: 'All three abort',
        text: 'C restarts at the same instant, but has told nobody to commit. It finds no record, and answers ABORTED to all three.',
        at: LAST_DECISION,
        ...VOTED,
        highlight: ['C: Log'],
      },
    },
  }),
  rule(
    'abort',
    'If a vote is **NO** or does not come in time, send **ABORT** to all that did not vote **NO**. Ignore any later vote.',
    {
      evidence: [decided({ decision: 'abort', source: 'votes' })],
      sends: ['ABORT'],
      changes: [reworded(IN_TURN, 'to all', 'in turn to all')],
      example: { overrides: { ...PARALLEL, noVotes: 1 } },
    },
  ),
  rule('end', 'After a commit, resend **COMMIT** until all have sent **ACK**. Then log END.', {
    evidence: [decision('resends COMMIT'), { kind: 'forgotten' }],
  }),
  rule(
    'resend',
    'The coordinator resends any unanswered request, but at most five times. If an **ACK** is then still missing, it does not log END.',
    {
      part: 'simulation',
      evidence: REQUESTS.map((label) => decision(`resends ${label}`)),
      example: VOTE_LOST,
    },
  ),
  rule(
    'answer',
    'On **DECISION?**, if you are still collecting votes, finish that and decide first. Then answer **COMMITTED** if your log has COMMIT, and otherwise **ABORTED**.',
    {
      part: 'failure',
      evidence: [
        decided({ source: 'presumption' }),
        { message: 'COMMITTED' },
        { message: 'ABORTED' },
      ],
      example: C_FORGETS,
    },
  ),
  rule(
    'redo',
    'After a restart, resend **COMMIT** as usual if your log has COMMIT but no END. Without COMMIT, the transaction has aborted for good, so ignore all votes.',
    {
      part: 'failure',
      evidence: [decided({ source: 'log' }), { kind: 'reboot' }],
      sends: ['COMMIT'],
      example: { overrides: PARALLEL, interventions: [fault(COMMITTED_MS, 'reboot', 'C')] },
    },
  ),
]

const participant: Rule[] = [
  rule(
    'vote-yes',
    'On **PREPARE**, if you still have the update and can commit, force a PREPARED record with the update to the log. Then vote **YES**. You are now in doubt.',
    {
      evidence: [forces('prepared'), { message: 'YES' }],
      changes: [
        struck(
          is('flaw', 'early-vote'),
          'force a PREPARED record with the update to the log. Then vote **YES**.',
          'vote **YES**, and only then log PREPARED with the update.',
        ),
      ],
      need: {
        // A run by hand has the stage that draws the values.
        overrides: { ...PARALLEL, byHand: 'on' },
        interventions: [call(60, 'C', 'run 1'), fault(80, 'reboot', 'P3')],
        without: { flaw: 'early-vote' },
        scene:
          'A transaction sets a, b and c from 0 to 1, and P3, which holds c, restarts after PREPARE has come but before its write to the log is on disk.',
        harm: {
          title: 'The transaction commits, but c is still 0',
          text: 'P3 votes YES, and restarts before its update has reached the disk. C commits on that vote, so a and b become 1, but P3 has nothing left to commit.',
          at: LAST_DECISION,
          from: BEGUN,
          show: { lanes: ['C', 'P1', 'P3'] },
          highlight: ['P3: YES', 'P3: Items'],
        },
        otherwise: {
          title: 'The transaction aborts, and all three values stay 0',
          text: 'P3 loses its update in the same way, but it has not voted yet. When C resends PREPARE, it votes NO.',
          at: LAST_DECISION,
          from: BEGUN,
          highlight: ['NO'],
        },
      },
    },
  ),
  rule(
    'vote-no',
    'Until you log PREPARED, you may abort alone, as in rule {rule:obey}. Do so if you cannot commit, or if **PREPARE** does not come in time. Then answer any **PREPARE** with **NO**.',
    {
      evidence: [voted('no'), decision('aborts alone')],
      sends: ['NO'],
      example: { overrides: { ...PARALLEL, noVotes: 1 } },
    },
  ),
  rule(
    'obey',
    'On **COMMIT**, force it to the log, apply the update, unlock, and send **ACK**. On **ABORT**, discard the update and unlock.',
    {
      evidence: [
        forces('commit'),
        { message: 'ACK' },
        decided({ decision: 'abort', source: 'coordinator' }),
      ],
    },
  ),
  rule(
    'ask',
    'If you time out in doubt, keep your locks, and send **DECISION?** to the coordinator until you learn the decision. Then obey it.',
    {
      part: 'failure',
      evidence: [{ kind: 'inquired' }, decided({ source: 'impatience' })],
      sends: ['DECISION?'],
      changes: [
        struck(
          IMPATIENT,
          'keep your locks, and send **DECISION?** to the coordinator until you learn the decision. Then obey it',
          'abort',
        ),
      ],
      example: C_FORGETS,
      need: {
        overrides: PARALLEL,
        interventions: [fault(COMMITTED_MS, 'isolate', 'P3'), fault(1500, 'heal', 'cable')],
        without: { flaw: 'impatient' },
        scene:
          'All three vote YES and C logs COMMIT, but P3 is cut off before the decision reaches it, for longer than its timeout.',
        harm: {
          title: 'P1 and P2 commit, but P3 aborts',
          text: 'P3 is cut off after its vote, so COMMIT never reaches it. It times out and aborts, although C has committed on the strength of its YES.',
          at: LAST_DECISION,
          ...VOTED,
          highlight: ['unilateral abort'],
        },
        otherwise: {
          title: 'P3 waits, and then commits too',
          text: 'P3 keeps its lock and goes on asking. Once the network is repaired, C answers COMMITTED.',
          at: LAST_DECISION,
          ...VOTED,
          show: { lanes: ['C', 'P3'] },
          waits: [],
          highlight: ['COMMITTED'],
        },
      },
    },
  ),
  rule(
    'recover',
    'After a restart, rebuild your data from the log’s committed updates. With PREPARED but no decision, lock again: you are in doubt. Without PREPARED, you have aborted.',
    {
      part: 'failure',
      evidence: [{ kind: 'reboot' }, { kind: 'recovered' }],
      example: { overrides: { ...PARALLEL, happens: 'participant-crashes' } },
    },
  ),
  rule(
    'repeat',
    'Once you have voted, answer **PREPARE** with that vote. Never repeat or undo a commit, but answer every **COMMIT** with **ACK**.',
    {
      part: 'failure',
      standing: true,
      evidence: [{ kind: 'duplicate', entity: '*.coordinator*', by: 'receiver' }],
      example: VOTE_LOST,
    },
  ),
  rule(
    'read-only',
    'A participant that has only read votes **READ-ONLY** and unlocks. The coordinator counts that as a **YES**, but sends it no decision.',
    {
      part: 'simulation',
      evidence: [voted('readOnly')],
      sends: ['READ-ONLY'],
      example: { overrides: { ...PARALLEL, readOnly: 1 } },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'The coordinator', machines: ['C', 'D'], rules: coordinator },
    { name: 'A participant', machines: ['P*'], rules: participant },
  ],
  details: [
    {
      text: 'The coordinator answers **DECISION?** only when it has finished sending its decision.',
    },
    { text: 'A prepared participant also logs ABORT, without forcing it.' },
    { text: 'A participant in doubt stops asking after an hour.' },
  ],
  tones: {
    PREPARE: 'request',
    COMMIT: 'request',
    ABORT: 'request',
    'DECISION?': 'request',
    YES: 'reply',
    NO: 'loss',
    'READ-ONLY': 'reply',
    ACK: 'reply',
    COMMITTED: 'reply',
    ABORTED: 'loss',
  },
}
