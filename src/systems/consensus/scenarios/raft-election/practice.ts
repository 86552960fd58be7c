import { handling, sending } from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import {
  byHand,
  changes,
  delay,
  gets,
  lose,
  ON_ARRIVAL,
} from '../../../coordination/scenarios/practice-parts.ts'

// Every situation arises before 150 ms, so no random timer has run out by itself.
const ofThree = byHand({ servers: '3' })
const ofFive = byHand()
const stands = (ms: number, server: string): Intervention => fault(ms, 'fire', `${server}/timeout`)
const down = (...servers: string[]): Intervention[] =>
  servers.map((each) => fault(0.5, 'crash', each))
/** The network delivers a message again, 8 ms after it first arrives at `ms`. */
const twice = (message: string, ms: number): Intervention[] => [
  fault(0, 'duplicate', message),
  { ...delay(message, 8), time: Math.round((ms + 0.005) * 1e6) },
]

/** S1 and S2 are candidates in term 1, and S1's requests arrive first. */
const RIVALS = [stands(1, 'S1'), stands(6, 'S2')]
const APART = fault(0.5, 'disconnect', 'S1,S2')
/** S1 leads term 1, and is cut off while S2 wins term 2. */
const REPLACED = [stands(1, 'S1'), fault(40, 'isolate', 'S1'), stands(45, 'S2')]

const ADOPTS = changes('current_term')
const YES = { message: 'YES' }
const NO = { message: 'NO' }

/** Nothing is sent before the first server stands, at 1 ms. */
const ALIKE = { ...ON_ARRIVAL, picture: { from: { ms: 1 } } }
const MESSAGES = ['RequestVote', 'YES', 'NO', 'heartbeat']
/** A phone has no room for every bar of a long history. The stage shows each server's present state. */
const withBars = (...bars: string[]) => ({ messages: [...MESSAGES, ...bars] })

const OF_REQUEST =
  'The number in a message is its term. All logs are equal. A server considers a request even if it knows of a leader.'

const onRequest: ActionQuestion = {
  ...ALIKE,
  given: OF_REQUEST,
  choices: [
    { text: 'It keeps its term, and says YES', when: [YES, not(ADOPTS)] },
    { text: 'It keeps its term, and says NO', rule: 'vote', when: [NO, not(ADOPTS)] },
    { text: 'It changes its term, and says YES', rule: 'adopt', when: [YES, ADOPTS] },
    { text: 'It changes its term, and says NO', when: [NO, ADOPTS] },
  ],
  situations: [
    {
      id: 'second-candidate',
      ...gets('S3', 'RequestVote', 2),
      ...ofThree(APART, ...RIVALS),
      picture: { show: withBars('voted*') },
      because: 'Its one vote has gone to S1.',
    },
    {
      id: 'request-from-rival',
      ...gets('S2', 'RequestVote'),
      ...ofThree(...RIVALS),
      because: 'A candidate has voted for itself.',
    },
    {
      id: 'request-after-restart',
      rule: 'restart',
      ...gets('S3', 'RequestVote', 2),
      ...ofThree(APART, ...RIVALS, delay('S2/request_vote.1@S3', 6), fault(16, 'reboot', 'S3')),
      picture: { show: withBars() },
      because: 'S3 keeps its term and its vote on disk. Otherwise S1 and S2 could both win term 1.',
    },
    {
      id: 'request-of-older-term',
      ...gets('S3', 'RequestVote(1)'),
      ...ofThree(
        stands(1, 'S1'),
        delay('S1/request_vote.1@S3', 60),
        lose('S2/vote.1'),
        stands(26, 'S2'),
        lose('S2/request_vote.1@S3'),
      ),
      picture: { show: withBars() },
      because:
        'S3 has not voted at all, but a heartbeat has brought it to term 2. It refuses any request of an older term.',
    },
    {
      id: 'voted-in-earlier-term',
      ...gets('S3', 'RequestVote(2)'),
      ...ofThree(stands(1, 'S1'), fault(15, 'crash', 'S1'), stands(30, 'S2')),
      because: 'Its vote for S1 bound it only in term 1.',
    },
    {
      id: 'candidate-meets-higher-term',
      ...gets('S1', 'RequestVote(2)'),
      ...ofThree(...down('S3'), stands(1, 'S1'), stands(2, 'S2'), stands(35, 'S2')),
      because: 'The higher term makes S1 a follower. Its vote for itself bound it only in term 1.',
    },
    {
      id: 'leader-meets-higher-term',
      ...gets('S1', 'RequestVote(2)'),
      ...ofThree(
        stands(1, 'S1'),
        lose('S1/heartbeat.1@S2'),
        stands(45, 'S2'),
        delay('S2/request_vote.1@S3', 6),
      ),
    },
    {
      id: 'request-twice',
      ...gets('S2', 'RequestVote', 2),
      ...ofThree(
        ...down('S3'),
        stands(1, 'S1'),
        ...twice('S1/request_vote.1@S2', 9.835),
        lose('S2/vote.1'),
      ),
      because:
        'This is a duplicate of S1’s request. To repeat a vote for the same candidate is safe.',
    },
    {
      id: 'request-after-the-election',
      given: `${OF_REQUEST} S1’s own request never reached S5.`,
      ...gets('S5', 'RequestVote'),
      ...ofFive(...RIVALS, lose('S1/request_vote.1@S5'), delay('S2/request_vote.1@S5', 28)),
      picture: { show: { ...withBars(), lanes: ['S1', 'S2', 'S5'] } },
      because:
        'S5 learnt of term 1 from a heartbeat, which uses up no vote. The YES does no harm, because a majority has voted for S1.',
    },
  ],
}

const onVote: ActionQuestion = {
  ...ALIKE,
  given: 'A YES or a NO carries the term that its sender had when it answered.',
  choices: [
    { text: 'It becomes the leader', rule: 'count', when: [changes('role', 'leader')] },
    { text: 'It stays a candidate', rule: 'count', when: [not(changes('role'))] },
    { text: 'It becomes a follower', when: [changes('role', 'follower')] },
  ],
  situations: [
    {
      id: 'own-vote-counts',
      ...gets('S1', 'YES'),
      ...ofThree(stands(1, 'S1')),
      because: 'Its own vote counts, so one YES is enough among three servers.',
    },
    {
      id: 'majority-with-two-down',
      ...gets('S1', 'YES', 2),
      ...ofFive(...down('S4', 'S5'), stands(1, 'S1')),
      because: 'Three of the five servers are enough, so S1 needs neither S4 nor S5.',
    },
    {
      id: 'majority-despite-refusals',
      ...gets('S1', 'YES', 2),
      ...ofFive(...RIVALS, delay('S1/request_vote.1@S5', 8), delay('S4/vote.1', 14)),
      picture: { show: { messages: ['YES', 'NO', 'candidate*', 'leader*'] } },
      because: 'A NO of the same term is no veto.',
    },
    {
      id: 'all-running-servers-agree',
      ...gets('S1', 'YES'),
      ...ofFive(...down('S3', 'S4', 'S5'), stands(1, 'S1')),
      because:
        'S1 now has two votes. It needs three, because a majority is counted among all five servers, including those that are down.',
    },
    {
      id: 'vote-of-earlier-term',
      ...gets('S1', 'YES'),
      ...ofThree(
        ...down('S3'),
        stands(1, 'S1'),
        delay('S2/vote.1', 14),
        stands(28, 'S1'),
        delay('S1/request_vote.2@S2', 10),
      ),
      because:
        'This YES was given in term 1, and S1 now stands in term 2. S1 ignores it, because S2 is still free to vote for another in term 2.',
    },
    {
      id: 'vote-twice',
      given: 'The network has duplicated this message, and its first copy has already arrived.',
      ...gets('S1', 'YES', 2),
      ...ofFive(
        stands(1, 'S1'),
        ...['S3', 'S4', 'S5'].map((each) => lose(`S1/request_vote.1@${each}`)),
        ...twice('S2/vote.1', 20.947),
      ),
      because:
        'This is a duplicate of S2’s YES. S1 counts each voter once, so it still has two votes of five.',
    },
    {
      id: 'refusal-of-same-term',
      ...gets('S2', 'NO'),
      ...ofThree(...down('S3'), ...RIVALS, delay('S2/vote.1', 10)),
      because:
        'A NO of its own term changes nothing. S2 stays a candidate until it wins, hears from a leader or sees a higher term.',
    },
    {
      id: 'refusal-of-higher-term',
      ...gets('S1', 'NO'),
      ...ofThree(
        ...down('S3'),
        stands(1, 'S2'),
        stands(16, 'S2'),
        lose('S2/request_vote.1@S1'),
        lose('S2/request_vote.2@S1'),
        stands(32, 'S1'),
      ),
      because:
        'This NO carries S2’s term 2. A higher term in any message, even in an answer, makes S1 a follower in that term.',
    },
  ],
}

const onHeartbeat: ActionQuestion = {
  ...ALIKE,
  given: 'The number in a message is its term.',
  choices: [
    { text: 'It follows {sender}', when: [handling('on_heartbeat'), not(sending('reject'))] },
    { text: 'It rejects the heartbeat', when: [sending('reject')] },
  ],
  situations: [
    {
      id: 'candidate-hears-the-winner',
      ...gets('S2', 'heartbeat'),
      ...ofThree(...RIVALS, delay('S1/heartbeat.1@S3', 6)),
      picture: { show: withBars('candidate*', 'leader*') },
      because:
        'The heartbeat is of S2’s own term, and a term has at most one leader. So S2 has lost, and becomes a follower.',
    },
    {
      id: 'voted-for-the-loser',
      ...gets('S5', 'heartbeat'),
      ...ofFive(...RIVALS, lose('S1/request_vote.1@S5'), delay('S1/heartbeat.1@S2', 6)),
      picture: { show: { lanes: ['S1', 'S2', 'S5'] } },
      because:
        'S5 voted for S2, but a server follows the leader of its term whichever way it has voted.',
    },
    {
      id: 'candidate-hears-older-leader',
      ...gets('S3', 'heartbeat'),
      ...ofThree(
        stands(1, 'S1'),
        delay('S1/heartbeat.1@S3', 20),
        stands(40, 'S3'),
        delay('S3/request_vote.1', 12),
      ),
      picture: { show: withBars('candidate*', 'leader*') },
      because:
        'S3 has won nothing, but it is already in term 2. Its answer carries that term, which ends S1’s leadership.',
    },
    {
      id: 'old-leader-hears-new',
      rule: 'adopt',
      ...gets('S1', 'heartbeat'),
      ...ofThree(...REPLACED, fault(58, 'heal', 'cable')),
      picture: { from: { ms: 39 } },
      because: 'S1 had missed the election of term 2.',
    },
    {
      id: 'follower-hears-old-leader',
      ...gets('S3', 'heartbeat(1)', 2),
      ...ofThree(...REPLACED, fault(85, 'heal', 'cable'), delay('S1/heartbeat.2@S2', 6)),
      picture: { from: { ms: 39 } },
      because:
        'S1 still believes that it leads, but S3 is in term 2. The answer carries that term, so S1 will step down.',
    },
  ],
}

export const practice: Practice = [onRequest, onVote, onHeartbeat]
