import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { LAST_ELECTED, PARTITION, SPLIT, VOTER_RESTARTS } from './shared.ts'

const FIGURES_ONLY = { cards: false }
const VOTING = { messages: ['RequestVote*', 'YES', 'NO'] }
const TERMS = { messages: ['candidate*', 'leader*'], axis: 'time' } as const
const LEADING = { messages: ['heartbeat*', 'leader*'] }
const termBegins = (term: string) => ({
  kind: 'change:text',
  entity: '*/current_term',
  where: { after: term },
})

export const lesson: Lesson = {
  runs: [
    run('clean', 'No faults', { seed: 92 }),
    run('partition', 'The leader is cut off', PARTITION),
    run('split', 'Two candidates at once', { ...SPLIT }),
    run('fixed', 'Equal timeouts', { ...SPLIT, overrides: { randomTimeouts: 'off' } }),
    run('forgotten', 'S3 forgets its vote', { ...VOTER_RESTARTS, overrides: { saved: 'term' } }),
    run('remembered', 'S3 has saved its vote', VOTER_RESTARTS),
    run('rules', 'One election, rule by rule', { seed: 92 }),
  ],
  story: [
    step('timers', 'Five followers wait for a leader', {
      run: 'clean',
      from: { ms: 0 },
      at: { ms: 160 },
      show: { axis: 'time' },
      onPhone: 'machines',
      text: '**Raft** keeps the same data on several servers, so that a service survives crashes. It needs one leader to order the updates, but every server starts as a **follower**.\n\nEach ring is a timer, set to a random **election timeout** of 150 to 300 ms. No leader speaks, so the timers run down. S2’s timer will run out first.',
      ties: [{ sentence: 'S2’s timer', at: { ms: 150 }, highlight: ['S2'] }],
      keywords: { timer: 'timeout' },
      suggestions: [
        { label: 'Make the timeouts equal', notBefore: 'split', set: { randomTimeouts: 'off' } },
      ],
    }),
    step('candidate', 'The first to time out asks for votes', {
      run: 'clean',
      from: { ms: 160 },
      at: { ms: 180 },
      show: VOTING,
      onPhone: 'machines',
      text: 'A server whose timer runs out starts an election, and raises its **term** number. S2 becomes a **candidate** in term 1, and votes for itself.\n\nS2 sends RequestVote to the others.',
      ties: [{ sentence: 'S2 becomes', at: handled('S2', 'timeout') }],
      keywords: { timer: 'timeout', candidate: 'S2: standing', RequestVote: 'RequestVote*' },
      suggestions: [
        { label: 'Crash the candidate', notBefore: 'split', action: 'crash', target: 'S2' },
      ],
    }),
    step('election', 'A majority elects the candidate', {
      run: 'clean',
      historyFrom: { ms: 160 },
      from: { ms: 180 },
      at: handled('S2', 'vote', 2),
      show: VOTING,
      onPhone: 'machines',
      text: 'Each server has one vote in a term. It says YES to the first candidate that asks, and resets its timer. With three votes of five, a **majority**, S2 becomes the leader. It does not wait for the last two.',
      note: 'Two groups of three among five servers must share a server. If two candidates both won the same term, that server would have voted twice, which the rule forbids. The same holds for any two majorities of one cluster. A candidate need not hear from everyone, so a slow or crashed server does not hold up the election.\n\nThe next lesson gives each server a log of requests, and lets a voter refuse a candidate whose log is behind its own.',
      highlight: ['YES'],
      ties: [
        { sentence: 'It says', at: handled('S*', 'request_vote') },
        { sentence: 'With three', at: handled('S2', 'vote', 2), highlight: ['S2: votes'] },
      ],
      keywords: { YES: 'YES' },
      invariants: ['election_safety'],
    }),
    step('heartbeats', 'Heartbeats reset the timers', {
      run: 'clean',
      from: { ms: 240 },
      at: { ms: 356 },
      highlight: ['heartbeat*'],
      show: { ...LEADING, axis: 'time' },
      onPhone: 'machines',
      text: 'The leader sends a heartbeat with its term every 75 ms. Each one refills a follower’s timer. So no timer runs out while the leader can be heard.',
      ties: [{ sentence: 'Each one', at: handled('S1', 'heartbeat', 2) }],
      keywords: { heartbeat: 'heartbeat*', timer: 'timeout' },
    }),
    step('partition', 'Two servers believe that they lead', {
      from: { ms: 431 },
      at: { ms: 490 },
      show: LEADING,
      highlight: ['heartbeat(2)'],
      onPhone: 'machines',
      text: 'While S2, the leader of term 1, is cut off, S4 times out and wins term 2.',
      note: 'Terms are a logical clock that lets a server recognize outdated information. S2 cannot know that it has been replaced while it is cut off. But a majority has moved on to term 2, and rejects messages of term 1. Once there is a log, this keeps the old leader from committing anything new.',
      keywords: { 'cut off': 'partition' },
      suggestions: [],
      ask: 'partition',
    }),
    step('split', 'Two candidates at once', {
      from: { ms: 166 },
      at: { ms: 177.5 },
      figures: ['requests'],
      show: { messages: ['RequestVote*'], machines: ['S1', 'S2', 'S3', 'S4'] },
      onPhone: 'machines',
      text: 'We start again, with S5 down. S2 and S3 time out almost together, and both send RequestVote.',
      keywords: { RequestVote: 'RequestVote*' },
      suggestions: [],
      ask: 'split',
    }),
    step('equal', 'Equal timeouts repeat the tie', {
      run: 'fixed',
      historyFrom: { ms: 0 },
      from: { ms: 120 },
      at: { ms: 410 },
      show: TERMS,
      text: 'Suppose that every timer were set to exactly 150 ms. All four servers become candidates together, and each votes for itself. Nobody has a majority, so they time out together again, term after term.',
      ties: [
        { sentence: 'All four', at: handled('S4', 'timeout') },
        { sentence: 'Nobody', at: handled('S4', 'timeout', 2) },
      ],
      keywords: { timer: 'timeout' },
      suggestions: [{ label: 'Make the timeouts random', set: { randomTimeouts: 'on' } }],
      invariants: ['one_leader'],
    }),
    step('random', 'Random timeouts break the tie', {
      run: 'split',
      historyFrom: { ms: 150 },
      from: { ms: 230 },
      at: { ms: 410 },
      show: TERMS,
      text: 'We return to the split vote, with random timeouts. Each timer has been set to a new length. S2’s timer runs out first, and no other server becomes a candidate in term 2. The others vote for it, and S2 becomes the leader.',
      note: 'A candidate has no rival if its RequestVote reaches the others before their timers run out. That takes about 10 ms here, whereas the timeouts are spread over 150 ms, so a tie is unlikely. Each new term draws new timeouts, which makes a long series of ties very unlikely. Shorter timeouts would replace a crashed leader sooner, but cause more needless elections.',
      ties: [
        { sentence: 'S2’s timer', at: handled('S2', 'timeout', 2) },
        { sentence: 'The others', at: LAST_ELECTED, highlight: ['S2: votes'] },
      ],
      keywords: { timer: 'timeout', candidate: 'candidate*' },
      suggestions: [{ label: 'Make the timeouts equal', set: { randomTimeouts: 'off' } }],
      invariants: ['one_leader'],
    }),
    step.withoutButtons('durable', 'A vote must survive a restart', {
      run: 'forgotten',
      from: { ms: 165 },
      at: { ms: 192 },
      figures: ['topology'],
      show: VOTING,
      highlight: ['S3: standing', 'S3: YES'],
      compare: {
        run: 'remembered',
        from: { ms: 165 },
        at: { ms: 192 },
        highlight: ['S3: standing', 'S3: YES', 'S3: NO'],
        place: 'right',
      },
      text: 'We start again with all five servers. S2 and S4 are candidates in term 1. S3 says YES to S2, and restarts. In the first run it forgets that vote and votes again, so term 1 has two leaders.\n\nIn the second it has saved its term and its vote before replying, and says NO to S4.',
      note: 'The argument that two majorities share a voter works only if that voter remembers its vote. A server must write the term and the vote to its disk before it replies. If it replied first, a crash in between would leave a vote that a candidate has counted and the voter has forgotten.',
      ties: [
        { sentence: 'S3 says', at: { kind: 'reboot', entity: 'S3' } },
        { sentence: 'In the first run', at: LAST_ELECTED },
      ],
      keywords: { YES: 'YES' },
    }),
    step.withoutButtons('rules', 'The election, rule by rule', {
      run: 'rules',
      from: { ms: 160 },
      at: handled('S2', 'vote', 2),
      figures: ['protocol-rules'],
      text: 'A term has at most one leader, as long as disks survive crashes. If a majority is running and its messages arrive promptly, a leader is likely to be elected soon.\n\nThe next lesson adds a condition to rule {rule:vote}.',
      try: 'A server’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'partition',
      question: 'S2 is reconnected. Which server leads in the end?',
      run: 'partition',
      metric: 'finalLeaders',
      choices: [
        answer(
          'Only S2',
          '=',
          'the leader of term 1',
          'An earlier election gives no priority, and the servers that have reached term 2 reject S2’s heartbeats.',
        ),
        answer('Only S4', '=', 'the leader of term 2'),
        answer(
          'Both S2 and S4',
          '=',
          'the leader of term 1 and the leader of term 2',
          'The majorities belong to different terms, and S2 leads only until it hears of the later one.',
        ),
      ],
      reveal: {
        from: { ms: 507 },
        to: { ms: 545 },
        onPhone: 'machines',
        show: { messages: [...LEADING.messages, 'S2: follower*'] },
        highlight: ['heartbeat(2)'],
        ties: [{ sentence: 'S2 receives', at: handled('S2', 'heartbeat'), highlight: ['S2'] }],
        keywords: { heartbeat: 'heartbeat*' },
      },
      because:
        'S2 receives a heartbeat from term 2. Any server that sees a higher term adopts it, and becomes a follower. Two leaders can exist only in different terms.',
    },
    {
      id: 'split',
      question: 'S1 hears S2 first, and S4 hears S3 first. Who wins term\u00a01?',
      run: 'split',
      metric: 'firstTermLeaders',
      choices: [
        answer('Neither of the two candidates', '=', 0),
        answer(
          'The candidate that asked first',
          '=',
          1,
          'Each voter chooses the request that reaches it first, so asking first does not secure three votes.',
        ),
        answer(
          'Both candidates',
          '=',
          2,
          'Two votes are not a majority, and two candidates cannot both get three when each server votes once.',
        ),
      ],
      reveal: {
        from: { ms: 177.5 },
        to: { ms: 230 },
        onPhone: 'machines',
        show: { messages: ['YES', 'S1: NO', 'S4: NO'] },
        highlight: ['YES', 'NO'],
        ties: [
          {
            sentence: 'Each has',
            at: handled('S3', 'vote'),
            highlight: ['S2: votes', 'S3: votes'],
          },
        ],
      },
      because:
        'Each has two votes, but a majority of five is three, even when a server is down. After this **split vote**, term 1 has no leader.',
    },
  ],
  invariants: ['election_safety', 'one_leader'],
  suggestions: [
    { label: 'Crash the leader', action: 'crash', target: 'S2' },
    { label: 'Isolate the follower S5', action: 'isolate', target: 'S5' },
  ],
  outcomes: [
    outcome('Every vote is split', {
      when: [is('randomTimeouts', 'off'), metricIs('leadersElected', '=', 0)],
      witness: termBegins('4'),
      figures: ['gantt'],
      show: { network: false },
      text: 'The servers time out together and vote for themselves, term after term. No term gets a leader.',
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
      text: 'It hears no heartbeat and gets no majority, so its term rises with every timeout. Only one leader is ever elected.',
    }),
    outcome('Term 1 ends without a leader, and a later election succeeds', {
      when: [metricIs('firstTermLeaders', '=', 0), metricIs('leadersElected', '=', 1)],
      witness: { kind: 'messageSent', entity: '*/heartbeat.3' },
      figures: ['gantt'],
      text: 'No candidate of term 1 collects a majority. A server times out, begins a new term, and wins it.',
    }),
    outcome('A new leader takes over', {
      when: [metricIs('leadersElected', '>', 1)],
      witness: LAST_ELECTED,
      figures: ['gantt'],
      text: 'A server hears from no leader in time, and wins a later term. It needs only a majority of the {switch:servers} servers.',
      lesson: 'raft-log',
    }),
  ],
  rules,
  whatIf,
  notes,
  challenges,
  takeaway: {
    title: 'At most one leader per term',
    picture: { run: 'clean', at: { ms: 281 }, figures: ['roles'], show: FIGURES_ONLY },
    text: 'One saved vote per term and a majority ensure that a term has **at most one leader**, whatever the timing. Random timeouts make it likely that some term soon has one.',
    today:
      'The etcd database elects its leader in this way, with a timeout of one to two seconds by default.',
    omits:
      'There is no log, so every candidate is eligible, and a heartbeat is answered only to reject it. Disk writes take no time. Unlike the paper’s servers, a candidate never repeats an unanswered RequestVote within its term. Pre-votes and changes of membership are left out.',
    sources:
      'The rules follow Figure 2 and section 5.2 of Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014), which recommends timeouts of 150 to 300 ms. The latency of 8 to 12 ms is our choice.',
  },
}
