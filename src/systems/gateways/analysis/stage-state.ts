/** What the stage draws of a transfer: the far gateway's packets, and its window over them. */
import { type Chip, hostName, type Lesson } from '../../../analysis/api.ts'

export function describeWindow(lesson: Lesson): void {
  const { trace } = lesson
  const [agent] = lesson.processes('gateway-agent')
  if (agent === undefined) return
  const host = hostName(trace, agent)
  const events = lesson.packets
    .filter(({ exchange }) => trace.localName(exchange).startsWith('link'))
    .flatMap(({ type, from, sent, arrivals, field }) => {
      if (hostName(trace, from) === host)
        return type === 'DATA'
          ? [{ index: sent, type, sent: field('sequence'), acknowledged: 0, credit: 0 }]
          : []
      return arrivals
        .filter(({ lost }) => !lost)
        .map(({ at }) => ({
          index: at,
          type,
          sent: 0,
          acknowledged: field('expected') - 1,
          credit: field('credit'),
        }))
    })
    .sort((a, b) => a.index - b.index)
  const total = Math.max(0, ...events.map(({ sent }) => sent))
  const crashes = lesson.records('crash').filter((each) => each.host === host)
  let [sent, acknowledged, credit, previous] = [0, 0, 0, 0]
  for (const event of events) {
    const isForgotten =
      event.type === 'OPEN' || crashes.some(({ index }) => previous < index && index < event.index)
    if (isForgotten) [sent, acknowledged, credit] = [0, 0, 0]
    previous = event.index
    sent = Math.max(sent, event.sent)
    acknowledged = Math.max(acknowledged, event.acknowledged)
    credit = Math.max(credit, event.credit)
    if (sent === 0) continue
    const packets = Array.from(
      { length: total },
      (_, i): Chip => ({
        text: `${i + 1}`,
        tone: i < acknowledged ? 'muted' : i < sent ? 'group' : 'plain',
      }),
    )
    const text =
      acknowledged < total
        ? `window: ${acknowledged + 1} to ${Math.min(total, credit)}`
        : 'all acknowledged'
    lesson.row(event, host, 'File packets', packets, { stageOnly: true })
    lesson.row(event, host, 'File window', [{ text, tone: 'group' }], { stageOnly: true })
  }
}
