import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { handled } from '../instants.ts'

const CUT = { figures: ['cut'], show: { cards: false } }
const CHANNELS = { figures: ['snapshot'], show: { cards: false } }
const END = handled('B*', '*', -1)
const SMALL = { transfers: '1' }
const SLOW_MARKER = {
  seed: 268,
  interventions: [{ time: 0, action: 'delay', target: 'B1/marker.1@B2', amount: 4000 }],
} as const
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
    run('round', 'Chandy–Lamport', { seed: 217, overrides: SMALL }),
    run('fifo', 'FIFO channels', { ...SLOW_MARKER, overrides: SMALL }),
    run('unordered', 'Unordered channels', {
      ...SLOW_MARKER,
      overrides: { ...SMALL, channels: 'unordered' },
    }),
  ],
  story: [
    step.withoutButtons('problem', 'An audit misses $20', {
      run: 'balances',
      at: END,
      ...CUT,
      text: 'Three banks start with $100 each, and transfer money. Each records its balance at some moment. The dashed line just before these moments is a **cut**.\n\nOne transfer was sent before the cut and received after it, so it is in no recorded balance.',
      highlight: ['*in transit'],
    }),
    step.withoutButtons('initiate', 'Record, then send markers', {
      run: 'round',
      at: handled('B1', 'snapshot'),
      ...CHANNELS,
      text: 'A **snapshot** must hold the state of the channels too. In this new run, B1 records its balance of $80, and at once sends a **marker** on each outgoing channel.\n\nIt then records what arrives on each incoming channel, until a marker arrives there.',
      highlight: ['marker'],
    }),
    step.withoutButtons('first-marker', 'The first marker makes a bank record', {
      run: 'round',
      at: handled('B3', 'marker'),
      ...CHANNELS,
      figures: ['spreading'],
      text: 'On its first marker, a bank does as B1 did: it records its balance, and sends markers of its own.\n\nB2 and B3 have now recorded, and their four markers are in flight.',
      highlight: ['B2', 'B3'],
    }),
    step.withoutButtons('crossing', 'A transfer crosses the cut', {
      run: 'round',
      at: handled('B3', 'marker'),
      ...CUT,
      text: 'This is the same run over time. B1’s markers make B2 and B3 record, and so they draw the cut.\n\nThe $30 from B3 crosses it. That money had left B3’s balance, but reached B1 only after B1 had recorded.',
      highlight: ['*in transit'],
    }),
    step.withoutButtons('recording', 'The receiver records the channel', {
      run: 'round',
      at: handled('B3', 'marker'),
      ...CHANNELS,
      text: 'The $30 arrived while B1 was recording the channel from B3, so B1 has added it to the **state of that channel**.\n\nThe channel that brings a bank’s first marker is recorded as empty. The other four are recorded until their markers arrive.',
      highlight: ['recording: $30'],
    }),
    step('channel', 'Another transfer reaches B1', {
      run: 'round',
      at: handled('B1', 'transfer', 2),
      figures: ['incoming'],
      show: { cards: false },
      text: 'B1 has B2’s marker, but still waits for B3’s. Meanwhile, $10 arrives from B2.',
      suggestions: [],
      ask: 'channel',
    }),
    step('complete', 'Every channel has been closed', {
      run: 'round',
      at: END,
      ...CHANNELS,
      text: 'The snapshot is complete when each of the {metric:markers@round} channels has carried a marker. It holds three balances, and $30 in the channel from B3 to B1.\n\nNo bank had to stop.',
      highlight: ['$30'],
      suggestions: [LOSE_MARKER],
      invariants: ['completes'],
    }),
    step('result', 'The snapshot adds up', {
      run: 'round',
      at: END,
      ...CUT,
      text: 'The cut is **consistent**: every transfer that was received before the cut was also sent before it.\n\nThe $20 is in B3’s recorded balance, the $10 is still in B2’s, and the $30 is in a channel. Each is counted once.',
      highlight: ['*= $300'],
      suggestions: [NO_RECORDING],
      invariants: ['conserved', 'completes'],
    }),
    step('overtake', 'A transfer overtakes a marker', {
      at: handled('B2', 'transfer', 2),
      ...CUT,
      figures: ['overtaking'],
      text: 'In this new run, the channels are not FIFO. B1 sent $10 after its marker, but B2 receives the money first.',
      suggestions: [],
      ask: 'overtake',
    }),
    step.withoutButtons('inconsistent', 'This cut is inconsistent', {
      run: 'unordered',
      at: END,
      ...CUT,
      figures: ['transfers'],
      text: 'The $10 crosses the cut backwards: it was sent after the cut, but received before it.\n\nSuch a cut is **inconsistent**. It holds an effect without its cause, so no run could have passed through this state.',
      highlight: ['*counted twice'],
    }),
    step.withoutButtons('fifo', 'Channels must be FIFO', {
      run: 'unordered',
      at: END,
      figures: ['overtaking'],
      show: { cards: false },
      compare: { run: 'fifo', at: END, place: 'right' },
      text: 'The same marker is delayed in both runs. On the left, the $10 overtakes it and is counted twice.\n\nOn a **FIFO channel** the transfer stays behind the marker. B2 has therefore recorded its balance before the money arrives.',
      highlight: ['*counted twice'],
    }),
  ],
  predictions: [
    {
      id: 'channel',
      question: 'Where does the snapshot count this $10?',
      run: 'round',
      metric: 'last_transfer',
      choices: [
        answer('In the channel from B2 to B1', '=', 'in the channel'),
        answer('In B2’s recorded balance', '=', 'at its sender'),
        answer('In B1’s recorded balance', '=', 'at B1'),
      ],
      reveal: { to: END, highlight: ['$10'] },
      because:
        'B2’s marker closed its channel. The $10 follows it, so it was sent after the cut. That money is still part of B2’s recorded balance, and B1 must not count it again.',
    },
    {
      id: 'overtake',
      question: 'How much money will the snapshot hold?',
      run: 'unordered',
      metric: 'total',
      choices: [
        answer('Less than $300', '<', 300),
        answer('Exactly $300', '=', 300),
        answer('More than $300', '>', 300),
      ],
      reveal: { to: END, highlight: ['*counted twice'] },
      because:
        'B1 recorded its balance before it sent the $10, and B2 after it received them. The snapshot shows a message that has been received but not sent.',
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
  takeaway: {
    title: 'Markers draw a consistent cut',
    picture: { run: 'round', at: END, ...CUT, figures: ['incoming'], highlight: ['*= $300'] },
    text: 'On a FIFO channel, the marker separates what was sent before the cut from what was sent after it. The snapshot need not match any single instant, but it is a state that the system **could** have passed through.',
    today:
      'Apache Flink checkpoints its streams with markers. Snapshots also detect deadlock and termination.',
    omits:
      'There is only one snapshot, and no process collects its parts. The algorithm tolerates neither crashes nor lost messages. Markers must be able to reach every process, which is certain here because each bank has a channel to every other.',
    sources:
      'The rules follow Chandy and Lamport, “Distributed Snapshots: Determining Global States of Distributed Systems” (1985), from memory. The banks and their delays are ours.',
    next: 'mutual-exclusion',
  },
}
