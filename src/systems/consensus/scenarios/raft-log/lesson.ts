import { answer, outcome, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { runs } from './runs.ts'

const onStage = (...messages: string[]) => ({ figures: ['topology'], show: { messages } })
const TERMS = { figures: ['terms'], show: { cards: false } }
const REPAIR = { figures: ['repair'], show: { cards: false } }
const elected = (server: string) => ({
  kind: 'change:text',
  entity: `${server}/role`,
  where: { after: 'leader' },
})
const OVERWRITTEN = { kind: 'violation', entity: 'state_machine_safety' }
const ENTRIES = { figures: ['entries'], show: { cards: false } }
const ALL_ANSWERED = metricIs('answered', '=', 6)
const LAST_REPLY = { kind: 'handlerRan', where: { handler: 'on_reply' }, nth: -1 }

export const lesson: Lesson = {
  runs,
  story: [
    step.withoutButtons('replicate', 'The leader replicates each request', {
      run: 'slow',
      from: { ms: 51.5 },
      at: { ms: 54.8 },
      ...onStage('write*', 'AppendEntries*'),
      highlight: ['AppendEntries*'],
      text: 'Every server keeps a **log** of requests, indexed from 1. The client C1 asks to write x=1. Only the leader creates an entry, which has an index, a command and the leader’s term. It sends the entry to the followers in AppendEntries. The copy for S3 is slow.',
      ties: [
        { sentence: 'Only the', at: handled('S1', 'request') },
        { sentence: 'It sends', at: { ms: 54.75 } },
      ],
      keywords: { AppendEntries: 'AppendEntries*', 'an entry': 'term 1' },
    }),
    step('commit', 'A majority commits the new entry', {
      run: 'slow',
      from: { ms: 54.8 },
      at: { ms: 58.4 },
      ...onStage('write*', 'AppendEntries*', 'OK', 'Reply*'),
      highlight: ['OK', 'Reply*'],
      text: 'S2 has stored the entry, and answers OK. Two servers of three are a majority, so the entry is **committed**, and turns solid. S1 applies it, and replies without waiting for S3. Its next message will tell the followers of the commit.',
      note: 'Any two majorities share a server. A later leader needs the votes of a majority, so at least one of its voters has stored this entry. Waiting for all the servers is therefore unnecessary, and would let one crash stop the service.\n\nA server applies only committed entries, because one that is not committed may still be replaced. Reads use the log too, so they are **linearizable**: each sees the latest completed write.',
      ties: [
        {
          sentence: 'Two servers',
          at: { kind: 'messageSent', entity: 'S1/reply.1' },
          highlight: ['S1: commitment'],
        },
      ],
      keywords: { OK: 'OK', replies: 'Reply*' },
    }),
    step.withoutButtons('diverge', 'The logs diverge', {
      run: 'partition',
      from: { ms: 68 },
      at: { ms: 138.9 },
      ...onStage('S1: AppendEntries*', 'RequestVote*'),
      highlight: ['AppendEntries*'],
      text: 'Now S1 and C1 are cut off from the others. S1 goes on appending an entry of term 1 for each retry by C1, but commits none without a majority. S2 wins term 2 with the vote of S3. It commits other entries at indexes 2 and 3.',
      ties: [
        { sentence: 'S1 goes', at: handled('S1', 'request', 2) },
        { sentence: 'S2 wins', at: elected('S2') },
        { sentence: 'It commits', at: { kind: 'messageSent', entity: 'S2/reply.2' } },
      ],
      keywords: { 'cut off': 'partition', 'term 1': 'S3: term 1', 'term 2': 'S3: term 2' },
    }),
    step('restriction', 'Who may lead next?', {
      from: { ms: 166 },
      at: { ms: 169.4 },
      // The stage would show which entries are committed, which gives the answer away.
      figures: ['ballots'],
      show: { cards: false },
      text: 'S2 has crashed. S1 has been reconnected, learned of term 2, and stepped down. It times out first, and asks S3 for its vote. A server refuses a candidate whose log is less **up to date** than its own. Such a log ends in an earlier term, or ends in the same term and is shorter.',
      note: 'A voter compares the terms of the two logs’ last entries, and their lengths only if those terms are equal. It refuses a candidate whose log is behind its own. A long log proves little, since a leader that is cut off can append any number of entries that never commit. Because of this restriction, a new leader need not fetch missing entries from its followers.',
      suggestions: [],
      ask: 'restriction',
    }),
    step('check', 'The consistency check finds the mismatch', {
      run: 'partition',
      from: { ms: 179.1 },
      at: { ms: 184.3 },
      ...REPAIR,
      highlight: ['term 2? no'],
      text: 'Here the two logs are lined up, with the leader’s messages between them. Each names an entry that S1 must already have, and may carry the next one. The first, a heartbeat, asks whether index\u00a03 has term\u00a02. S1 says no. The leader steps back to index\u00a02, which differs too. So it tries index\u00a01.',
      note: 'Why is it enough to compare one entry? A term has at most one leader, which creates at most one entry at each index. So the same index and term mean the same entry. A follower accepted that entry only after the one before it had matched, and so on back to the start. The logs are therefore equal up to that index. This is the **Log Matching** property.',
      ties: [
        { sentence: 'S1 says', at: { ms: 180.3 } },
        { sentence: 'The leader', at: { ms: 183 } },
      ],
      keywords: { 'says no': 'term 2? no' },
      suggestions: [{ label: 'Drop the election restriction', set: { bug: 'no-restriction' } }],
    }),
    step('repair', 'The follower takes the leader’s entries', {
      run: 'partition',
      from: { ms: 184.3 },
      at: { ms: 188.8 },
      ...REPAIR,
      text: 'The logs match at index 1. So S1 deletes its three conflicting entries, none of which was committed, and stores entry 2. Entry 3 follows, and the two logs are equal.\n\nFor each follower, the leader remembers which entry to send next. This **nextIndex** falls with each refusal, and rises as entries are stored.',
      ties: [
        { sentence: 'So S1', at: { ms: 185.4 } },
        { sentence: 'Entry 3', at: { ms: 187.9 }, highlight: ['S1: term 2'] },
      ],
      keywords: { match: 'term 1? yes' },
      suggestions: [],
      invariants: ['log_matching'],
    }),
    step.withoutButtons('figure-8', 'Two leaders crash with unfinished entries', {
      run: 'protected',
      from: { ms: 81 },
      at: { ms: 105.55 },
      ...TERMS,
      text: 'We start again with five servers, and S1 leads term 2. Its new entry reaches only S2, and S1 crashes. S5 wins term 3 with the votes of S3 and S4. It appends a different entry at index 2, but will crash before anyone receives it.',
      ties: [
        { sentence: 'Its new', at: { kind: 'crash', entity: 'S1' } },
        { sentence: 'S5 wins', at: elected('S5') },
        { sentence: 'It appends', at: { ms: 105.5 } },
      ],
      keywords: { 'term 2': 'term 2', 'term 3': 'term 3' },
    }),
    step('majority', 'An old entry reaches a majority', {
      from: { ms: 129 },
      at: { ms: 136 },
      ...TERMS,
      highlight: ['term 2'],
      text: 'S1 returns, wins term\u00a04, and copies its entry of term\u00a02 to S3. It also appends a new entry, of term\u00a04. Suppose that S1 commits the old entry, because a majority now stores it.',
      suggestions: [],
      ask: 'majority',
    }),
    step('commit-rule', 'Count only entries of the current term', {
      run: 'protected',
      from: { ms: 135.5 },
      at: { ms: 139.3 },
      ...TERMS,
      assumes: [isNot('bug', 'old-terms')],
      text: 'So a Raft leader counts copies only for entries of its own term. Three copies therefore do not commit the entry of term\u00a02, and S5 could still overwrite it. We return to term\u00a04, and this time S1 stays up. It copies its entry of term\u00a04 to a majority, which would now refuse to vote for S5. That entry commits, with all those before it.',
      note: 'Voters judge a log by its last term. Copying an old entry does not raise that term, so S2 and S3 would still vote for S5, whose log ends in term 3. Once a majority stores an entry of term 4, every election includes a voter that is ahead of S5.\n\nIn the paper, a new leader appends an empty entry at once, so that old entries need not wait for a client’s request.',
      ties: [
        { sentence: 'It copies', at: { ms: 137.7 } },
        { sentence: 'That entry', at: { ms: 139.2 }, highlight: ['term 4'] },
      ],
      keywords: { 'term\u00a02': 'S2: term 2', 'term\u00a04': 'S2: term 4' },
      suggestions: [],
      invariants: ['leader_completeness'],
    }),
    step.withoutButtons('rules', 'The rules of the log', {
      run: 'rules',
      from: { ms: 51.5 },
      at: { ms: 58.4 },
      figures: ['terms', 'protocol-rules'],
      show: { cards: false, rules: 'normal' },
      text: 'Every log begins with the same empty entry at index 0. Leaders are elected as in the previous lesson, and every AppendEntries counts as a heartbeat.',
      try: '\n\nA server’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules after a failure', {
      run: 'rules-after-failure',
      from: { ms: 166 },
      at: { ms: 177.4 },
      figures: ['ballots', 'protocol-rules'],
      show: { cards: false, rules: 'failure' },
      text: 'No committed entry is lost, and no two servers apply different entries at one index, as long as disks survive crashes. Messages may be lost, repeated or late.\n\nNew entries commit only while a leader can reach a majority.',
    }),
  ],
  predictions: [
    {
      id: 'restriction',
      question: 'Which server becomes the leader?',
      run: 'partition',
      metric: 'finalLeader',
      choices: [
        answer(
          'S1, which has the longer log',
          '=',
          'S1',
          'A longer log need not be more up to date: S1 lacks the committed entries of term 2, and would overwrite them.',
        ),
        answer('S3, which has the shorter log', '=', 'S3'),
        answer(
          'Neither of them, until S2 returns',
          '=',
          'nobody',
          'Two servers of three are a majority, and S3 holds every committed entry, so S2 is not needed.',
        ),
      ],
      reveal: {
        from: { ms: 169.4 },
        to: { ms: 179.1 },
        ties: [
          { sentence: 'S3 refuses', at: { ms: 171 } },
          { sentence: 'S3 then', at: elected('S3') },
        ],
        keywords: { 'term 1': 'S1: term 1', 'term 2': 'S3*: term 2' },
      },
      because:
        'S3 refuses, because its log ends in term 2, and S1’s only in term 1. This **election restriction** keeps S1 from overwriting the committed entries of term 2. S3 then wins the next election.',
    },
    {
      id: 'majority',
      question:
        'S1 crashes. S5 returns, and is the first candidate of term\u00a05. What does index\u00a02 hold in the end?',
      run: 'overwritten',
      metric: 'secondTerm',
      choices: [
        answer(
          'The entry of term 2, from S1',
          '=',
          2,
          'Voters compare last terms, not numbers of copies, and S5’s term 3 beats the term 2 of S2 and S3.',
        ),
        answer(
          'A new entry of a later term',
          '>',
          3,
          'A leader never overwrites its own log, so S5 keeps its entry at index 2 and appends new ones after it.',
        ),
        answer('The entry of term 3, from S5', '=', 3),
      ],
      reveal: {
        from: { ms: 136.2 },
        to: OVERWRITTEN,
        highlight: ['term 2 lost'],
        ties: [
          { sentence: 'S5 wins', at: { ms: 162.9 } },
          { sentence: 'It overwrites', at: OVERWRITTEN },
        ],
        keywords: { 'term\u00a03': 'term 3', lost: 'term 2 lost' },
        invariants: ['leader_completeness'],
      },
      because:
        'S5 wins, because its log ends in term\u00a03, and those of S2, S3 and S4 end in earlier terms. It overwrites index\u00a02 everywhere, even at the restarted S1. A committed entry is lost, so it is unsafe to commit an old entry just because a majority stores it.',
    },
  ],
  invariants: ['state_machine_safety', 'leader_completeness', 'linearizability', 'progress'],
  suggestions: [
    {
      label: 'Crash S1 before it replies',
      notBefore: 'restriction',
      action: 'crash',
      target: 'S1',
      at: { ms: 55 },
    },
    { label: 'Crash the follower S3', action: 'crash', target: 'S3' },
  ],
  outcomes: [
    outcome('A leader lacks a committed entry', {
      witness: { kind: 'violation', entity: 'leader_completeness' },
      ...ENTRIES,
      text: 'A client may have been told that this entry is committed. The new leader does not have it, and later in the run it can overwrite the copies that remain.',
    }),
    outcome('A write is committed twice', {
      when: [metricIs('repeatedWrites', '>', 0), is('servers', '3')],
      witness: { kind: 'figureDrawn', where: { figure: 'entries', data: '*again*' } },
      ...ENTRIES,
      figures: ['sequence', 'entries'],
      highlight: ['*again'],
      text: 'The client gets no reply and retransmits, so its write is appended again. The state machine can recognize the repetition by the client’s serial number, and skip it.',
    }),
    outcome('A majority keeps committing', {
      when: [ALL_ANSWERED, { occurs: { kind: 'crash', entity: 'S*' } }],
      witness: LAST_REPLY,
      ...ENTRIES,
      text: 'An entry needs only a majority of the {switch:servers} servers. All 6 requests are answered, the last at {metric:lastAnswer}, and {metric:finalLeader} leads at the end.',
    }),
  ],
  challenges: [
    {
      id: 'commit-twice',
      goal: 'With one crash, get the same write committed at two indexes of the log.',
      hint: 'A client retransmits if it gets no reply, even if the followers already store its entry.',
      budget: { faults: 1, actions: ['crash'] },
      metWhen: [
        {
          ...metricIs('repeatedWrites', '>', 0),
          says: 'The same write is committed at two indexes.',
        },
      ],
      outcome: 'A write is committed twice',
      explanation:
        'The client got no reply in time, and sent its write again. A leader appended that copy although the first was already in its log, so the write is **committed twice**. It still takes effect only once, because the servers recognise the client’s serial number when they apply it.',
    },
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'Later leaders hold every committed entry',
    picture: { run: 'protected', at: { ms: 139.2 }, ...TERMS },
    text: 'A leader commits an entry **of its own term** once a majority stores it, and earlier entries commit with it. The election restriction then keeps them in every later leader’s log, and the followers copy that log.',
    today:
      'The etcd database, which holds the state of Kubernetes, replicates every update in this way.',
    omits:
      'A message carries at most one entry, and disk writes take no time. A new leader appends no empty entry, and reads use the log in place of a round of heartbeats or a lease. A repeated read gets the current value, not the saved response. Unlike the paper’s servers, a candidate never repeats an unanswered RequestVote within its term. Snapshots and changes of membership are left out.',
    sources:
      'The rules follow Figure 2 and sections 5.3, 5.4 and 8 of Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014), and the run with five servers is its Figure 8. Timeouts are shortened to between 20 and 40 ms, and a client retransmits to all servers.',
  },
}
