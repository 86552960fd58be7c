import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { fault, is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const FIGURES_ONLY = { cards: false }
const FIRST_TIMEOUT = { kind: 'handlerRan', where: { handler: 'on_timeout' } }
const SPLIT = { seed: 602, interventions: [fault(1, 'crash', 'S5')] }
const ELECTIONS = { from: { ms: 0 }, at: { ms: 449 }, figures: ['gantt'], show: FIGURES_ONLY }
const LAST_ELECTED = { kind: 'change:text', entity: '*/role', where: { after: 'leader' }, nth: -1 }
const termBegins = (term: string) => ({
  kind: 'change:text',
  entity: '*/current_term',
  where: { after: term },
})

export const lesson: Lesson = {
  runs: [
    run('clean', 'No faults', { seed: 92 }),
    run('partition', 'The leader is cut off', {
      seed: 92,
      interventions: [fault(300, 'isolate', 'S2'), fault(510, 'heal', 'cable')],
    }),
    run('split', 'Two candidates at once', { ...SPLIT }),
    run('fixed', 'Equal timeouts', { ...SPLIT, overrides: { randomTimeouts: 'off' } }),
    run('forgotten', 'S3 restarts and forgets its vote', {
      seed: 2317,
      overrides: { saved: 'term' },
      interventions: [fault(177, 'reboot', 'S3')],
    }),
    run('remembered', 'S3 restarts with its vote saved', {
      seed: 2317,
      interventions: [fault(177, 'reboot', 'S3')],
    }),
  ],
  story: [
    step('timers', 'Five followers wait for a leader', {
      run: 'clean',
      from: { ms: 0 },
      at: { ms: 150 },
      figures: ['timers'],
      show: FIGURES_ONLY,
      text: 'Raft needs one leader, but every server starts as a **follower**. Each waits for a random **election timeout** of 150 to 300 ms.\n\nNo leader is sending anything, so the timers run down. After 150 ms, that of S2 is about to expire.',
      highlight: ['S2 follower'],
      suggestions: [{ label: 'Make the timeouts equal', set: { randomTimeouts: 'off' } }],
    }),
    step('candidate', 'The first to time out asks for votes', {
      run: 'clean',
      from: FIRST_TIMEOUT,
      at: { ms: 178 },
      figures: ['counting'],
      show: FIGURES_ONLY,
      text: 'S2 times out and becomes a **candidate**. It starts a new numbered **term** and votes for itself.\n\nIt sends RequestVote to the four followers, which are still in term 0.',
      highlight: ['S2 candidate'],
      suggestions: [{ label: 'Crash the candidate', action: 'crash', target: 'S2' }],
    }),
    step('election', 'A majority elects the candidate', {
      run: 'clean',
      from: { ms: 178 },
      at: { ms: 204 },
      figures: ['counting'],
      show: FIGURES_ONLY,
      text: 'A server votes once per term, for the first candidate that asks. (The next lesson adds a condition on the candidate’s log.)\n\nAll four followers vote for S2. It becomes the leader at the third vote of five, without waiting for the rest.',
      highlight: ['S2 leader'],
      invariants: ['election_safety'],
    }),
    step('heartbeats', 'Heartbeats reset the timers', {
      run: 'clean',
      from: { ms: 260 },
      at: { ms: 356 },
      figures: ['sequence', 'timers'],
      show: { ...FIGURES_ONLY, messages: ['heartbeat*', 'leader*'] },
      text: 'The leader sends a heartbeat every 75 ms. Each one resets a follower’s election timer, so no timer expires while the leader can be heard.\n\nEvery message carries its sender’s term. A server that sees a higher term adopts it, and becomes a follower.',
    }),
    step('partition', 'Two servers believe that they lead', {
      from: { ms: 430 },
      at: { ms: 509 },
      figures: ['votes'],
      show: FIGURES_ONLY,
      text: 'S2 is cut off, and is still the leader of term 1. S4 has timed out and won term 2.',
      highlight: ['S2 leader', 'S4 leader'],
      suggestions: [],
      ask: 'partition',
    }),
    step('split', 'Two candidates at once', {
      at: { ms: 183 },
      figures: ['rivals'],
      show: FIGURES_ONLY,
      text: 'In a new run, S5 has crashed. S2 and S3 time out almost together, and both ask for votes.',
      highlight: ['S2 candidate', 'S3 candidate'],
      suggestions: [],
      ask: 'split',
    }),
    step('equal', 'Equal timeouts repeat the tie', {
      run: 'fixed',
      ...ELECTIONS,
      text: 'Suppose that every timeout in this cluster were exactly 150 ms. The four running servers would become candidates together, and each would vote for itself.\n\nNobody has a majority, so they all time out together again, term after term.',
      suggestions: [{ label: 'Make the timeouts random', set: { randomTimeouts: 'on' } }],
      invariants: ['one_leader'],
    }),
    step('random', 'Random timeouts break the tie', {
      run: 'split',
      ...ELECTIONS,
      text: 'This is the split vote between S2 and S3 again. Each server has drawn a new random timeout, and that of S2 expires first.\n\nIts requests reach the others before their timers expire. So S2 is the only candidate in term 2, and soon becomes the leader.',
      highlight: ['S2: leader*'],
      suggestions: [{ label: 'Make the timeouts equal', set: { randomTimeouts: 'off' } }],
      invariants: ['one_leader'],
    }),
    step.withoutButtons('durable', 'A vote must survive a restart', {
      run: 'forgotten',
      from: { ms: 165 },
      at: { ms: 192 },
      figures: ['revote'],
      show: FIGURES_ONLY,
      highlight: ['S3 restarted'],
      compare: {
        run: 'remembered',
        from: { ms: 165 },
        at: { ms: 192 },
        highlight: ['S3 restarted'],
        place: 'right',
      },
      text: 'S3 votes for S2 and restarts. On the left, it forgets that vote and gives S4 a second vote, so term 1 has two leaders.\n\nOn the right, S3 has saved its vote and refuses S4, which stays a candidate. So each server saves its term and its vote before it replies.',
    }),
  ],
  predictions: [
    {
      id: 'partition',
      question: 'S2 is about to be reconnected. Which server leads afterwards?',
      run: 'partition',
      metric: 'finalLeaders',
      choices: [
        answer('S2, because it was elected first', '=', 'the leader of term 1'),
        answer('S4, because its term is higher', '=', 'the leader of term 2'),
        answer(
          'Both, because each won a majority',
          '=',
          'the leader of term 1 and the leader of term 2',
        ),
      ],
      reveal: {
        from: { ms: 490 },
        to: { ms: 555 },
        figures: ['sequence'],
        show: {
          cards: false,
          machines: ['S2', 'S4'],
          messages: ['heartbeat*', 'leader*', 'follower*'],
        },
        highlight: ['heartbeat(2)', 'follower*'],
        invariants: ['election_safety'],
      },
      because:
        'S2 receives a heartbeat from term 2, and becomes a follower: a server adopts a higher term, and rejects a lower one. Two leaders can exist for a while, but only in different terms.',
    },
    {
      id: 'split',
      question: 'S1 hears S2 first, and S4 hears S3 first. Who wins term 1?',
      run: 'split',
      metric: 'firstTermLeaders',
      choices: [
        answer('Neither of the two candidates', '=', 0),
        answer('The candidate that asked first', '=', 1),
        answer('Both of the two candidates', '=', 2),
      ],
      reveal: { to: { ms: 300 } },
      because:
        'Each has two votes, but a majority of five is three, even when a server is down. This is a **split vote**. Term 1 has no leader, so a candidate must time out and try again.',
    },
  ],
  invariants: ['election_safety', 'one_leader'],
  suggestions: [
    { label: 'Crash the leader', action: 'crash', target: 'S2' },
    { label: 'Cut off the follower S5', action: 'isolate', target: 'S5' },
  ],
  outcomes: [
    outcome('Every vote is split', {
      when: [is('randomTimeouts', 'off'), metricIs('leadersElected', '=', 0)],
      witness: termBegins('4'),
      figures: ['gantt'],
      show: FIGURES_ONLY,
      text: 'The servers time out together and vote for themselves, term after term. They reach term {metric:highestTerm} without a leader.',
    }),
    outcome('A server that is cut off starts elections in vain', {
      when: [
        metricIs('leadersElected', '=', 1),
        metricIs('highestTerm', '>', 8),
        { occurs: { kind: 'isolated' } },
        { never: { kind: 'isolationEnded' } },
      ],
      witness: termBegins('4'),
      figures: ['gantt'],
      show: FIGURES_ONLY,
      text: 'It hears no heartbeat and gets no majority, so its term climbs to {metric:highestTerm}. Only one leader is ever elected.',
    }),
    outcome('Term 1 ends without a leader, and a later election succeeds', {
      when: [metricIs('firstTermLeaders', '=', 0), metricIs('leadersElected', '=', 1)],
      witness: { kind: 'messageSent', entity: '*/heartbeat.3' },
      figures: ['gantt'],
      show: FIGURES_ONLY,
      text: 'No candidate of term 1 collects a majority. A server times out, begins a new term, and wins it.',
    }),
    outcome('A new leader takes over', {
      when: [metricIs('leadersElected', '>', 1)],
      witness: LAST_ELECTED,
      figures: ['sequence'],
      text: 'A server hears from no leader in time, and wins a later term. It needs only a majority of the {switch:servers} servers.',
      lesson: 'raft-log',
    }),
  ],
  takeaway: {
    title: 'At most one leader per term',
    picture: { run: 'clean', at: { ms: 281 }, figures: ['roles'], show: FIGURES_ONLY },
    text: 'One saved vote per term and a majority ensure that a term has **at most one leader**, whatever the timing. Random timeouts make it likely that some term soon has one.',
    today: 'Raft elects the leaders of etcd, Consul, CockroachDB and Kafka’s controllers.',
    omits:
      'There is no log, so every candidate is eligible, and a heartbeat is answered only to reject it. Disk writes take no time. Unlike the paper’s servers, a candidate never repeats an unanswered RequestVote within its term. Pre-votes and changes of membership are left out.',
    sources:
      'The rules follow Figure 2 and section 5.2 of Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014), which recommends timeouts of 150 to 300 ms. The latency of 8 to 12 ms is our choice.',
    next: 'raft-log',
  },
}
