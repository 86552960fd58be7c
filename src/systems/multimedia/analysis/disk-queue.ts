/** The film server's disk: which read it serves, and which reads wait for it. */
import { type Chip, chipTone, hostName, type Lesson } from '../../../analysis/api.ts'

const BULK = 'bulk'
const BULK_DEPTH = 8

/** A film whose first block is late has not begun, so it cannot freeze. */
export const starvedLabel = (block: number): string => (block === 1 ? 'cannot start' : 'frozen')

interface Read {
  readonly owner: string
  /** ns */
  readonly due: number
}
interface State {
  readonly index: number
  readonly queue: readonly Read[]
  readonly reading: string
}

/** The bulk reader's requests leave no record. It tops up the queue whenever a read ends. */
function statesOf(lesson: Lesson, periodNs: number): State[] {
  const { trace } = lesson
  const [server = 0] = lesson.processes('film-server')
  const args = lesson.setup.programs?.[trace.nameOf(server)]?.args ?? {}
  const reads = lesson.records('filmReadBegan', 'filmReadEnded', 'crash')
  const hasBulk = reads.some((each) => each.type === 'filmReadBegan' && each.viewer === server)
  const bulk: Read[] = Array(hasBulk ? BULK_DEPTH * Number(args.blocks) : 0).fill({
    owner: BULK,
    due: Infinity,
  })
  const requests = lesson.packets.flatMap(({ type, from, sent, arrivals: [arrival] }) =>
    type === 'READ' && arrival && !arrival.lost
      ? [
          {
            type: 'request' as const,
            index: arrival.at,
            owner: hostName(trace, from),
            due: trace.time(sent) + periodNs,
          },
        ]
      : [],
  )
  let [queue, arrived, reading] = [bulk.splice(0, BULK_DEPTH), [] as Read[], '']
  return [...reads, ...requests]
    .sort((a, b) => a.index - b.index)
    .map((event) => {
      if (event.type === 'request') {
        if (![...queue, ...arrived].some(({ owner }) => owner === event.owner)) arrived.push(event)
      } else if (event.type === 'filmReadBegan') {
        reading = event.viewer === server ? BULK : hostName(trace, event.viewer)
        const all = [...queue, ...arrived]
        const served = all.findIndex(({ owner }) => owner === reading)
        ;[queue, arrived] = [all.filter((_, i) => i !== served), []]
      } else if (event.type === 'filmReadEnded') {
        if (reading === BULK) queue.push(...bulk.splice(0, 1))
        reading = ''
      } else if (event.host === hostName(trace, server)) [queue, arrived, reading] = [[], [], '']
      return { index: event.index, queue: [...queue, ...arrived], reading }
    })
}

function timeLeft({ owner, due }: Read, time: number): Chip {
  if (owner === BULK) return { text: '–', tone: 'muted' }
  return due < time
    ? { text: 'late', tone: 'loss' }
    : { text: `${Math.round((due - time) / 1e6)}`, tone: 'timer' }
}

const chip = (text: string): Chip => ({ text, tone: text === BULK ? 'muted' : 'request' })
const deadline = ({ owner, due }: Read): Chip =>
  owner === BULK
    ? { text: '–', tone: 'muted' }
    : { text: `${Math.round(due / 1e6)}`, tone: 'timer' }

const VIEWER_WIDTH = 112

/** Half of the viewers stand on each side of the server, in columns of two. */
function placesBeside(serverWidth: number, viewers: number): number[][] {
  const onLeft = Math.ceil(viewers / 2)
  return Array.from({ length: viewers }, (_, i) => {
    const [side, place] = i < onLeft ? [-1, i] : [1, i - onLeft]
    const x = serverWidth / 2 + (VIEWER_WIDTH + 12) * (1 + Math.floor(place / 2))
    return [side * x, onLeft > 1 ? (place % 2) - 0.5 : 0]
  })
}

/** The server with its queue, and each viewer with its screen and the block in its second buffer. */
function describeStage(lesson: Lesson, states: readonly State[]): void {
  const hostsOf = (program: string): string[] =>
    lesson.processes(program).map((each) => hostName(lesson.trace, each))
  const [[server], viewers] = [hostsOf('film-server'), hostsOf('film-viewer')]
  if (!server) return
  const room =
    viewers.length < 3 || states.some(({ reading }) => reading === BULK)
      ? BULK_DEPTH + viewers.length
      : viewers.length
  const width = 90 + 46 * room
  // The network is a ring, so the stage names it and draws no cable.
  lesson.stage({
    layout: 'graph',
    namesNetwork: true,
    share: 0.36,
    machines: [
      {
        names: [server],
        shape: 'server',
        width,
        at: [[0, 0]],
        inside: [
          { state: 'reading', label: 'disk:' },
          { state: 'queue', as: 'cells', label: 'queue', room },
          { state: 'due', as: 'cells', label: 'due at', room },
        ],
      },
      {
        names: viewers,
        shape: 'workstation',
        width: VIEWER_WIDTH,
        at: placesBeside(width, viewers.length),
        colour: 'screen',
        inside: [{ state: 'screen' }, { state: 'next', as: 'cells', label: 'next' }],
      },
    ],
  })
  const draw = (at: number, host: string, label: string, chips: readonly Chip[]): void =>
    lesson.row(at, host, label, chips, { stageOnly: true })
  for (const { index, queue, reading } of [{ index: 0, queue: [], reading: '' }, ...states]) {
    draw(index, server, 'reading', [
      reading ? { text: `reads for ${reading}`, tone: chipTone(chip(reading)) } : 'idle',
    ])
    draw(
      index,
      server,
      'queue',
      queue.map(({ owner }) => chip(owner)),
    )
    draw(index, server, 'due', queue.map(deadline))
  }
  for (const viewer of viewers) {
    draw(0, viewer, 'screen', ['starting'])
    draw(0, viewer, 'next', [])
  }
  for (const record of lesson.records('filmBuffered', 'filmPlaying', 'filmStarved', 'filmClosed')) {
    const { index, host, type } = record
    draw(index, host, 'next', type === 'filmBuffered' ? [chip(`#${record.block}`)] : [])
    if (type === 'filmPlaying')
      draw(index, host, 'screen', [{ text: `plays #${record.block}`, tone: 'strong' }])
    if (type === 'filmStarved')
      draw(index, host, 'screen', [{ text: starvedLabel(record.block), tone: 'loss' }])
    if (type === 'filmClosed')
      draw(index, host, 'screen', [
        { text: record.outcome, tone: record.outcome === 'finished' ? 'muted' : 'loss' },
      ])
  }
}

export function describeQueue(lesson: Lesson, periodNs: number): void {
  const states = statesOf(lesson, periodNs)
  describeStage(lesson, states)
  lesson.figure('queue', (now) => {
    const { queue = [], reading = '' } = now.past(states, 1)[0] ?? {}
    return {
      type: 'slots',
      title: 'The disk’s requests, in order of arrival',
      rows: [
        { label: 'being read', cells: [reading ? chip(reading) : ''] },
        { label: 'queue', cells: queue.map(({ owner }) => chip(owner)) },
        { label: 'due in (ms)', cells: queue.map((read) => timeLeft(read, now.time)) },
      ],
    }
  })
}
