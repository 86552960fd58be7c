/** What the picture says of a run server: its count of busy processors, and its latest choice. */
import type { EntityId, Lesson, RecordIndex } from '../../../analysis/api.ts'
import { chosenHost } from './stage-labels.ts'
import { hostsRunning } from './stage-plan.ts'

/** A run server counts the busy processors by the reports that it has received since it last started. */
export function describeLoads(lesson: Lesson): void {
  const tables = new Map<string, Map<EntityId, number>>()
  for (const record of lesson.records('hostNews', 'crash')) {
    const loads = tables.get(record.host) ?? new Map<EntityId, number>()
    tables.set(record.host, loads)
    if (record.type === 'crash') loads.clear()
    else loads.set(lesson.trace.parentOf(record.manager), record.load)
    const busy = [...loads.values()].filter((load) => load > 0).length
    const text = busy > 0 ? `${busy} busy` : ''
    if (record.type !== 'crash') lesson.status(record, record.host, text)
    // Unlike a status, a row can leave out the counts that would only flash by.
    if (lesson.setup.otherUsers)
      lesson.row(record.index, record.host, 'Load', text ? [text] : [], { stageOnly: true })
  }
}

/** A run server shows its latest answer. */
export function describeRunServer(lesson: Lesson): void {
  const [server] = hostsRunning(lesson, 'run-server')
  if (!server) return
  const show = (at: RecordIndex, text: string): void =>
    lesson.row(at, server, 'Choice', [text], { stageOnly: true })
  const answers = lesson.packets.flatMap((packet) => {
    const host = chosenHost(lesson, packet)
    return host ? { at: packet.sent, text: `chose ${host}` } : []
  })
  const restarts = lesson.records('reboot').filter(({ host }) => host === server)
  const starts = [0, ...restarts.map(({ index }) => index)].map((at) => ({
    at,
    text: 'ready',
  }))
  for (const { at, text } of [...starts, ...answers].sort((a, b) => a.at - b.at)) show(at, text)
}
