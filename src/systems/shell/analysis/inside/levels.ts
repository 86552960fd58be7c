/** The commands and transactions of a session, as levels that the user can look inside. */
import type { Lesson } from '../../../../analysis/api.ts'
import { countWhile } from '../../../../analysis/api.ts'
import { levelName, type MovedData } from '../../../../analysis/inside/level.ts'
import { isSimulatedCommand } from '../../../../simulation/trace/other-users.ts'
import { startOf } from '../transactions.ts'
import { commandTopic } from '../work.ts'
import { commandLevel, firstTransactionOf } from './command.ts'
import { namesOf } from './names.ts'
import { transactionLevel } from './transaction.ts'

const ENCODING =
  'The total exceeds the file’s size, because its name and version are added, and each newline is encoded in two bytes.'

/** By the code of the request. */
const MOVED_DATA: Readonly<Record<string, MovedData>> = {
  'ready for pages': {
    label: 'PAGE',
    about: 'Here the data is the program’s pages, and then its kernel state.',
  },
  stage: { about: `The first 1,024 bytes come with the request. ${ENCODING}` },
  'read entry': { about: `The last 1,024 bytes come with the reply. ${ENCODING}` },
}

/** `topics` has those of each packet, by its entity. */
export function describeLevels(
  lesson: Lesson,
  topics: ReadonlyMap<number, readonly string[]>,
): void {
  const { trace } = lesson
  const { typed, commands, transactions, byTopic } = namesOf(trace)
  const own = typed.filter(({ command }) => !isSimulatedCommand(command))
  lesson.levels({
    named: (model, kind, entity) => {
      const name = levelName(kind, entity)
      const [command, transaction] = [commands.get(name), transactions.get(name)]
      if (command) return commandLevel(lesson, model, name, command)
      return transaction && transactionLevel(lesson, model, name, transaction)
    },
    ofTopic: (topic) => byTopic.get(topic),
    ofPacket: (packet) => {
      const [command = '', ...others] = topics.get(packet) ?? []
      const name = byTopic.get(others.at(-1) ?? '')
      const transaction = transactions.get(name ?? '')
      // A compiler reads its source long before the level of its transaction begins.
      const isWithin = transaction && (trace.recordsOf(packet)[0] ?? 0) >= startOf(transaction)
      return isWithin ? name : byTopic.get(command)
    },
    dataOf: (frame) => {
      const { request = '' } = lesson.packets.find(({ entity }) => entity === frame) ?? {}
      return MOVED_DATA[request]
    },
    offered: (prefix) => {
      const latest = own[countWhile(own, ({ index }) => index < prefix) - 1]
      if (!latest) return undefined
      const { command } = latest
      return firstTransactionOf(trace, command, prefix) ?? byTopic.get(commandTopic(command))
    },
  })
}
