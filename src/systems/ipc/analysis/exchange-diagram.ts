/** Send, Receive and Reply in the Lesson view. */
import { type Edge, hostName, type Layer, type Lesson, type Now } from '../../../analysis/api.ts'
import { outcomeOf } from '../../../simulation/trace/kinds.ts'
import { describeWork } from './call-work.ts'
import { describeCalls, stateLabel } from './calls.ts'
import { addTimingFigures } from './timing-figures.ts'

type Arrow = readonly [record: number, edge: Edge]

const arrowsByEvent = (near: string, far: string): Readonly<Record<string, readonly Edge[]>> => ({
  sendOpen: [{ from: 'client', to: near, label: 'Send()', tone: 'request' }],
  received: [{ from: far, to: 'server', label: 'Receive() returns', tone: 'request' }],
  replied: [{ from: 'server', to: far, label: 'Reply()', tone: 'reply' }],
  packet: [{ from: far, to: near, label: 'REPLY', tone: 'reply' }],
  failed: [{ from: near, to: 'client', label: 'Send() fails', tone: 'loss' }],
  sendClose: [{ from: near, to: 'client', label: 'Send() returns', tone: 'reply' }],
})

const requestsOf = (
  { packets }: Lesson,
  exchange: number | undefined,
): { index: number; label: string }[] =>
  packets
    .filter((packet) => packet.exchange === exchange && packet.type === 'SEND')
    .map(({ sent }, retry) => ({
      index: sent,
      label: retry ? `REQUEST (retry ${retry})` : 'REQUEST',
    }))

const deliveredRepliesOf = (
  { packets }: Lesson,
  exchange: number | undefined,
): { index: number; type: string }[] =>
  packets
    .filter((packet) => packet.exchange === exchange && packet.type === 'REPLY')
    .filter(({ arrivals }) => arrivals.some(({ lost }) => !lost))
    .map(({ sent }) => ({ index: sent, type: 'packet' }))

/** The first exchange, as calls to the kernels and packets between them. */
function addKernelsFigure(lesson: Lesson): void {
  const { trace } = lesson
  const [[client], [server]] = [lesson.processes('client'), lesson.processes('server')]
  if (client === undefined || server === undefined) return
  const [near, far] = [hostName(trace, client), hostName(trace, server)]
  const steps = lesson.records('sendOpen', 'received', 'replied', 'sendClose')
  const exchange = steps.find(({ entity }) => trace.parentOf(entity) === client)?.entity
  const edges = arrowsByEvent(near, far)
  const own = steps
    .filter(({ entity }) => entity === exchange)
    .filter((step) => step.type !== 'sendClose' || outcomeOf(step.result) !== 'nobody-waits')
    .map((step) => ({
      index: step.index,
      type: step.type === 'sendClose' && step.result !== 'replied' ? 'failed' : step.type,
    }))
  const requests = requestsOf(lesson, exchange)
  const latestRequest = (now: Now): Arrow[] =>
    now
      .past(requests, 1)
      .map(({ index, label }) => [
        index,
        { from: near, to: far, label, tone: 'request', message: index },
      ])
  const reply = deliveredRepliesOf(lesson, exchange).slice(0, 1)
  const span = near === far ? 2 : 1
  const kernel = (id: string): Layer => ({ id, label: 'kernel', tone: 'muted', span })
  const changes = lesson.records('change:state')
  const [ofClient = [], ofServer = []] = [client, server].map((process) =>
    changes.filter(({ entity }) => entity === process),
  )
  const hasReplied = (now: Now): boolean => now.past(own).some(({ type }) => type === 'replied')
  const box = (label: string, states: typeof changes, now: Now): Layer => {
    const last = label === 'client' && now.past(own, 1)[0]?.type
    if (last === 'sendClose') return { label, note: 'has the reply', tone: 'reply' }
    if (last === 'failed') return { label, note: 'has an error', tone: 'loss' }
    const state = now.past(states, 1)[0]?.after ?? ''
    // The arrow on which its first Receive returned is still drawn.
    if (state === 'receiving' && hasReplied(now))
      return { label, note: 'in its next Receive', tone: 'pending' }
    const [note] = stateLabel(state)
    return { label, note, tone: note.startsWith('blocked') ? 'pending' : 'plain' }
  }
  /** The server's first call, until its Reply takes the arrow's place. */
  const receiveCall = (now: Now): Arrow[] => {
    const call = now.past(ofServer).find(({ after }) => after === 'receiving')
    return call && now.past(ofServer, 1)[0]?.after !== 'dead' && !hasReplied(now)
      ? [[call.index, { from: 'server', to: far, label: 'Receive()', tone: 'pending' }]]
      : []
  }
  lesson.figure('kernels', (now) => ({
    type: 'layers',
    title: 'One message exchange',
    cable: near !== far,
    columns: [
      { label: `Machine ${near}`, boxes: [box('client', ofClient, now), kernel(near)] },
      {
        label: `Machine ${far}`,
        boxes: [box('server', ofServer, now), near === far ? null : kernel(far)],
      },
    ],
    // The picture's words tell the arrows in this order.
    arrows: [...now.past(own), ...now.past(reply)]
      .flatMap(({ index, type }) => (edges[type] ?? []).map((edge): Arrow => [index, edge]))
      .concat(latestRequest(now), receiveCall(now))
      .sort(([a], [b]) => a - b)
      .map(([, edge]) => edge)
      .filter(({ from, to }) => from !== to),
  }))
}

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  const clients = new Set(lesson.processes('client'))
  describeCalls(lesson, 'client', 'server')
  lesson.work((work) => describeWork(lesson, work, 'client'))
  addTimingFigures(lesson)
  addKernelsFigure(lesson)
  lesson.nameMessages(({ program, type }) => {
    if (program !== 'client') return undefined
    return type === 'SEND' ? 'REQUEST' : type
  })
  for (const record of lesson.records('sendOpen', 'received', 'replied')) {
    const { type, entity, index } = record
    if (!clients.has(trace.parentOf(entity))) continue
    if (type === 'sendOpen')
      lesson.span(record, trace.closeOf(index), entity, 'Send()', { tone: 'pending' })
    else if (type === 'received')
      lesson.mark(record, record.receiver, 'Receive() returns', 'strong')
    else lesson.mark(record, record.replier, ['Reply()', 'Reply'], 'strong')
  }
}
