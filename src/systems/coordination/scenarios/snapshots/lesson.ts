import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../instants.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { END, ROUND, SLOW_MARKER, SMALL } from './shared.ts'

const CUT = { figures: ['cut'] }
const CHANNELS = { figures: ['progress'] }
const MARKER = { marker: 'MARKER' }
const NO_RECORDING = { label: 'Do not record the channels', set: { recording: 'off' } }
const LOSE_MARKER = {
  label: 'Lose the marker to B2',
  action: 'lose',
  target: 'B1/marker.1@B2',
  at: { ms: 0 },
} as const
const WRONG_TOTAL = { witness: { kind: 'violation', entity: 'conserved' }, ...CUT }

export const lesson: Lesson = {
  runs: [
    run('balances', 'Balances only', { seed: 28, overrides: { ...SMALL, markers: 'none' } }),
    run('round', 'Chandy–Lamport', ROUND),
    run('fifo', 'FIFO channels', { ...SLOW_MARKER, overrides: SMALL }),
    run('unordered', 'Unordered channels', {
      ...SLOW_MARKER,
      overrides: { ...SMALL, channels: 'unordered' },
    }),
    run('audit', 'An audit of the balances', {
      seed: 230,
      overrides: { ...SMALL, markers: 'none' },
    }),
    run('rules', 'One snapshot, rule by rule', ROUND),
    run('never', 'A snapshot that never occurred', {
      ...ROUND,
      interventions: [{ time: 0, action: 'delay', target: 'B1/transfer.1', amount: 3200 }],
    }),
  ],
  story: [
    step.withoutButtons('problem', 'An audit misses $20', {
      run: 'audit',
      from: { ms: 0 },
      at: END,
      ...CUT,
      text: 'Three banks start with $100 each, and transfer money. For an audit, each records its balance at some moment. The dashed line marks these moments: it is a **cut**. The $20 was sent before the cut and received after it, so it is in no recorded balance.',
      ties: [
        { sentence: 'For an', at: handled('B1', 'snapshot'), highlight: ['B1: part'] },
        { sentence: 'The dashed', at: handled('B2', 'snapshot') },
        { sentence: 'The $20', at: handled('B1', 'transfer', 2), highlight: ['*in transit'] },
      ],
      keywords: { cut: 'before the cut', $20: '*in transit' },
    }),
    step.withoutButtons('initiate', 'Record, then send markers', {
      run: 'round',
      from: { ms: 0 },
      at: { ms: 4.9 },
      ...CHANNELS,
      text: 'A **Chandy–Lamport snapshot** also holds the money on the channels between the banks. We start again, and B1 pays $20. B1 records its balance of $80, and at once sends a **marker** on each outgoing channel.',
      note: 'The marker divides the traffic on a channel in two. Money that B1 sent ahead of it has already left the recorded balance, so the snapshot must count it elsewhere. That is why B1 may send nothing between recording its balance and sending its markers. No clock is needed: the marker itself tells the receiver where the division lies.',
      ties: [
        { sentence: 'B1 records', at: handled('B1', 'snapshot'), highlight: ['B1: balance $80'] },
      ],
      keywords: MARKER,
    }),
    step.withoutButtons('recording', 'The receiver records the channel', {
      run: 'round',
      at: handled('B1', 'transfer'),
      ...CHANNELS,
      assumes: [is('recording', 'on')],
      text: 'B1 now records what arrives on each incoming channel, until a marker arrives there. B3 has seen no marker yet, and sends $30. B1 records this money as the **state of the channel** from B3.',
      note: 'Only the receiver can tell which transfers arrive after it has recorded, but ahead of the marker. Those that arrived earlier are already in its balance. So the state of a channel is what the sender had sent before it recorded, minus what the receiver had received before it recorded.',
      ties: [
        { sentence: 'B3 has', at: handled('B3', 'pay') },
        { sentence: 'B1 records', at: handled('B1', 'transfer'), highlight: ['B1: from B3*'] },
      ],
      keywords: MARKER,
    }),
    step.withoutButtons('first-marker', 'A bank records its balance at the first marker', {
      run: 'round',
      at: { ms: 9.6 },
      ...CHANNELS,
      assumes: [is('markers', 'at-once')],
      text: 'On its first marker, a bank does as B1 did: it records its balance, and sends markers of its own. B2 records $100. B3 records $90. The channels from B1 brought these first markers, so they are recorded as empty: $0.',
      ties: [
        { sentence: 'B2 records', at: handled('B2', 'marker'), highlight: ['B2: balance $100'] },
        { sentence: 'B3 records', at: handled('B3', 'marker'), highlight: ['from B1*'] },
      ],
      keywords: MARKER,
    }),
    step.withoutButtons('crossing', 'A transfer crosses the cut', {
      run: 'round',
      at: { ms: 9.6 },
      ...CHANNELS,
      text: 'The three recorded balances draw the cut.\n\nThe $30 crosses it: it left B3 before B3 recorded, and reached B1 after B1 recorded. It is in neither recorded balance, but B1 has it in the state of the channel.',
      highlight: ['*in transit', 'B1: from B3*'],
      keywords: { cut: 'before the cut', $30: '*in transit' },
    }),
    step('channel', 'Another transfer reaches B1', {
      run: 'round',
      at: { ms: 12.6 },
      ...CHANNELS,
      text: 'B2 sends $10 to B1. It arrives after B2’s marker, but before B3’s.',
      suggestions: [],
      ask: 'channel',
      keywords: { ...MARKER, $10: '$10' },
    }),
    step('complete', 'A marker closes each channel', {
      run: 'round',
      from: { ms: 13.11 },
      at: END,
      ...CHANNELS,
      assumes: [is('markers', 'at-once'), is('recording', 'on')],
      text: 'The snapshot is complete when each of the {metric:markers@round} channels has carried a marker. The last one closes the channel from B3 to B1, with its $30. No bank had to stop.',
      suggestions: [LOSE_MARKER],
      invariants: ['completes'],
      ties: [{ sentence: 'The last', at: END, highlight: ['B1: from B3*'] }],
      keywords: { ...MARKER, $30: '*in transit' },
    }),
    step('result', 'The snapshot adds up', {
      run: 'round',
      at: END,
      ...CHANNELS,
      assumes: [is('channels', 'fifo'), is('markers', 'at-once'), is('recording', 'on')],
      text: 'The cut is **consistent**: every transfer that was received before the cut was also sent before it.\n\nThe $20 is in B3’s recorded balance, the $10 is still in B2’s, and the $30 is in a channel. Each is counted once.',
      note: 'The banks record at different moments. In general, the system may therefore never have been in exactly the recorded state. But it could have been, with other delays, and it could have gone on from there to its real final state.\n\nThat is enough to detect a **stable property**, which stays true once it is true. If a snapshot shows a deadlock, the system is still deadlocked.',
      highlight: ['*= $300'],
      suggestions: [NO_RECORDING],
      invariants: ['conserved'],
      keywords: { cut: 'before the cut', $30: '*in transit' },
    }),
    step('overtake', 'A transfer overtakes a marker', {
      from: { ms: 6.2 },
      at: handled('B2', 'transfer', 2),
      ...CUT,
      text: 'We start again, with channels that may reorder messages. B1 sends $10 after its marker, but B2 receives the money first.',
      suggestions: [],
      ask: 'overtake',
      keywords: MARKER,
    }),
    step.withoutButtons('inconsistent', 'This cut is inconsistent', {
      run: 'unordered',
      from: END,
      at: END,
      ...CUT,
      figures: ['transfers'],
      assumes: [is('channels', 'unordered'), is('markers', 'at-once')],
      text: 'The $10 crosses the cut backwards: it was sent after the cut, but received before it.\n\nSuch a cut is **inconsistent**. It holds an effect without its cause, so no run could have passed through this state.',
      highlight: ['*counted twice'],
      keywords: { $10: '*counted twice', cut: 'before the cut' },
    }),
    step.withoutButtons('fifo', 'Channels must be FIFO', {
      run: 'fifo',
      from: { ms: 8.5 },
      at: END,
      ...CUT,
      text: 'A **FIFO channel** keeps its messages in order. The $10 is now held up behind the slow marker. B2 records $110 before the money arrives. The snapshot adds up again.',
      note: 'Take any transfer that a bank sends after it has recorded. The bank’s marker is ahead of it on the same channel, so the marker arrives first. The receiver records on that marker, unless it has already done so. The transfer is therefore received after the cut, and no message can cross the cut backwards.',
      ties: [
        { sentence: 'B2 records', at: handled('B2', 'marker'), highlight: ['B2: balance $110'] },
        { sentence: 'The snapshot', at: END, highlight: ['*= $300'] },
      ],
      keywords: MARKER,
    }),
    step.withoutButtons('rules', 'The whole algorithm', {
      run: 'rules',
      from: { ms: 0 },
      at: END,
      figures: ['protocol-rules'],
      text: 'Once a bank starts it, the snapshot is completed, and its balances and channels count every dollar exactly once.\n\nThis assumes that no bank crashes, that each handles one event at a time, and that every message arrives exactly once and in order.',
      try: 'A machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'channel',
      question: 'Where does the snapshot count this $10?',
      run: 'round',
      metric: 'last_transfer',
      choices: [
        answer(
          'In the channel from B2 to B1',
          '=',
          'in the channel',
          'Each channel is closed by its own marker, so B1 is now recording only the channel from B3.',
        ),
        answer('In B2’s recorded balance', '=', 'at its sender'),
        answer(
          'In B1’s recorded balance',
          '=',
          'at B1',
          'The money raises B1’s current balance, but the recorded one was fixed when the snapshot began.',
        ),
        answer(
          'Nowhere, so it is missed',
          '=',
          'nowhere',
          'B2 recorded its balance before it sent the $10, so that balance still includes the money.',
        ),
      ],
      reveal: {
        to: handled('B1', 'transfer', 2),
        ties: [
          {
            sentence: 'B2’s marker',
            at: handled('B1', 'transfer', 2),
            highlight: ['B2: balance $100', 'B1: from B2*'],
          },
        ],
        keywords: MARKER,
      },
      because:
        'B2’s marker has closed the channel. The $10 was sent after the cut, so it is part of B2’s recorded $100, and B1 must not count it again.',
    },
    {
      id: 'overtake',
      question: 'How much money will the snapshot hold?',
      run: 'unordered',
      metric: 'total',
      choices: [
        answer(
          'Less than $300',
          '<',
          300,
          'Money would be missed if the marker overtook a transfer. Here a transfer overtakes the marker.',
        ),
        answer(
          'Exactly $300',
          '=',
          300,
          'The banks still own $300, but the snapshot counts the $10 twice: in B1’s recorded balance, and in B2’s.',
        ),
        answer('More than $300', '>', 300),
      ],
      reveal: {
        to: END,
        ties: [
          { sentence: 'B2 records', at: handled('B2', 'marker'), highlight: ['*counted twice'] },
        ],
        keywords: { $10: '*counted twice' },
      },
      because:
        'B1 recorded its balance before it sent the $10. B2 records its own after the money has arrived, so both balances contain it.',
    },
  ],
  invariants: ['conserved', 'completes'],
  suggestions: [NO_RECORDING, LOSE_MARKER],
  outcomes: [
    outcome('The snapshot is never completed', {
      when: [metricIs('total', '=', 'none'), metricIs('markers', '>', 0)],
      witness: { kind: 'runEnd' },
      ...CHANNELS,
      text: 'A channel has delivered no marker, so its state stays unknown. The algorithm assumes that every bank keeps running and that no marker is lost.',
    }),
    outcome('Money is missing', {
      when: [metricIs('total', '<', 300)],
      ...WRONG_TOTAL,
      text: 'A transfer that left its sender’s balance before the cut is in neither a recorded balance nor a recorded channel.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'Markers draw a consistent cut',
    picture: { run: 'never', at: END, ...CHANNELS, highlight: ['*= $300'] },
    text: 'On a FIFO channel, the marker separates what was sent before the cut from what was sent after it. The snapshot is a state that the system **could** have passed through.\n\nHere the $20 is slower, and this state never occurred: B1 got the $30 before B3 got the $20.',
    today:
      'Apache Flink also sends markers through its streams, to save a consistent state while they run.',
    omits:
      'There is only one snapshot, and no process collects its parts. The algorithm tolerates neither crashes nor lost messages. Markers must be able to reach every process, which is certain here because each bank has a channel to every other.',
    sources:
      'The rules follow Chandy and Lamport, “Distributed Snapshots: Determining Global States of Distributed Systems” (1985), from memory. The banks and their delays are ours.',
  },
}
