/** A sample of each kind of figure. Each has something labelled T2. */
import type { Figure, Tone } from '../../analysis/lesson/figure.ts'

const names = (length: number) => Array.from({ length }, (_, i) => `T${i + 1}`)
const nodes = names(5).map((id) => ({ id, note: 'active' }))

const toned = (tone: Tone, ...texts: string[]) => texts.map((text) => ({ text, tone }))

const STRUCTURES: Figure[] = [
  {
    type: 'events',
    title: 'A cut',
    from: 0,
    to: 5,
    lanes: names(3),
    events: [
      { id: 'a', lane: 'T1', at: 1, text: 'a', label: '1' },
      { id: 'b', lane: 'T2', at: 2 },
      { id: 'c', lane: 'T2', at: 3, text: 'c', label: '2' },
    ],
    messages: [
      { from: 'a', to: 'c', label: '$10' },
      { from: 'b', to: 'T3', tone: 'pending' },
    ],
    cuts: [{ label: 'snapshot', at: [1.5, 2.5, 1], shade: 'before' }],
    notes: ['Two messages are in transit'],
  },
  {
    type: 'ring',
    title: 'Identifiers',
    size: 16,
    nodes: [12, 4, 8].map((at) => ({ id: `N${at}`, at })),
    keys: [
      { at: 0, text: 'T2' },
      { at: 8, text: 'K8' },
    ],
    arcs: [{ from: 12, to: 4, tone: 'request' }],
    edges: [{ from: 'N4', to: 'N8', label: '+4' }],
    notes: ['two keys'],
  },
  {
    type: 'slots',
    title: 'Window',
    rows: [
      {
        cells: [
          ...toned('reply', '1', '2', '3'),
          ...toned('request', '4', '5', '6'),
          '7',
          '8',
          '9',
          '10',
        ],
        outlines: [{ from: 3, to: 6, label: 'window of 4' }],
        captions: [
          { from: 0, to: 2, label: 'acknowledged', tone: 'reply' },
          { from: 3, to: 5, label: 'in flight', tone: 'request' },
        ],
        pointers: [{ at: 6, label: 'T2' }],
      },
    ],
  },
  {
    type: 'slots',
    title: 'Logs',
    columns: ['1', '2', '3', '4'],
    rows: names(3).map((label, i) => ({
      label,
      cells: [...toned('muted', 'term 1', 'term 1'), ...toned('request', 'term 2', 'term 2')].slice(
        0,
        4 - i,
      ),
    })),
  },
  {
    type: 'slots',
    title: 'Page map',
    rows: [
      {
        label: 'T2',
        cells: names(64).map((_, i) => ({ text: '', tone: i < 27 ? 'strong' : 'plain' })),
        outlines: [{ from: 10, to: 30, label: 'segment' }],
      },
    ],
  },
  {
    type: 'sets',
    title: 'Quorums',
    members: names(5).map((label, i) => ({
      label,
      text: i < 3 ? 'v2' : 'v1',
      tone: i < 3 ? 'strong' : 'plain',
    })),
    sets: [
      { label: 'write quorum, W = 3', members: names(3) },
      { label: 'read quorum, R = 3', members: ['T3', 'T4', 'T5'] },
    ],
  },
  {
    type: 'sets',
    title: 'Groups',
    members: names(5).map((label) => ({ label })),
    sets: [
      { label: 'job', members: ['T1', 'T2', 'T5'] },
      { label: 'servers', members: ['T2', 'T3'] },
      { label: 'all hosts', members: names(5) },
    ],
  },
  {
    type: 'layers',
    title: 'Stubs',
    cable: true,
    columns: [
      {
        label: 'T1',
        boxes: [
          { label: 'client' },
          { label: 'client stub', tone: 'request' },
          { label: 'kernel', id: 'k1' },
        ],
      },
      {
        label: 'T2',
        boxes: [{ label: 'server' }, { label: 'server stub' }, { label: 'kernel', id: 'k2' }],
      },
    ],
    boundaries: [{ below: 1, label: 'kernel boundary' }],
    arrows: [
      { from: 'client', to: 'client stub', label: 'add(2, 3)', tone: 'request' },
      { from: 'client stub', to: 'client', label: '5', tone: 'reply' },
      { from: 'client stub', to: 'k1', tone: 'request' },
      { from: 'k1', to: 'k2', label: 'request', tone: 'request' },
    ],
  },
  {
    type: 'message',
    title: 'Ticket',
    fields: [
      {
        text: 'encrypted with A’s key',
        tone: 'request',
        fields: [
          { text: 'nonce' },
          { text: 'key K' },
          {
            text: 'ticket: with S’s key',
            tone: 'group',
            fields: [{ text: 'key K' }, { text: 'T2' }],
          },
        ],
      },
    ],
  },
  {
    type: 'message',
    title: 'Bytes',
    fields: [
      { text: 'T2', bytes: [0, 1] },
      { text: 'a = 2', bytes: [0, 0, 0, 2], tone: 'request' },
      { text: 'b = 300', bytes: [0, 0, 1, 44], tone: 'group' },
    ],
  },
  {
    type: 'graph',
    title: 'States',
    nodes: [
      { id: 'working', at: [1, 0], tone: 'muted' },
      { id: 'prepared', at: [1, 1], tone: 'timer', who: names(3) },
      { id: 'aborted', at: [0, 2], tone: 'muted' },
      { id: 'committed', at: [2, 2], tone: 'muted' },
    ],
    edges: [
      { from: 'working', to: 'prepared', label: 'vote YES', tone: 'strong' },
      { from: 'working', to: 'aborted', label: 'vote NO', bend: -1 },
      { from: 'prepared', to: 'aborted', label: 'ABORT' },
      { from: 'prepared', to: 'committed', label: 'COMMIT' },
    ],
  },
  {
    type: 'graph',
    title: 'Loops',
    nodes: [
      { id: 'T1', at: [0, 0] },
      { id: 'T2', at: [2, 0], tone: 'loss' },
      { id: 'T3', at: [1, 1] },
    ],
    edges: [
      { from: 'T1', to: 'T2', label: 'write', tone: 'request' },
      { from: 'T2', to: 'T1', label: 'flush', tone: 'reply' },
      { from: 'T1', to: 'T1', label: 'read' },
      { from: 'T2', to: 'T3', label: 'evict', lost: true },
    ],
    captions: [{ at: [1, 1.5], text: 'T2 has failed', tone: 'loss' }],
  },
  {
    type: 'graph',
    title: 'Torus',
    layout: 'torus',
    nodes: names(9).map((id) => ({ id })),
    edges: names(9).flatMap((from, i) =>
      [i - (i % 3) + ((i + 1) % 3), (i + 3) % 9].map((to) => ({
        from,
        to: `T${to + 1}`,
        undirected: true,
      })),
    ),
  },
  {
    type: 'code',
    title: 'Code',
    lines: ['P(mutex)', '  x = counter', '  counter = x + 1', 'V(mutex)'],
    markers: [
      { line: 0, label: 'T2', tone: 'muted' },
      { line: 2, label: 'thread 1, x = 7' },
    ],
    variables: ['mutex = 0', 'counter = 7'],
  },
]

export const FIGURES: Figure[] = [
  ...STRUCTURES,
  {
    type: 'table',
    title: 'Table',
    columns: names(40),
    rows: names(40).map((label) => ({ label, cells: names(40).map((_, i) => `v${i}`) })),
  },
  {
    type: 'grid',
    title: 'Grid',
    columns: 8,
    cells: [...names(20), 0.2, 0.5, 1],
    legend: ['clean', { text: 'dirty', tone: 'timer' }],
  },
  {
    type: 'bars',
    title: 'Bars',
    unit: 'ms',
    markers: [{ at: 9, label: 'budget' }],
    rows: names(3).map((label, i) => ({
      label,
      parts: [
        { value: 4 * i + 1, label: 'protocol' },
        { value: 2, label: 'wire' },
      ],
    })),
  },
  {
    type: 'plot',
    title: 'Plot',
    x: { label: 'Load', markers: [{ at: 8, label: 'saturation', tone: 'timer' }] },
    y: { label: 'Delay (ms)', markers: [{ at: 7, label: 'limit' }] },
    series: names(3).map((label, i) => ({
      label,
      points: [
        [0, 0],
        [5, 3 * i],
        [10, 9],
      ],
    })),
  },
  {
    type: 'graph',
    title: 'Tree',
    nodes,
    edges: [2, 3, 4, 5].map((n) => ({ from: `T${n >> 1}`, to: `T${n}` })),
  },
  {
    type: 'graph',
    title: 'Ring',
    layout: 'ring',
    nodes,
    edges: names(5).map((from, i) => ({ from, to: `T${((i + 1) % 5) + 1}`, label: 'waits for' })),
  },
  {
    type: 'gantt',
    title: 'Gantt chart',
    from: 0,
    to: 2e6,
    markers: [{ at: 1.5e6, label: 'deadline' }],
    rows: names(4).map((label, i) => ({
      label,
      bars: [{ from: i * 1e5, to: 1e6, label: 'compile' }],
    })),
  },
]
