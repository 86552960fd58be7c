import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, isNot, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../instants.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { CENTRAL, ONCE, PEERS, RING, TIE } from './shared.ts'

const GRAPH = { figures: ['permissions'], show: { cards: false } }
const HISTORY = {
  show: { messages: ['REQUEST*', 'REPLY', 'GRANT', 'RELEASE', 'TOKEN', 'inside*'] },
}
/** In a sequence diagram, a request would cross P2's lane just where P2 asks, and seem to be the cause. */
const MESSAGES = { figures: ['topology'], show: { messages: ['REQUEST*', 'REPLY'] } }
const LAST_EXIT = handled('P*', 'leave', -1)
const OVERLAP = { witness: { kind: 'violation', entity: 'exclusion' }, ...GRAPH }
const UNSERVED = { occurs: { kind: 'violation', entity: 'served' } }
const AT_THE_END = { witness: { kind: 'runEnd' }, ...GRAPH, figures: ['unanswered'] }
const NO_FAULT = { never: { kind: 'intervention' } }
const CRASH = {
  seed: 63,
  interventions: [{ time: 500_000, action: 'crash', target: 'P3' }],
} as const

export const lesson: Lesson = {
  runs: [
    run('unguarded', 'The server grants every request', {
      ...CENTRAL,
      overrides: { ...CENTRAL.overrides, bug: 'always-grant' },
    }),
    run('central', 'One queue at the server', CENTRAL),
    run('ring', 'Token ring', RING),
    run('peers', 'A queue of deferred replies', PEERS),
    run('tie', 'Two equal timestamps', TIE),
    run('busy', 'Five busy processes', { overrides: { n: '5', entries: '3' } }),
    run('crash', 'P3 crashes', { ...CRASH, overrides: ONCE }),
    run('rules', 'Ricart–Agrawala, rule by rule', PEERS),
  ],
  story: [
    step('problem', 'Two processes in the critical section', {
      run: 'unguarded',
      from: { ms: 0 },
      at: { ms: 9.2 },
      ...HISTORY,
      text: 'Only one process at a time may be inside the **critical section**, for example to update a shared file. P1 sends a REQUEST to the server S, and enters on its GRANT. But this server grants every request, so P3 is inside too.',
      highlight: ['GRANT'],
      ties: [
        { sentence: 'P1 sends', at: handled('P1', 'grant') },
        { sentence: 'But this', at: handled('P3', 'grant') },
      ],
      keywords: { REQUEST: 'REQUEST', GRANT: 'GRANT', 'inside too': 'inside too' },
      suggestions: [{ label: 'Grant one request at a time', set: { bug: 'none' } }],
    }),
    step('central', 'A central server keeps a queue', {
      run: 'central',
      historyFrom: { ms: 0 },
      from: { ms: 5 },
      at: { ms: 10.5 },
      ...HISTORY,
      assumes: [isNot('bug', 'no-queue')],
      text: 'Now S grants its lock to one process at a time, and P1 holds it. The REQUEST of P3 gets no answer: S puts it in a queue. P2’s request waits behind it.',
      ties: [
        { sentence: 'The REQUEST', at: handled('*', 'request', 2), highlight: ['S: queue'] },
        {
          sentence: 'P2’s request',
          at: handled('*', 'request', 3),
          highlight: ['S: queue', 'P2: REQUEST', 'P3: REQUEST'],
        },
      ],
      keywords: { REQUEST: 'REQUEST' },
      suggestions: [],
      invariants: ['exclusion'],
    }),
    step('release', 'A release lets the next process in', {
      run: 'central',
      historyFrom: { ms: 7.5 },
      from: { ms: 10.5 },
      at: { ms: 17 },
      ...HISTORY,
      text: 'When P1 leaves, it sends RELEASE. S sends a GRANT to P3, the first in its queue.\n\nAn entry costs three messages, and the server is a single point of failure.',
      highlight: ['RELEASE', 'GRANT'],
      ties: [{ sentence: 'S sends', at: handled('*', 'release') }],
      keywords: { RELEASE: 'RELEASE', GRANT: 'GRANT' },
      suggestions: [{ label: 'Lose P3’s RELEASE', action: 'lose', target: 'P3/release.1' }],
    }),
    step('ring', 'A token goes around a ring', {
      run: 'ring',
      from: { ms: 0 },
      at: { ms: 12 },
      show: { ...HISTORY.show, axis: 'time' },
      text: 'The second algorithm has no server. Four processes pass one **token** around a ring. P1 is idle at first, so it passes the token on at once. Only the token’s holder may enter. When P2 leaves, it passes the token to P3. Waiting processes thus enter in the order of the ring.',
      ties: [
        { sentence: 'Only the', at: handled('P2', 'token') },
        { sentence: 'When P2', at: handled('P2', 'leave') },
      ],
      keywords: { token: 'TOKEN' },
      suggestions: [{ label: 'Lose the token', action: 'lose', target: 'P4/token.1' }],
    }),
    step('request', 'Ricart–Agrawala: ask everyone', {
      run: 'peers',
      from: { ms: 0 },
      at: { ms: 2.95 },
      ...MESSAGES,
      text: 'In the third algorithm, a process needs a reply from **all** the others. We return to three processes. P1 sends a REQUEST with the stamp 1.1: logical time 1, process 1. P2 asks independently, with 1.2. The lower stamp has priority.',
      ties: [
        { sentence: 'P1 sends', at: handled('P1', 'want') },
        { sentence: 'P2 asks', at: handled('P2', 'want') },
      ],
      keywords: { REQUEST: 'REQUEST 1.1', 'P2 asks': 'REQUEST 1.2' },
      suggestions: [{ label: 'Do not break ties', set: { bug: 'no-tie-break' } }],
    }),
    step('defer', 'Two replies let P1 in', {
      run: 'peers',
      historyFrom: { ms: 0 },
      from: { ms: 2.95 },
      at: { ms: 6.5 },
      ...MESSAGES,
      text: 'A process that is waiting or inside **defers** its REPLY if its own stamp is lower. Otherwise it replies at once. P1 has the lower stamp, so it owes P2 a reply. With two replies, P1 enters. P2 lacks one, and waits.',
      note: 'Suppose that two processes were inside together. Each would have had the other’s reply. If both asked before hearing from the other, they compared the same two stamps, and the one with the lower stamp deferred its reply. If one replied before it asked, its own stamp is the higher one, so the other defers. In both cases a reply is missing until one of them leaves.',
      highlight: ['REPLY'],
      ties: [
        { sentence: 'P1 has', at: handled('P1', 'request'), highlight: ['P1: defers'] },
        { sentence: 'With two', at: handled('P1', 'reply', 2), highlight: ['P1: defers'] },
      ],
      keywords: { REPLY: 'REPLY', defers: 'P1: defers' },
      suggestions: [{ label: 'Never defer a reply', set: { bug: 'no-deferral' } }],
      invariants: ['exclusion'],
    }),
    step.withoutButtons('later-request', 'A new stamp exceeds all those received', {
      run: 'peers',
      from: { ms: 6.5 },
      at: { ms: 8 },
      ...MESSAGES,
      assumes: [is('algorithm', 'ricart-agrawala'), isNot('bug', 'no-clock')],
      text: 'A new request takes the highest time that its process has received, plus one. So it ranks behind the requests that have already arrived. P3 has received two requests with the time 1, so it takes the time 2, and stamps its REQUEST 2.3.',
      ties: [{ sentence: 'P3 has', at: handled('P3', 'want'), highlight: ['P3: stamp'] }],
      keywords: { REQUEST: 'REQUEST*' },
    }),
    step.withoutButtons('queue', 'The deferred replies form a queue', {
      run: 'peers',
      historyFrom: { ms: 6.5 },
      from: { ms: 8 },
      at: { ms: 15 },
      ...MESSAGES,
      assumes: [isNot('bug', 'no-deferral')],
      text: 'Both P1 and P2 have lower stamps than P3. So each defers its reply to P3. When P1 leaves, it sends the replies that it owes. That lets P2 in, while P3 still waits for P2. They enter in the order of their stamps.',
      note: 'A process waits only for processes with lower stamps, so the waiting cannot form a cycle, and there is no deadlock. Nor can a process starve. Once the others have received its request, their new requests get higher stamps, so only a limited number can go ahead of it.',
      ties: [
        {
          sentence: 'So each',
          at: handled('P2', 'request', 2),
          highlight: ['P1: defers', 'P2: defers'],
        },
        { sentence: 'When P1', at: handled('P1', 'leave'), highlight: ['P1: REPLY', 'P2: defers'] },
      ],
      keywords: { defers: 'P1: defers' },
    }),
    step('order', 'Three requests overlap', {
      from: { ms: 0 },
      at: { ms: 2.5 },
      ...MESSAGES,
      text: 'This time P3 asks first, and P2 asks before it hears of that. P1 will ask after it has received both requests.',
      suggestions: [],
      ask: 'order',
    }),
    step.withoutButtons('cost', 'Messages against delay', {
      run: 'busy',
      at: LAST_EXIT,
      figures: ['plot:cost'],
      compare: { run: 'busy', at: LAST_EXIT, figures: ['plot:handover'], place: 'below' },
      show: { cards: false },
      text: 'Here N = 5 busy processes compete. An entry costs 2(N − 1) messages with Ricart–Agrawala, three with the server, and just over one in this busy ring.\n\nThe **synchronization delay** runs from one exit to the next entry. It is one message time (2 ms) for Ricart–Agrawala, two with the server, and between one and N in the ring.',
      note: 'An entry in Ricart–Agrawala takes N − 1 requests and N − 1 replies, which makes 8 messages for five processes. The server needs three, whatever N is.\n\nThe server’s handover is slower, because a RELEASE must reach it before its GRANT can leave. A deferred reply goes straight to the next process.',
    }),
    step.withoutButtons('idle-ring', 'An idle ring keeps sending', {
      run: 'ring',
      from: { ms: 40 },
      at: { ms: 57 },
      show: { ...HISTORY.show, axis: 'time' },
      assumes: [is('algorithm', 'ring')],
      text: 'The ring is cheap only when it is busy. Here is the ring of four again, when nobody wants to enter. The token still goes around, so the rarer the entries are, the more messages each one costs.\n\nThe other two algorithms send nothing while all processes are idle.',
      keywords: { token: 'TOKEN' },
    }),
    step('crash', 'An idle process crashes', {
      from: { ms: 0 },
      at: { ms: 2.5 },
      ...MESSAGES,
      text: 'We return to Ricart–Agrawala, which has no server that could fail. Here P3 crashes while it is idle, and then P1 and P2 ask.',
      keywords: { crashes: 'crashed' },
      suggestions: [],
      ask: 'crash',
    }),
    step.withoutButtons('rules', 'The whole algorithm', {
      run: 'rules',
      from: { ms: 0 },
      at: { ms: 15 },
      figures: ['protocol-rules'],
      text: 'These are the rules of Ricart–Agrawala. As with the server and the ring, at most one process is inside, and every request is granted.\n\nAll three assume that no machine crashes, that each handles one event at a time, that every message arrives exactly once, and that whoever enters also leaves.',
      try: 'A machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'order',
      question: 'In which order do they enter?',
      run: 'tie',
      metric: 'order',
      choices: [
        answer(
          'P1, P2, P3',
          '=',
          'P1, P2, P3',
          'The process number only breaks ties, and P1 asks with a higher logical time than the other two.',
        ),
        answer('P2, P3, P1', '=', 'P2, P3, P1'),
        answer(
          'P3, P2, P1',
          '=',
          'P3, P2, P1',
          'No process can see who asked first in real time, so only the stamps decide.',
        ),
      ],
      reveal: {
        from: { ms: 2.5 },
        to: { ms: 24 },
        figures: ['sequence'],
        show: { messages: ['REPLY', 'inside*'], axis: 'time' },
        ties: [
          { sentence: 'P2 and P3', at: handled('P2', 'reply', 2) },
          { sentence: 'P1 had', at: handled('P3', 'request', 2) },
          { sentence: 'Each exit', at: handled('P2', 'leave') },
        ],
      },
      because:
        'P2 and P3 both have time 1, so the lower number enters first. P1 had seen their requests, so it has time 2. Each exit sends the replies that are owed.',
    },
    {
      id: 'crash',
      question: 'Which of the other two will enter?',
      run: 'crash',
      metric: 'entered',
      choices: [
        answer('Neither of them', '=', 0),
        answer(
          'Only P1',
          '=',
          1,
          'The lowest stamp wins P2’s reply, but a process needs the permission of all the others, even of idle ones.',
        ),
        answer(
          'P1, and then P2',
          '=',
          2,
          'Silence means “wait” in this algorithm, so a process cannot take it for permission.',
        ),
      ],
      reveal: { to: { ms: 12 }, highlight: ['P1: replies', 'P2: replies'] },
      because:
        'Each needs a reply from P3, and cannot tell a crash from a deferred reply. The server was one point of failure; now every process is one.',
    },
  ],
  invariants: ['exclusion', 'served'],
  suggestions: [
    { label: 'Use a central server', set: { algorithm: 'central' } },
    { label: 'Use a token ring', set: { algorithm: 'ring' } },
    { label: 'Crash P3', action: 'crash', target: 'P3', at: { ms: 0.5 } },
  ],
  outcomes: [
    outcome('Equal stamps let both in', {
      when: [is('algorithm', 'ricart-agrawala'), is('bug', 'no-tie-break'), NO_FAULT],
      ...OVERLAP,
      text: 'Neither stamp is lower, so neither process defers its reply.',
    }),
    outcome('Everyone replies, so both enter', {
      when: [is('algorithm', 'ricart-agrawala'), is('bug', 'no-deferral')],
      witness: OVERLAP.witness,
      figures: ['sequence'],
      text: 'The process with the lower stamp should have deferred its reply.',
    }),
    outcome('The token is gone', {
      when: [is('algorithm', 'ring'), UNSERVED],
      ...AT_THE_END,
      text: 'No process can enter again. To make a new token after a timeout would be unsafe, because the holder may only be slow.',
      lesson: 'slow-or-dead',
    }),
    outcome('S never learns that the lock is free', {
      when: [
        is('bug', 'none'),
        UNSERVED,
        { occurs: { kind: 'lost', entity: '*/release.*' } },
        { never: { kind: 'crash' } },
      ],
      ...AT_THE_END,
      text: 'Its last GRANT still stands, so its queue waits for ever. A timeout would be unsafe, because the holder may only be slow.',
      lesson: 'slow-or-dead',
    }),
    outcome('The clients take turns', {
      when: [is('algorithm', 'central'), NO_FAULT],
      witness: handled('P*', 'leave', 2),
      figures: ['sequence'],
      show: { axis: 'time' },
      text: 'S sends the next GRANT only after a RELEASE. An entry takes {metric:cost} messages.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'Deferred replies replace the server’s queue',
    picture: {
      run: 'peers',
      from: { ms: 6.5 },
      at: { ms: 10 },
      ...HISTORY,
      highlight: ['P1: defers', 'P2: defers'],
    },
    text: 'In Ricart–Agrawala, the queue is made of **deferred replies**: P2 waits for P1, and P3 for both. No server is needed, but an entry costs **2(N − 1)** messages, and one crash can block everyone.',
    today:
      'Google’s Chubby grants locks from a central server, which is replicated to survive a crash.',
    omits:
      'There is no failure detection and no recovery of a lost token. Maekawa’s voting algorithm is left out.',
    sources:
      'The distributed algorithm follows Ricart and Agrawala, “An Optimal Algorithm for Mutual Exclusion in Computer Networks” (1981), and the other two follow the textbook by Coulouris and others, all from memory. The times are ours.',
  },
}
