import {
  executing,
  inARow,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { LAST_ELECTED, PARTITION, RIVALS, SPLIT, VOTER_RESTARTS } from './shared.ts'

const TWO_LEADERS = { ...LAST_ELECTED, nth: 2 }
const TESTS_TERM = 'if term > self.current_term:'
const SEES_HIGHER = 'if self.role == "leader":\nif not STEP_DOWN'
const IS_OLDER = 'if term < self.current_term:'

/** The election of term 1, which begins to move when both candidates have asked. */
const voting = (...highlight: string[]) => ({
  historyFrom: { ms: 165 },
  from: { ms: 172 },
  show: { messages: ['YES', 'leader*', ...highlight] },
  highlight,
})

const followerOrCandidate: Rule[] = [
  rule(
    'stand',
    'If your timer runs out, become a candidate in the next term, vote for yourself and send **RequestVote** to the others. Reset your timer, always to a random 150 to 300 ms.',
    {
      evidence: [sending('request_vote')],
      sends: ['RequestVote'],
      changes: [
        reworded(is('byHand', 'on'), 'runs out', 'runs out or the user asks'),
        struck(is('randomTimeouts', 'off'), 'a random 150 to 300 ms', 'exactly 150 ms'),
      ],
    },
  ),
  rule(
    'count',
    'As a candidate, count each **YES** of your term, once for each voter. With the votes of a majority of all servers, become the leader.',
    {
      evidence: [executing('self.votes.append(sender)')],
      changes: [
        struck(is('checkTerm', 'off'), 'of your term', 'of any term'),
        struck(is('countOnce', 'off'), ', once for each voter'),
      ],
      need: {
        seed: RIVALS,
        interventions: [fault(0, 'duplicate', 'S5/vote.1')],
        without: { countOnce: 'off' },
        scene:
          'S1 and S3 vote for the candidate S2, and S5 votes for its rival S4, but the network delivers S5’s YES twice.',
        harm: {
          ...voting('S5: YES'),
          title: 'Term 1 has two leaders',
          text: 'The network duplicates S5’s YES, and the candidate S4 counts both copies. S4 leads with only two voters, while S2 wins with the other three.',
          at: TWO_LEADERS,
        },
        otherwise: {
          ...voting('S5: YES'),
          title: 'Only S2 leads term 1',
          text: 'S4 ignores the second copy of S5’s YES, and is left with two votes. S2 has the other three.',
          at: LAST_ELECTED,
        },
      },
    },
  ),
  rule('follow', 'On a **heartbeat** of your term, be a follower and reset your timer.', {
    // After a heartbeat of a higher term, the tag stays on the rule that adopts it.
    evidence: [
      inARow(
        TESTS_TERM,
        IS_OLDER,
        'elif self.role != "leader":',
        'self.role = "follower"\nself.reset_timer()',
      ),
    ],
    quiet: true,
  }),
]

const leader: Rule[] = [
  rule(
    'lead',
    'Send a **heartbeat** to the others at once, and every 75 ms. Stop your timer until you are a follower again.',
    {
      evidence: [sending('heartbeat')],
      sends: ['heartbeat'],
      quiet: true,
    },
  ),
]

const server: Rule[] = [
  rule(
    'vote',
    'On a **RequestVote** of your term, vote **YES** and reset your timer, unless you have voted for yourself or a different candidate.',
    {
      evidence: [{ message: 'YES' }],
      sends: ['YES'],
      changes: [
        struck(
          is('oneVote', 'off'),
          ', unless you have voted for yourself or a different candidate',
        ),
      ],
      need: {
        ...SPLIT,
        without: { oneVote: 'off' },
        scene:
          'S5 is down, and S2 and S3 both ask for votes in term 1: S1 hears S2 first, and S4 hears S3 first.',
        harm: {
          ...voting('S2: YES', 'S3: YES'),
          title: 'Term 1 has two leaders',
          text: 'Every running server says YES to every request, even the two candidates, which have voted for themselves. So S2 and S3 each count three votes.',
          at: TWO_LEADERS,
        },
        otherwise: {
          ...voting('S2: NO', 'S3: NO'),
          title: 'Term 1 has no leader',
          text: 'Each server gives only one vote, so S2 and S3 get two each. Neither has a majority, and a later term must decide.',
          at: { ms: 192 },
        },
      },
    },
  ),
  rule('refuse', 'Say **NO** to a request that rule {rule:vote} does not grant.', {
    evidence: [{ message: 'NO' }],
    sends: ['NO'],
    example: SPLIT,
  }),
  rule('reject', 'Answer a **heartbeat** of an older term with **reject**.', {
    evidence: [sending('reject')],
    sends: ['reject'],
    // S2 is back in time to send a heartbeat before it receives one.
    example: {
      ...PARTITION,
      interventions: [fault(300, 'isolate', 'S2'), fault(480, 'heal', 'cable')],
    },
  }),
  rule(
    'adopt',
    'Every message carries its sender’s term. If that is higher than yours, first adopt it and become a follower that has not voted, even if you lead.',
    {
      standing: true,
      evidence: [executing(SEES_HIGHER)],
      changes: [struck(is('stepDown', 'off'), 'even if', 'unless')],
      example: PARTITION,
    },
  ),
  rule(
    'restart',
    'Save your term and your vote on disk before you send anything. Start and restart as a follower, with your timer set.',
    {
      standing: true,
      evidence: [{ kind: 'reboot' }],
      changes: [
        struck(is('saved', 'term'), ' and your vote'),
        struck(is('saved', 'vote'), 'your term and'),
      ],
      example: VOTER_RESTARTS,
      need: {
        ...VOTER_RESTARTS,
        without: { saved: 'term' },
        scene:
          'The candidates S2 and S4 each need S3’s vote, and S3 restarts after it has answered S2, just before S4’s request arrives.',
        harm: {
          ...voting('S3: YES'),
          title: 'Term 1 has two leaders',
          text: 'S3 says YES to S2, restarts, and forgets that vote. It then says YES to S4 too, so both candidates count three votes.',
          at: TWO_LEADERS,
        },
        otherwise: {
          ...voting('S3: YES', 'S3: NO'),
          title: 'Only S2 leads term 1',
          text: 'After its restart, S3 still knows that it has voted for S2. It says NO to S4, which is left with two votes.',
          at: { ms: 192 },
        },
      },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'A follower or a candidate', machines: ['S*'], rules: followerOrCandidate },
    { name: 'The leader', machines: ['S*'], rules: leader },
    { name: 'Every server', machines: ['S*'], rules: server },
  ],
  details: [
    { text: 'Every server begins in term 0, and has not voted.' },
    { text: 'A candidate does not repeat an unanswered **RequestVote** within its term.' },
  ],
  tones: { RequestVote: 'request', YES: 'reply', NO: 'loss', heartbeat: 'group', reject: 'loss' },
}
