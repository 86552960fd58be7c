import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const START = { kind: 'sendOpen' }
const TEN_DONE = { ms: 345 }
const END = { kind: 'runEnd' }
const result = (after: string) => ({
  kind: 'change:text',
  entity: 'A.client/outcome',
  where: { after },
})
const TABLE = { witness: END, figures: ['updates'] }
const SMALL = { lossPercent: 0, members: 3, serviceSpreadMs: 20 }
const missedBy = (...hosts: string[]) =>
  hosts.map((host) => ({
    time: 0,
    action: 'lose' as const,
    target: `A.client/send1/SEND.1@${host}`,
  }))
const RETURNED = result('one-heard')
const APPLIED = { kind: 'updateApplied' }

export const lesson: Lesson = {
  runs: [
    { id: 'clean', seed: 5, title: 'No frame is lost', overrides: SMALL },
    {
      id: 'all-miss',
      seed: 5,
      title: 'Every replica misses the update',
      overrides: SMALL,
      interventions: missedBy('S1', 'S2', 'S3'),
    },
    {
      id: 'one-misses',
      seed: 5,
      title: 'S3 misses the update',
      overrides: SMALL,
      interventions: missedBy('S3'),
    },
    run('lossy', 'One frame in five is lost'),
    run('rules', 'One update, rule by rule', { seed: 5, overrides: SMALL }),
  ],
  story: [
    step('problem', 'The first reply ends the Send', {
      aliases: ['asked', 'first'],
      run: 'clean',
      from: START,
      at: { ms: 25 },
      text: 'Each server is a **replica**: it keeps a copy of the counter x. Client A **multicasts** an UPDATE, which means that it sends one message to them all. The update adds 1 to x, and A waits for a reply. This **group Send** returns OK with the first ACK. The other ACKs arrive later.',
      note: 'A process joins a group by telling only its own kernel, so joining and leaving are cheap. The price is that no machine knows how many replies to expect. The kernel could not tell a slow member from one that has left or crashed.\n\nOne reply is also all that many callers need, for example to find any server that offers a service.',
      ties: [{ sentence: 'This', at: RETURNED, highlight: ['A: Counted'] }],
      keywords: { UPDATE: 'UPDATE *', ACK: 'ACK' },
    }),
    step('sent', 'Silence causes a retransmission', {
      run: 'all-miss',
      from: START,
      at: { ms: 125 },
      text: 'Suppose that the UPDATE is lost at every replica, so that no ACK arrives. After a timeout, A’s kernel sends it again, as it would to a single server. The first ACK ends the Send, as before.',
      note: 'A cannot tell a lost UPDATE from lost ACKs, so a retransmission may reach a replica that has already added 1. It carries the same sequence number as the original. The replica’s kernel recognises that number, and repeats the saved ACK instead of delivering the update again.',
      ties: [
        {
          sentence: 'After a',
          at: { kind: 'transmitClose', entity: 'A.client/send1/SEND.2/*' },
          highlight: ['timeout'],
        },
        { sentence: 'The first', at: RETURNED },
      ],
      keywords: { UPDATE: 'UPDATE *', lost: 'lost', timeout: 'timeout', ACK: 'ACK' },
    }),
    step('predict', 'What if only one replica misses it?', {
      aliases: ['next', 'next-accepts'],
      from: START,
      at: { kind: 'received', entity: 'A.client/send1', nth: -1 },
      text: 'This time UPDATE #1 reaches S1 and S2, but it is lost at S3.',
      note: 'The updates are numbered, so S3 could notice that #2 has come without #1, and ask for it. These replicas do not check. Such a repair would also need A to keep its old updates, and it would not reveal the loss of the last update, which no later number follows.',
      keywords: { 'UPDATE #1': 'UPDATE #1', lost: 'lost' },
      ask: 'missed',
    }),
    step('half-way', 'Success does not mean agreement', {
      aliases: ['end', 'end-accepts', 'late-accepted', 'counter', 'slow'],
      run: 'lossy',
      from: START,
      at: TEN_DONE,
      text: 'Now there are five replicas, and at each machine, including A, one frame in five is lost. Each UPDATE that a replica misses leaves its x one too low, and nothing repairs it. A sees only its own row: ten updates so far, all OK. Yet no replica has x\u00a0=\u00a010.',
      note: 'Suppose that each frame is lost independently with probability 0.2. A replica then gets a given multicast with probability 0.8, and all five get it with probability 0.8⁵, which is only about one in three. But one completed exchange is enough for OK, and that is almost certain.\n\nA larger group therefore makes OK more likely, and makes it less likely that every member has the update.',
      figure: 'updates',
      ties: [
        { sentence: 'Each UPDATE', at: RETURNED },
        { sentence: 'A sees', at: { ...RETURNED, nth: 10 } },
      ],
      keywords: { lost: 'lost' },
      suggestions: [
        { label: 'Turn off frame loss', set: { lossPercent: 0 } },
        { label: 'Use a single replica', set: { members: 1 } },
      ],
    }),
    step.withoutButtons('rules', 'The whole protocol', {
      run: 'rules',
      from: START,
      at: { ms: 25 },
      figures: ['protocol-rules'],
      text: 'OK means that at least one replica has applied the update. Others may miss it for good, but none applies it twice. We assume one client, no restarts, and that no copy arrives after a replica has forgotten its number.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'missed',
      run: 'one-misses',
      question: 'What does A’s kernel do about the loss?',
      // Without a loss the run has 80 frames. Only S3's ACK is missing unless #1 is sent again.
      metric: 'framesSent',
      choices: [
        answer(
          'It multicasts #1 again after the timeout',
          '>',
          81,
          'The timer runs only until the first ACK arrives, and S1 and S2 both send one.',
        ),
        answerBetween(
          'It resends #1 to S3 alone',
          80,
          81,
          'A’s kernel has no list of members, so it does not know that S3 exists.',
        ),
        answer('It never sends #1 again', '<', 80),
      ],
      because:
        'S1’s ACK ends the first Send, and A’s kernel has no list of members to check. S3 applies UPDATE #2 and answers first, without noticing the gap. Its x stays too low: the replicas have **diverged**.',
      reveal: {
        to: { ms: 60 },
        ties: [
          { sentence: 'S1’s ACK', at: RETURNED, highlight: ['A: Counted'] },
          { sentence: 'S3 applies', at: { ...APPLIED, entity: 'S3.*' }, highlight: ['S3: Value'] },
        ],
        keywords: { ACK: 'ACK', 'UPDATE #2': 'UPDATE #2' },
      },
    },
  ],
  invariants: ['quiet-after-first-reply', 'member-at-most-once', 'queries-finish'],
  suggestions: [
    { label: 'Crash S1', action: 'crash', target: 'S1' },
    { label: 'Partition A from the group', action: 'cut', target: 'cable', amount: 40 },
  ],
  outcomes: [
    outcome('A group Send fails', {
      witness: result('no-answer'),
      text: 'No replica’s ACK arrives, and A gives up after five retransmissions. It cannot tell whether the update or only the replies were lost.',
      figures: ['sequence'],
      highlight: ['A: failed'],
      lesson: 'lost-reply',
    }),
    outcome('The client does not notice the crash', {
      when: [{ occurs: { ...result('one-heard'), after: { kind: 'crash', entity: 'S*' } } }],
      ...TABLE,
      text: 'The crashed replica applies no further update, yet A keeps reporting OK: one ACK from any replica is enough.',
      lesson: 'k-of-n-replies',
    }),
    outcome('A single replica misses nothing', {
      when: [
        is('members', 1),
        metricIs('membersMissedPercent', '=', 0),
        metricIs('retransmissions', '>', 0),
      ],
      ...TABLE,
      text: 'No other replica’s ACK can end the Send, so A retransmits each update until S1 acknowledges it.',
    }),
    outcome('No update is missed', {
      when: [metricIs('membersMissedPercent', '=', 0), { never: { kind: 'crash' } }],
      ...TABLE,
      text: 'Every replica applies every update. A cannot know that: it sees the same OK as when replicas miss some.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'OK means “at least one”',
    onPhone: 'figures',
    text: 'A successful group Send proves that one member received the message. That is enough to find a server, but not to keep replicas consistent.',
    picture: 'half-way',
    slider: {
      question: 'At what loss rate do the replicas miss one update in ten?',
      switch: 'lossPercent',
      step: 'half-way',
    },
    today: 'A DHCP client also asks all servers at once, and needs only one of them to answer.',
    sources:
      'The group Send follows Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. That a slow member answers a retransmission with REPLY-PENDING is our design choice.',
    omits:
      'Losses do not come in bursts: each interface loses frames independently, and far more often than on a real LAN.',
  },
  challenges,
}
