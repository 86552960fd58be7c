/** The textbook's layer diagram of both machines, with the route of the latest read. */
import type { Edge, Layer, Layers, Lesson, LessonRecord, Now } from '../../../analysis/api.ts'
import { brief, hostName } from '../../../analysis/api.ts'

const BUILDS: Readonly<Record<string, { title: string; kernel: string }>> = {
  hosted: { title: 'A system hosted on Unix', kernel: 'Unix kernel' },
  microkernel: { title: 'Services above a microkernel', kernel: 'microkernel' },
  monolithic: { title: 'The file service inside the kernel', kernel: 'kernel' },
}
/** Only a hosted system has messages within a machine. */
const PIPE = { label: 'pipe', message: '' }

const namesOf = (lesson: Lesson, program: string): string[] => [
  ...new Set(lesson.processes(program).map((each) => lesson.trace.nameOf(each).replace(/#.*/, ''))),
]
function resultOf(read: LessonRecord<'lookupEnded'> | undefined): string {
  if (!read) return 'is waiting'
  return read.word < 0 ? 'got an error' : `took ${brief(read.durationUs / 1000)} ms`
}
const hostOf = (name: string): string => name.split('.')[0] ?? ''
const column = (
  rows: number,
  boxes: readonly (Layer | null)[],
  lowest: Layer | null,
): Layers['columns'][number] => ({
  boxes: [...boxes, ...Array<null>(rows - boxes.length).fill(null), lowest],
})

/** A message between machines passes through both kernels. */
function arrowsOf({ trace, packets }: Lesson, now: Now, since: number): Edge[] {
  const sent = packets.filter(
    ({ sent, type, isRetransmission }) =>
      sent > since &&
      sent < now.prefix &&
      !isRetransmission &&
      ['SEND', 'REPLY', 'NACK'].includes(type),
  )
  return sent.flatMap(({ from, type, code, arrivals: [arrival] }): Edge[] => {
    if (!arrival) return []
    const isReply = type !== 'SEND'
    const tone = !isReply ? 'request' : type === 'REPLY' && code === 'ok' ? 'reply' : 'loss'
    const [near, far] = [hostName(trace, from), hostName(trace, arrival.to)]
    // A kernel answers by itself for a process that has crashed.
    const source = type === 'NACK' ? near : trace.nameOf(from)
    const target = trace.nameOf(arrival.to)
    if (near === far) return [{ from: source, to: target, tone, ...(!isReply && PIPE) }]
    const hasArrived = arrival.at < now.prefix
    const label = !isReply ? 'READ' : type === 'REPLY' && code === 'ok' ? 'DATA' : 'ERROR'
    const edges: Edge[] = [
      { from: source, to: near, tone },
      { from: near, to: far, tone, label, lost: hasArrived && Boolean(arrival.lost) },
    ]
    if (hasArrived && !arrival.lost) edges.push({ from: far, to: target, tone })
    return edges.filter((edge) => edge.from !== edge.to)
  })
}

/** Brief labels have about the same width for every kind of kernel, so the boxes keep their size between runs. */
function structureOf(lesson: Lesson, isBrief = false): (now: Now) => Layers & { title: string } {
  const { trace, setup } = lesson
  const names = (program: string): string[] => namesOf(lesson, program)
  const [[client = ''], [service = '']] = [names('layered-client'), names('layered-service')]
  const [daemons, others] = [names('relay-daemon'), names('other-service')]
  const build = String(setup.programs?.[service]?.args.build)
  const lives = lesson.records('processCreated', 'processDestroyed')
  const isInside = build === 'monolithic'
  const [begun, ended] = [lesson.records('lookupBegun'), lesson.records('lookupEnded')]
  return (now) => {
    const since = now.past(begun, 1)[0]?.index ?? 0
    const read = now.past(ended, 1).find(({ index }) => index > since)
    // A process has its own state, so only the kernel stands for the machine.
    const box = (id: string, label = id.split('.')[1] ?? id): Layer => {
      const last = now
        .past(lives)
        .findLast(({ entity }) => trace.nameOf(entity).replace(/#.*/, '') === id)
      const own = { id, label, machine: '' }
      if (last?.type !== 'processDestroyed') return { ...own, note: 'running', tone: 'plain' }
      return { ...own, note: last.reason === 'destroyed' ? 'crashed' : 'stopped', tone: 'loss' }
    }
    const kernel = (host: string, span: number): Layer => {
      const contents = isInside && host === hostOf(service) ? ', with the file service' : ''
      const label = `${host}’s ${BUILDS[build]?.kernel ?? 'kernel'}${contents}`
      const briefLabel = !isInside
        ? (BUILDS[build]?.kernel ?? '')
        : contents
          ? 'monolithic kernel, including the file service'
          : 'kernel'
      return { id: host, label: isBrief ? briefLabel : label, machine: host, span, tone: 'strong' }
    }
    const relays = (host: string): Layer[] =>
      daemons
        .filter((id) => hostOf(id) === host)
        .map((id) => ({
          ...box(id),
          ...(box(id).tone === 'plain' && { note: 'daemon', tone: 'timer' }),
        }))
    const left = [{ id: client, label: 'client', note: resultOf(read) }, ...relays(hostOf(client))]
    const right = [
      isInside ? null : box(service, 'file service'),
      ...relays(hostOf(service)).reverse(),
    ]
    const rows = Math.max(left.length, right.length)
    // The file service stands in the middle of its machine, so that its arrows are upright.
    const [first, ...rest] = [
      ...others.slice(0, 1).map((id) => [box(id)]),
      right,
      ...others.slice(1).map((id) => [box(id)]),
    ]
    return {
      type: 'layers',
      title: BUILDS[build]?.title ?? '',
      cable: true,
      columns: [
        column(rows, left, kernel(hostOf(client), 1)),
        column(rows, first ?? [], kernel(hostOf(service), 1 + others.length)),
        ...rest.map((boxes) => column(rows, boxes, null)),
      ].map((each, i) =>
        each.boxes[0]
          ? { ...each, label: `on ${hostOf(i ? service : client)}`, machine: '' }
          : each,
      ),
      boundaries: [{ below: rows - 1, label: 'user / kernel' }],
      arrows: arrowsOf(lesson, now, since).filter(
        ({ from, to }) => !isInside || ![from, to].includes(service),
      ),
    }
  }
}

export function describeStructure(lesson: Lesson): void {
  const structure = structureOf(lesson)
  lesson.figure('structures', structure)
  lesson.figure('kernels', structureOf(lesson, true))
  // The server's machine alone is small enough to share the picture with another run.
  lesson.figure('server', (now) => {
    const { columns, boundaries = [] } = structure(now)
    const result = columns[0]?.boxes[0]?.note ?? ''
    const title = result.startsWith('took') ? `The server; a read ${result}` : 'The server'
    return {
      type: 'layers',
      title,
      columns: columns.slice(1).map(({ boxes }) => ({ boxes })),
      boundaries,
    }
  })
}
