import { answer, outcome, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { runs } from './runs.ts'

const TERMS = { figures: ['terms'], show: { cards: false } }
const ENTRIES = { figures: ['entries'], show: { cards: false } }
const ALL_ANSWERED = metricIs('answered', '=', 6)
const LAST_REPLY = { kind: 'handlerRan', where: { handler: 'on_reply' }, nth: -1 }

export const lesson: Lesson = {
  runs,
  story: [
    step('replicate', 'The leader replicates each request', {
      run: 'slow',
      from: { ms: 50 },
      at: { ms: 61.5 },
      figures: ['sequence'],
      show: {
        cards: false,
        lanes: ['C1', 'S*'],
        messages: ['write*', 'AppendEntries*', 'OK', 'Reply*', 'leader*'],
      },
      highlight: ['Reply*'],
      text: 'C1 sends a write to every server. Only the leader, S1, appends it to its **log**, and sends the new entry to the followers in **AppendEntries** messages.\n\nWith S2’s answer, two of the three servers store the entry. S1 replies without waiting for the slow S3.',
    }),
    step.withoutButtons('commit', 'A majority commits the new entry', {
      run: 'slow',
      from: { ms: 50 },
      at: { kind: 'messageSent', entity: 'S1/reply.1' },
      figures: ['entries'],
      show: { cards: false },
      text: 'These are the logs when S1 replies. An entry of the leader’s current term is **committed** once a majority stores it, and only then is it applied. The next AppendEntries tells the followers.\n\nReads use the log too, so they are **linearizable**: each sees the latest completed write.',
      highlight: ['committed: term 1: x=1'],
    }),
    step.withoutButtons('diverge', 'The logs diverge', {
      run: 'partition',
      from: { ms: 68 },
      at: { ms: 138.9 },
      ...TERMS,
      text: 'From here on, an entry shows only its term. S1 is cut off with a client. It appends three more entries, but cannot commit them without a majority.\n\nMeanwhile S2 has won term 2, and has committed other entries at indexes 2 and 3.',
      highlight: ['S1 leader'],
    }),
    step('restriction', 'Who may lead next?', {
      from: { ms: 139 },
      at: { ms: 168.9 },
      ...TERMS,
      text: 'S2 crashes and S1 is reconnected. S1 times out first, and asks S3 for its vote.',
      highlight: ['S1 candidate'],
      suggestions: [],
      ask: 'restriction',
    }),
    step('check', 'The consistency check finds the mismatch', {
      run: 'partition',
      from: { ms: 179.1 },
      at: { ms: 184.3 },
      figures: ['repair'],
      show: { cards: false },
      text: 'Each AppendEntries names the index and term of the entry before the new ones, shown with a question mark. A follower rejects it (“no”) unless its own log matches there.\n\nS1 does not have term 2 at index 3, nor at index 2. After each rejection, the leader steps back by one entry.',
      highlight: ['term 2? no'],
      suggestions: [{ label: 'Drop the election restriction', set: { bug: 'no-restriction' } }],
    }),
    step('repair', 'The follower takes the leader’s entries', {
      run: 'partition',
      at: { ms: 186 },
      figures: ['repair'],
      show: { cards: false },
      highlight: ['term 1? yes', 'S1: term 2'],
      text: 'The logs match at index 1 (“yes”). So S1 has deleted its three conflicting entries, none of which was committed, and has stored entry 2. This model sends one entry per message, so entry 3 comes next.\n\nIf two logs have the same term at an index, they are identical up to that index.',
      suggestions: [],
      invariants: ['log_matching'],
    }),
    step.withoutButtons('figure-8', 'Two leaders crash with unfinished entries', {
      run: 'protected',
      at: { ms: 84 },
      ...TERMS,
      highlight: ['term 2'],
      compare: { run: 'protected', at: { ms: 105.55 }, highlight: ['term 3'], place: 'right' },
      text: 'In a new run with five servers, S1 leads term 2 (left). Its entry reaches only S2 before it crashes.\n\nThen (right) S5 wins term 3 with the votes of S3 and S4. It appends a different entry at index 2, and will crash too.',
    }),
    step('majority', 'Is a majority enough?', {
      at: { ms: 135.98 },
      ...TERMS,
      text: 'Suppose that a leader may commit any entry that a majority stores. S1 returns and wins term 4. It copies its entry of term 2 to S3, and commits it.',
      highlight: ['term 2'],
      suggestions: [],
      ask: 'majority',
    }),
    step('commit-rule', 'Count only entries of the current term', {
      run: 'protected',
      at: { ms: 135.98 },
      ...TERMS,
      highlight: ['term 2'],
      compare: { run: 'protected', at: { ms: 139.2 }, highlight: ['term 4'], place: 'right' },
      text: 'So a Raft leader counts replicas only for entries of its own term. At first (left), index 2 is on a majority, but is not committed.\n\nThen (right) an entry of term 4 reaches a majority, which would refuse to vote for S5. It commits, with all entries before it.',
      suggestions: [],
      invariants: ['leader_completeness'],
    }),
  ],
  predictions: [
    {
      id: 'restriction',
      question: 'No committed entry may be lost. Which server becomes the leader?',
      run: 'partition',
      metric: 'finalLeader',
      choices: [
        answer('S1, which has the longer log', '=', 'S1'),
        answer('S3, which has the shorter log', '=', 'S3'),
        answer('Neither of them, until S2 returns', '=', 'nobody'),
      ],
      reveal: { to: { ms: 179.1 }, figures: ['ballots'], highlight: ['last term*'] },
      because:
        'By the **election restriction**, a server refuses a candidate whose log is less up to date than its own. The last entry’s term decides, and length only breaks a tie. Term 2 beats term 1, so S3 refuses S1 in term 3, and wins term 4.',
    },
    {
      id: 'majority',
      question:
        'S1 crashes, and S5 returns and times out first. What does index 2 hold in the end?',
      run: 'overwritten',
      metric: 'secondTerm',
      choices: [
        answer('The entry of term 2, from S1', '=', 2),
        answer('A new entry of a later term', '>', 3),
        answer('The entry of term 3, from S5', '=', 3),
      ],
      reveal: {
        to: { kind: 'violation', entity: 'state_machine_safety' },
        highlight: ['term 2 lost'],
      },
      because:
        'S5 wins term 5, because its log ends in term 3, which is later than term 2. S1 has since restarted, and S5 has overwritten index 2 everywhere. A committed entry is lost, so this commit rule is unsafe.',
    },
  ],
  invariants: ['state_machine_safety', 'leader_completeness', 'linearizability', 'progress'],
  suggestions: [
    { label: 'Crash S1 before it replies', action: 'crash', target: 'S1', at: { ms: 55 } },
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
      metWhen: [metricIs('repeatedWrites', '>', 0)],
    },
  ],
  takeaway: {
    title: 'Every leader holds all committed entries',
    picture: { run: 'protected', at: { ms: 139.2 }, ...TERMS },
    text: 'A leader commits an entry **of its own term** once a majority stores it, and earlier entries commit with it. The election restriction then keeps them in every later leader’s log, and the consistency check copies that log to the followers.',
    today: 'etcd, Consul, CockroachDB and TiKV replicate their data in this way.',
    omits:
      'A message carries at most one entry, and disk writes take no time. A new leader appends no empty entry, and reads use the log in place of a round of heartbeats or a lease. A repeated read gets the current value, not the saved response. Unlike the paper’s servers, a candidate never repeats an unanswered RequestVote within its term. Snapshots and changes of membership are left out.',
    sources:
      'The rules follow Figure 2 and sections 5.3, 5.4 and 8 of Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014), and the run with five servers is its Figure 8. Timeouts are shortened to between 20 and 40 ms, and a client retransmits to all servers.',
    next: 'price-of-consistency',
  },
}
