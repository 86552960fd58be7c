import {
  decision,
  executing,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { PARTITION, S5_RETURNS } from './runs.ts'

const LOCAL_READS = is('bug', 'local-reads')
const LOGS_DISAGREE = { kind: 'violation', entity: 'state_machine_safety' }
/** The write of x=1 is committed by then. */
const restartOf = (...machines: string[]) => ({
  seed: PARTITION.seed,
  interventions: machines.map((machine) => fault(68, 'reboot', machine)),
})

const OLD_ENTRY = {
  historyFrom: { ms: 129 },
  from: { ms: 132 },
  at: { ms: 162.78 },
  figures: ['terms', 'sequence'],
  show: {
    cards: false,
    lanes: ['C1', 'S1', 'S3', 'S4', 'S5'],
    messages: ['Reply*', 'paused', 'S5: RequestVote*', 'YES', 'leader*'],
  },
  waits: [],
  highlight: ['term 2'],
}
const FIRST_HEARTBEAT = { from: { ms: 179.1 }, figures: ['repair'], show: { cards: false } }
const ELECTION = {
  figures: ['sequence'],
  from: { ms: 168 },
  show: { machines: ['S1', 'S3'], messages: ['RequestVote*', 'YES', 'NO'] },
}
const TWO_RESTARTS = {
  historyFrom: { ms: 53 },
  from: { ms: 67.9 },
  at: { ms: 92.8 },
  figures: ['terms', 'sequence'],
  show: {
    cards: false,
    lanes: ['S*'],
    messages: ['AppendEntries*', 'RequestVote*', 'YES', 'NO', 'leader*'],
  },
  waits: [],
}

const leader: Rule[] = [
  rule('append', 'Append each write or read to your log, as an entry of your term.', {
    evidence: [executing('self.log.append(entry)'), executing('self.log.append((self.term,')],
    changes: [
      reworded(
        is('skipPending', 'on'),
        '.',
        ', unless an uncommitted entry of your term already holds it.',
      ),
      struck(LOCAL_READS, ' or read'),
    ],
  }),
  rule(
    'replicate',
    'Keep sending each follower **AppendEntries**, with its next entry if there is one. Begin with the first entry of your term. Include the preceding entry’s index and term, and how far you have committed.',
    {
      evidence: [sending('append')],
      sends: ['AppendEntries', 'heartbeat'],
      quiet: true,
    },
  ),
  rule(
    'advance',
    'Track how far each follower matches you, and go on from there. Count only this term’s **OK**s.',
    {
      evidence: [executing('self.match_index[sender], self.next_index[sender] =')],
    },
  ),
  rule(
    'step-back',
    'Step back when a follower’s **REJECT** carries your term: send it the entry before the rejected one. But never send entry\u00a00, or one that it has confirmed in this term.',
    {
      part: 'failure',
      evidence: [executing('self.replicate(sender, index)')],
      changes: [struck.whole(is('bug', 'no-repair'))],
      example: PARTITION,
    },
  ),
  rule(
    'commit',
    'Commit an entry of your term once a majority, including you, stores it. That commits all before it.',
    {
      evidence: [decision('commits entry *')],
      changes: [struck(is('bug', 'old-terms'), 'of your term', 'of any term')],
      need: {
        ...S5_RETURNS,
        overrides: { servers: '5' },
        without: { bug: 'old-terms' },
        scene:
          'S1, the leader of term 4, copies an entry of term 2 to a third server and crashes, and then S5 returns with an entry of term 3 at the same index.',
        harm: {
          ...OLD_ENTRY,
          highlight: ['term 2', 'Reply*'],
          title: 'A new leader lacks a committed entry',
          text: 'S1 leads term 4, but commits the entry of term 2 once three servers store it, and replies to C1. S3 and S4 still elect S5, whose log ends in term 3, and S5 will overwrite that entry everywhere.',
        },
        otherwise: {
          ...OLD_ENTRY,
          title: 'The new leader has every committed entry',
          text: 'Three copies do not commit the entry of term 2. S5 will overwrite it here too, but no server has applied it, and no client has had a reply for it.',
        },
      },
    },
  ),
]

const follower: Rule[] = [
  rule(
    'check',
    'Say **REJECT** if no entry of yours has the preceding index and term, or if the leader’s term is older than yours.',
    {
      evidence: [{ message: 'REJECT' }],
      sends: ['REJECT'],
      changes: [struck(is('bug', 'no-check'), ' and term')],
      example: PARTITION,
      need: {
        ...PARTITION,
        without: { bug: 'no-check' },
        scene:
          'S1 is back from a partition with uncommitted entries of term 1, and gets a heartbeat from the new leader S3, which has committed others up to index 3.',
        harm: {
          ...FIRST_HEARTBEAT,
          highlight: ['term 2? yes'],
          title: 'A follower keeps its conflicting entries',
          text: 'The leader asks whether index 3 has term 2, and S1 says yes, although its entry has term 1. So S1 commits its own entries 2 and 3, which differ from the leader’s.',
          at: LOGS_DISAGREE,
        },
        otherwise: {
          ...FIRST_HEARTBEAT,
          highlight: ['term 2? no'],
          title: 'The logs become equal',
          text: 'S1 says REJECT until the leader S3 has gone back to index 1, where their logs match. It then replaces its entries of term 1 with S3’s.',
          at: { ms: 188.8 },
        },
      },
    },
  ),
  rule(
    'store',
    'Otherwise store the entry, unless you have it. If yours at that index has another term, first delete it and all after it.',
    {
      evidence: [executing('self.log[i:] = entries')],
    },
  ),
  rule(
    'accept',
    'Then say **OK** with the entry’s index, or the preceding index if no entry came. Commit as far as the leader has, but not beyond that index.',
    {
      // The follower commits, and so applies, before it answers.
      evidence: [
        executing('self.commit(min(commit, index)', 'record("applied"'),
        { message: 'OK' },
      ],
      sends: ['OK'],
      quiet: true,
    },
  ),
]

const server: Rule[] = [
  rule(
    'apply',
    'Apply committed entries in order, but no request twice. If you lead, send a **Reply** for each entry.',
    {
      evidence: [
        sending('reply'),
        // A follower applies an entry, and answers only the leader.
        executing('record("applied"', 'self.send(sender, "appended"'),
      ],
      sends: ['Reply'],
      changes: [
        struck(is('bug', 'no-filter'), ', but no request twice'),
        struck(LOCAL_READS, 'for each entry', 'for each write, and answer a read at once'),
      ],
    },
  ),
  rule(
    'restrict',
    'Vote only for a candidate whose log is not behind yours. A log is behind if its last entry has an older term, or the same term and a lower index.',
    {
      part: 'failure',
      // A vote that is refused for another reason belongs to the election, which these rules leave out.
      evidence: [decision('votes for *'), executing('its own log is more up to date')],
      changes: [struck.whole(is('bug', 'no-restriction'), 'Vote without comparing logs.')],
      example: PARTITION,
      need: {
        ...PARTITION,
        without: { bug: 'no-restriction' },
        scene:
          'The leader S2 has crashed, and S1, which was cut off while the entries of term 2 were committed, is the first to ask S3 for its vote.',
        harm: {
          ...ELECTION,
          highlight: ['YES', 'S3: term 2'],
          title: 'A server that lacks committed entries is elected',
          text: 'S3 votes for S1, which was cut off and lacks the committed entries of term 2. Followers copy the leader’s log, so the write of x=3 will be lost.',
          at: { ms: 171.8 },
        },
        otherwise: {
          ...ELECTION,
          highlight: ['NO'],
          title: 'The committed entries survive',
          text: 'S3 does not vote for S1, whose log ends in the older term 1. S3 wins the next election, and copies its entries of term 2 to S1.',
          at: { ms: 188.8 },
        },
      },
    },
  ),
  rule(
    'step-down',
    'Give way to a higher term, even if you lead: first adopt it, as a follower that has not voted. Every message carries its sender’s term.',
    {
      part: 'failure',
      standing: true,
      evidence: [executing('self.term, self.voted_for, self.role = term,')],
      example: PARTITION,
    },
  ),
  rule(
    'restart',
    'Save your log, term and vote on disk before you send anything. Restart as a follower that has committed and applied nothing.',
    {
      part: 'failure',
      standing: true,
      evidence: [{ kind: 'reboot' }],
      changes: [struck(is('bug', 'log-lost'), 'log,')],
      example: restartOf('S2'),
      need: {
        ...restartOf('S1', 'S2'),
        without: { bug: 'log-lost' },
        scene:
          'S1 and S2 restart after the write of x=1 has been committed, and S1 is the first to ask for votes.',
        harm: {
          ...TWO_RESTARTS,
          title: 'The new leader has lost a committed write',
          text: 'The write of x=1 is committed at index 1, but S1 and S2 restart with empty logs, and elect S1. Its next entry will take index 1, and replace the last copy, at S3.',
        },
        otherwise: {
          ...TWO_RESTARTS,
          title: 'The committed write stays',
          text: 'S1 and S2 find the write of x=1 on their disks. So the new leader has it, and appends after it.',
        },
      },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'The leader', machines: ['S*'], rules: leader },
    { name: 'A follower', machines: ['S*'], rules: follower },
    { name: 'Every server', machines: ['S*'], rules: server },
  ],
  details: [
    {
      text: 'An **AppendEntries** carries at most one entry. Without one, it is drawn as a **heartbeat**.',
    },
    {
      text: 'Clients number their requests, so that a server can recognize a repeated one. Its **Reply** has the current value of x. A client asks the server that last replied, or all servers at first and after a timeout.',
    },
  ],
  tones: {
    AppendEntries: 'request',
    heartbeat: 'request',
    OK: 'reply',
    REJECT: 'loss',
    Reply: 'reply',
  },
}
