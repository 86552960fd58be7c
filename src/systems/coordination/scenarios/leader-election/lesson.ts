import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  fault,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../instants.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { BULLY, LEADER_CRASHES, RING } from './shared.ts'

const STAGE = { figures: ['topology'] }
const CALLS = { ELECTION: 'ELECTION', OK: 'OK' }
/** The first such handler after the first election, which every bully run begins with. */
const later = (node: string, name: string) => ({
  ...handled(node, name),
  after: { kind: 'intervention' },
})
const RETURNED = handled('P5', 'election', 2)
const ANNOUNCED = handled('P*', 'coordinator', -1)

export const lesson: Lesson = {
  runs: [
    run('bully', 'The leader crashes', BULLY),
    run('second-crash', 'P4 crashes too', {
      seed: 3,
      interventions: [LEADER_CRASHES, fault(85, 'crash', 'P4')],
    }),
    run('ring', 'Ring election', { ...RING }),
    run('partition', 'Bully in a partition', {
      seed: 44,
      interventions: [fault(60, 'isolate', 'P1,P2')],
    }),
    run('broken-ring', 'Ring: no leader', {
      ...RING,
      interventions: [fault(1, 'isolate', 'P1,P2')],
    }),
    run('rules', 'One election, rule by rule', BULLY),
  ],
  story: [
    step('problem', 'The leader has crashed', {
      run: 'bully',
      from: { ms: 55 },
      at: { ms: 70 },
      ...STAGE,
      text: 'Four processes follow the leader P5. Its heartbeats refill the timer around each of them, and each timer lasts a random time. P5 crashes, and the timers run down.\n\nAn **election** must make all agree on a new leader: the running process with the highest number.',
      suggestions: [],
      invariants: ['agreed'],
      // A highlighted message stays on the stage, so the heartbeats are lit only until the crash.
      ties: [
        { sentence: 'Four processes', at: { ms: 57 }, highlight: ['HEARTBEAT'] },
        { sentence: 'P5 crashes', at: { kind: 'crash' } },
      ],
      keywords: { timer: 'silence', crashes: 'crashed' },
    }),
    step.withoutButtons('challenge', 'Bully: call on every higher process', {
      run: 'bully',
      from: { ms: 70 },
      at: { ...later('P2', 'ok'), nth: 2 },
      ...STAGE,
      text: 'P2’s timer runs out first. In the **bully algorithm**, it sends ELECTION to every process with a higher number. P3 and P4 answer OK, which tells P2 to give up. It waits for a winner, at most until its timer runs out again.',
      note: 'P2 cannot simply name P4 as the next leader, because it does not know which of the higher processes are still running. An OK tells it that a better candidate exists, and that this candidate will carry on. P2 need not ask the lower processes, since none of them could beat it.',
      highlight: ['P2: ELECTION', 'OK'],
      show: { messages: ['P2: ELECTION', 'OK'] },
      ties: [
        { sentence: 'In the', at: later('P2', 'silence') },
        { sentence: 'P3 and', at: later('P4', 'election') },
      ],
      keywords: { ...CALLS, timer: 'silence' },
    }),
    step.withoutButtons('take-over', 'Higher processes take over', {
      run: 'bully',
      from: { ms: 80.1 },
      at: { ms: 85 },
      ...STAGE,
      text: 'A process that answers sends an ELECTION of its own to those above it, unless its election is already under way. P4 answers P3 with OK, so P3 waits too. P4 has only P5 to ask. Its bar shows how long it will wait for an answer.',
      highlight: ['ELECTION', 'OK'],
      show: { messages: ['P3: ELECTION', 'P4: ELECTION', 'OK'] },
      ties: [
        { sentence: 'P4 answers', at: later('P3', 'ok') },
        { sentence: 'P4 has', at: { ms: 84.8 } },
      ],
      keywords: { ...CALLS, bar: 'no_answer' },
    }),
    step('winner', 'The process that gets no answer wins', {
      run: 'bully',
      from: { ms: 85 },
      at: { ms: 93 },
      ...STAGE,
      text: 'P4 gets no answer in 10 ms. It sends COORDINATOR, and all follow it. This took {metric:cost@bully} messages; with N processes, the worst case grows as N².\n\nSilence proves a crash only in a **synchronous system**, where every message arrives within a known time.',
      note: 'The timeout must exceed the longest round trip. The model allows a message up to 4 ms, so an answer takes at most 8 ms.\n\nThe worst case arises when the lowest of N processes starts. It calls N − 1 others, the next calls N − 2, and so on, which makes N(N − 1) / 2 ELECTION messages before the answers are counted.',
      highlight: ['COORDINATOR'],
      suggestions: [{ label: 'Reboot P5', action: 'reboot', target: 'P5' }],
      invariants: ['agreed'],
      ties: [{ sentence: 'It sends', at: later('P4', 'no_answer') }],
      keywords: { COORDINATOR: 'COORDINATOR' },
    }),
    step('second-crash', 'A crash during the election', {
      from: { ms: 80.1 },
      at: { ms: 86 },
      ...STAGE,
      text: 'In a new run, P2 starts an election again. This time P4 answers OK, and then crashes before it has won.',
      note: 'If messages arrive in time, only the highest running process can win, because only its ELECTION goes unanswered.',
      highlight: ['P4: OK'],
      suggestions: [],
      ask: 'second-crash',
      keywords: { OK: 'OK', crashes: 'crashed' },
      show: { messages: ['ELECTION', 'OK', 'COORDINATOR'] },
    }),
    step('ring', 'Ring: pass on the higher number', {
      run: 'ring',
      from: { ms: 23 },
      at: { ms: 33 },
      ...STAGE,
      text: 'In the **ring election** of Chang and Roberts, five running processes form a ring, in any order. P2 sends an ELECTION with its own number. P1 passes on the 2, which is higher than its own. P4 replaces it with 4, P3 passes that on, and P5 replaces it with 5.',
      highlight: ['ELECTION*'],
      suggestions: [{ label: 'Crash P3', action: 'crash', target: 'P3' }],
      ties: [
        { sentence: 'P2 sends', at: handled('P2', 'silence') },
        { sentence: 'P1 passes', at: handled('P1', 'election') },
        { sentence: 'P4 replaces', at: handled('P4', 'election') },
      ],
      keywords: { ELECTION: 'ELECTION*' },
    }),
    step.withoutButtons('elected', 'A number that returns has won', {
      run: 'ring',
      from: handled('P5', 'election'),
      at: RETURNED,
      ...STAGE,
      text: 'No process can replace the 5. When it returns to P5, every other process has passed it on, so it must be the highest. P5 has won, but the others do not know that yet.',
      highlight: ['ELECTION 5'],
      show: { messages: ['ELECTION*'] },
      ties: [{ sentence: 'When it', at: RETURNED }],
      keywords: { 'the 5': 'ELECTION 5' },
    }),
    step.withoutButtons('announced', 'A last lap announces the winner', {
      run: 'ring',
      from: RETURNED,
      at: handled('P5', 'elected'),
      ...STAGE,
      text: 'P5 sends ELECTED around the ring, and each process that gets it follows P5. The election took {metric:cost@ring} messages in all, or 3N\u00a0−\u00a01. This is the worst case for one initiator, since P2 comes just after the winner.',
      note: 'With N processes, the worst case for one initiator takes N − 1 messages to reach the winner, N to carry its number around, and N to announce it.',
      highlight: ['ELECTED 5'],
      ties: [{ sentence: 'The election', at: handled('P5', 'elected') }],
      keywords: { ELECTED: 'ELECTED*' },
    }),
    step('partition', 'The network splits', {
      from: { ms: 59 },
      at: { ms: 65 },
      ...STAGE,
      text: 'Back to the bully algorithm. No process crashes, but a partition separates P1 and P2 from the others.',
      note: 'Two leaders at once are called **split brain**. A longer timeout does not help, because a partition can outlast any timeout. The flaw is that a process wins by hearing nothing, which both sides can do. If it needed the votes of a majority of all five processes, P1 and P2 could not elect anyone.',
      suggestions: [],
      ask: 'partition',
      keywords: { partition: 'partition' },
      show: { messages: ['ELECTION', 'COORDINATOR'] },
    }),
    step.withoutButtons('rules', 'The bully algorithm, rule by rule', {
      run: 'rules',
      from: { ms: 70 },
      at: { ms: 93 },
      figures: ['protocol-rules'],
      text: 'If every message arrives within 4 ms, and crashes and restarts stop, all end up following the highest running process. After a restart, two may lead for a moment. The textbook’s bully holds an election as soon as it restarts, but ours listens first.\n\nThe ring has its own rules, which elect the highest process if nothing fails and messages arrive in order.',
    }),
  ],
  predictions: [
    {
      id: 'second-crash',
      question: 'Which process becomes the leader?',
      run: 'second-crash',
      metric: 'winner',
      choices: [
        answer(
          'P2, which started the election',
          '=',
          'P2',
          'Starting an election gives no advantage: P3 is still running, and has a higher number.',
        ),
        answer('P3, after another election', '=', 'P3'),
        answer(
          'None, since all wait for P4',
          '=',
          'none',
          'The process that answered may crash, so the wait for a winner has a time limit.',
        ),
      ],
      reveal: {
        from: { ms: 95 },
        to: ANNOUNCED,
        highlight: ['COORDINATOR', 'P3: ELECTION'],
        ties: [
          { sentence: 'P3’s timer', at: later('P3', 'silence') },
          { sentence: 'No higher', at: later('P3', 'no_answer') },
        ],
        keywords: { timer: 'silence', COORDINATOR: 'COORDINATOR' },
      },
      because:
        'Meanwhile P1 times out, calls an election, and waits too. Each wait has a time limit. P3’s timer runs out, so it starts again. No higher process answers, and it sends COORDINATOR.',
    },
    {
      id: 'partition',
      question: 'How many leaders will there be?',
      run: 'partition',
      metric: 'leaders',
      choices: [
        answer(
          'One, since P5 is still running',
          '=',
          1,
          'P1 and P2 cannot know that P5 is running, because its heartbeats no longer reach them.',
        ),
        answer('Two, one on each side', '=', 2),
        answer(
          'Three: P1, P2 and P5',
          '=',
          3,
          'P1 and P2 can still reach each other, so P1 gives way to P2.',
        ),
      ],
      reveal: {
        to: ANNOUNCED,
        figures: ['sequence'],
        show: { messages: ['P2: ELECTION', 'COORDINATOR', 'leader'] },
        highlight: ['COORDINATOR'],
        ties: [
          { sentence: 'To P2', at: later('P2', 'silence') },
          { sentence: 'It gets', at: later('P2', 'no_answer'), highlight: ['P2', 'P5'] },
        ],
      },
      because:
        'To P2, the partition looks exactly like the crash of P3, P4 and P5. It gets no answer, and wins while P5 still leads.',
    },
  ],
  invariants: ['unique', 'agreed'],
  suggestions: [
    { label: 'Use the ring election', set: { algorithm: 'ring' } },
    { label: 'Crash P1', action: 'crash', target: 'P1', at: { ms: 1 } },
  ],
  outcomes: [
    outcome('The higher process takes over again', {
      when: [is('algorithm', 'bully'), metricIs('winner', '=', 'P5')],
      witness: { kind: 'violation', entity: 'unique', after: { kind: 'reboot', entity: 'P5' } },
      text: 'P5 has no higher process to ask, so it wins. This gives the bully algorithm its name. Until its COORDINATOR arrives, the old leader still acts as one.',
    }),
    outcome('The ring election is stuck', {
      when: [is('algorithm', 'ring'), metricIs('winner', '=', 'none')],
      witness: { kind: 'lost', nth: -1 },
      ...STAGE,
      text: 'The message cannot go all the way around. This algorithm needs every process and every link; a practical ring must detect a failed successor and bypass it.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'A partition can defeat both elections',
    picture: {
      run: 'partition',
      at: { ms: 105 },
      ...STAGE,
      show: { messages: ['ELECTION*', 'COORDINATOR'] },
      compare: { run: 'broken-ring', at: { ms: 105 }, highlight: [], place: 'right' },
    },
    text: 'The bully algorithm takes silence for a crash, and elects **two leaders**. If the ring splits before its election, no ELECTION can go all the way around, so it elects **none**. Consensus protocols require a majority instead, which at most one side can have.',
    today: 'ZooKeeper also elects a leader, but only with the votes of a majority.',
    omits:
      'The ring does not detect or bypass failed processes. The bully algorithm lacks the paper’s phase that halts the lower processes before a new leader starts. The highest process waits for answers like any other, and a rebooted one first waits for a heartbeat; in the textbook, both act at once.',
    sources:
      'The algorithms follow Garcia-Molina (1982) and Chang and Roberts (1979), in the form of the textbook by Coulouris and others, from memory. The heartbeats and all times are ours.',
  },
  challenges: [
    {
      id: 'two-leaders',
      goal: 'Get two leaders at once by losing a single message.',
      hint: 'A process wins if it hears no OK. Which process depends on just one answer?',
      budget: { faults: 1, actions: ['lose'] },
      violates: ['unique'],
      violationSays: 'Two processes lead at the same time.',
      explanation:
        'The bully algorithm takes silence for a crash. A process that hears from no higher one in time declares itself the leader, even if a higher one is running. So the algorithm is safe only if messages arrive, and arrive in time.',
    },
  ],
}
