/** The names of a session's levels. Each is that of a process, so a later fault or another terminal's work leaves it alone. */
import type { EntityId, LessonRecord, Trace } from '../../../../analysis/api.ts'
import { cached, groupBy, recordsOf } from '../../../../analysis/api.ts'
import { type LevelKind, levelName } from '../../../../analysis/inside/level.ts'
import { transactionsOf } from '../transactions.ts'
import { commandTopic } from '../work.ts'

export type Command = LessonRecord<'commandBegun'>

/** A process's second command or transaction has `:2` after the name of the process. */
function byName<T>(
  trace: Trace,
  kind: LevelKind,
  all: readonly T[],
  processOf: (each: T) => EntityId,
): Map<string, T> {
  return new Map(
    [...groupBy(all, (each) => levelName(kind, trace.nameOf(processOf(each))))].flatMap(
      ([name, own]) => own.map((each, i) => [i === 0 ? name : `${name}:${i + 1}`, each] as const),
    ),
  )
}

export const namesOf = cached((trace: Trace) => {
  const typed = recordsOf(trace, ['commandBegun']).filter(({ line }) => line.trim() !== '')
  const commands = byName(trace, 'command', typed, ({ entity }) => entity)
  const transactions = byName(trace, 'transaction', transactionsOf(trace), (each) => each.process)
  const byTopic = new Map([
    ...[...commands].map(([name, { command }]) => [commandTopic(command), name] as const),
    ...[...transactions].flatMap(([name, { topic, ids }]) =>
      [topic, ...ids].map((each) => [each, name] as const),
    ),
  ])
  return { typed, commands, transactions, byTopic }
})
