/** The latest commands, with the machines that served each and how it ended. */
import type { Chip, FigureSource, Lesson } from '../../../analysis/api.ts'
import { hostName, pushTo } from '../../../analysis/api.ts'
import { messageNamer } from './message-names.ts'
import { packetTopics } from './transactions.ts'
import { commandTopic } from './work.ts'

const ROWS = 5
/** Replies that show that a machine did the work, and was not just found or asked. */
/** The answer to a READ has no name. */
const SERVED: readonly (string | undefined)[] = ['', 'ACK', 'DONE', 'EXIT', 'NAMES']

export function commandTable(lesson: Lesson): FigureSource {
  const { trace, packets } = lesson
  const [nameOf, topicsOf] = [messageNamer(lesson), packetTopics(lesson)]
  const servers = new Map<string, { index: number; host: string }[]>()
  for (const packet of packets)
    if (packet.isReply && SERVED.includes(nameOf(packet)?.name))
      pushTo(servers, topicsOf(packet)[0] ?? '', {
        index: packet.sent,
        host: hostName(trace, packet.from),
      })
  const begun = lesson.records('commandBegun')
  const ends = new Map(lesson.records('commandEnded').map((record) => [record.command, record]))
  return (now) => ({
    type: 'table',
    title: 'Commands, and the machines that served them',
    columns: ['Served by', 'Result'],
    rows: now.past(begun, ROWS).map(({ command, line }) => {
      const hosts = new Set(
        now.past(servers.get(commandTopic(command)) ?? []).map(({ host }) => host),
      )
      const end = ends.get(command)
      const result: Chip =
        !end || end.index >= now.prefix
          ? { text: 'running', tone: 'pending' }
          : end.status === 0
            ? { text: 'works', tone: 'reply' }
            : { text: 'fails', tone: 'loss' }
      const served: Chip =
        hosts.size > 0
          ? { text: [...hosts].join(', '), tone: 'request' }
          : { text: 'none', tone: 'muted' }
      return { label: line, cells: [served, result] }
    }),
  })
}
