/** How long the client waits for each member, from its Send until it has counted that member's reply. */
import { duration, type EntityId, hostName, type Lesson } from '../../../analysis/api.ts'

export function addWaitingChart(
  lesson: Lesson,
  members: readonly EntityId[],
  warmUps: ReadonlySet<EntityId>,
): void {
  const { trace } = lesson
  const sends = lesson.records('sendOpen').filter(({ entity }) => !warmUps.has(entity))
  const counts = lesson.records('change:value').filter(({ name }) => name === 'replies')
  const arrivals = lesson.packets
    .filter(({ type }) => type === 'REPLY')
    .flatMap(({ exchange, from, arrivals: [end] }) =>
      end && !end.lost ? { exchange, from, at: end.at } : [],
    )
    .sort((a, b) => a.at - b.at)
  const waits = lesson.records('sendClose', 'gotReply').flatMap((record) => {
    const send = sends.find(({ entity }) => entity === record.entity)
    const replier =
      record.type === 'gotReply'
        ? record.replier
        : (arrivals.find(({ exchange, at }) => exchange === record.entity && at < record.index)
            ?.from ?? -1)
    const to = counts.find(({ index }) => index > record.index)?.time
    return send && to && replier >= 0 ? { host: hostName(trace, replier), from: send.time, to } : []
  })
  const origin = sends[0]?.time ?? 0
  lesson.figure('waiting', ({ time, until }) => ({
    type: 'gantt',
    title: 'The client’s wait for each member’s reply',
    origin,
    from: origin,
    to: Math.max(origin + 1, until),
    rows: [...new Set(members.map((member) => hostName(trace, member)))].map((label) => ({
      label,
      bars: waits
        .filter(({ host, from }) => host === label && from < time)
        .map(({ from, to }) => ({
          from,
          to,
          tone: 'reply',
          label: to <= time ? duration(Number((to - from).toPrecision(2))) : '',
        })),
    })),
  }))
}
