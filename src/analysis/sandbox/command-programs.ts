/** The programs that the commands of a session start, on whichever machine. */
import { cached } from '../../base/cached.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { recordsOf } from '../lesson/records.ts'

export interface CommandProgram {
  readonly command: number
  readonly host: string
  readonly line: string
  readonly at: RecordIndex
  end: RecordIndex
}

const programsOf = cached((trace: Trace): CommandProgram[] => {
  const all: CommandProgram[] = []
  const running = new Map<EntityId, CommandProgram>()
  for (const record of recordsOf(trace, ['taskBegun', 'taskEnded', 'processDestroyed'])) {
    const { entity, host, index } = record
    const current = running.get(entity)
    if (current) current.end = index
    running.delete(entity)
    if (record.type !== 'taskBegun') continue
    const begun = { command: record.command, host, line: record.line, at: index, end: NONE }
    all.push(begun)
    running.set(entity, begun)
  }
  return all
})

/** Those that run after `prefix` records. */
export const programsAt = (trace: Trace, prefix: number): CommandProgram[] =>
  programsOf(trace).filter(({ at, end }) => at < prefix && prefix <= end)
