/** The commands of a session, of the real user and of the simulated ones. */
import { cached } from '../../base/cached.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { isSimulatedCommand } from '../../simulation/trace/other-users.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { recordsOf } from '../lesson/records.ts'

/** The last replies of a commit arrive this soon after its prompt. */
export const LAST_REPLIES_NS = 50 * NS_PER_MS

export interface TypedCommand {
  readonly command: number
  readonly host: string
  readonly line: string
  readonly at: RecordIndex
  /** When the prompt returns or the workstation crashes. NONE if neither happens. */
  end: RecordIndex
  /** How it ends. One that its workstation's crash interrupts may or may not have had its effect. */
  outcome: 'done' | 'failed' | 'interrupted' | undefined
}

/** In the order in which they begin, without empty lines. */
export const typedCommandsOf = cached((trace: Trace) => {
  const all: TypedCommand[] = []
  const running = new Map<string, TypedCommand>()
  for (const record of recordsOf(trace, ['commandBegun', 'commandEnded', 'crash'])) {
    const { type, host, index } = record
    const current = running.get(host)
    running.delete(host)
    if (type === 'commandBegun' && record.line.trim() !== '') {
      const { command, line } = record
      const begun = { command, host, line: line.trim(), at: index, end: NONE, outcome: undefined }
      all.push(begun)
      running.set(host, begun)
    } else if (current) {
      current.end = index
      if (type === 'commandEnded') current.outcome = record.status === 0 ? 'done' : 'failed'
      else current.outcome = 'interrupted'
    }
  }
  const simulated = all.filter(({ command }) => isSimulatedCommand(command))
  return {
    all,
    own: all.filter(({ command }) => !isSimulatedCommand(command)),
    simulated,
    /** Those of the simulated users that end, in the order in which they do. */
    results: simulated.filter(({ end }) => end !== NONE).sort((a, b) => a.end - b.end),
  }
})

export const endNsOf = (trace: Trace, { end }: TypedCommand): number =>
  end === NONE ? trace.simulatedNs : trace.time(end)
