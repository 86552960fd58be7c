/** Each machine's log at a cursor: which records are forced, durable, volatile or lost. */

import type { EntityId, RecordIndex, Trace } from '../../../analysis/api.ts'
import { EntityType, NONE } from '../../../analysis/api.ts'
import type { RunSetup } from '../../../simulation/trace/setup.ts'

/** Only the latest records are shown. */
const ROWS_MAX = 60

export type DurableState = 'writing' | 'memory' | 'disk' | 'lost'

export interface LoggedRecord {
  /** Its number in its log. */
  readonly number: number
  readonly text: string
  readonly forced: boolean
  readonly state: DurableState
  /** The trace record that appended it. */
  readonly record: RecordIndex
}

export interface DiskLog {
  readonly entity: EntityId
  readonly host: string
  readonly records: readonly LoggedRecord[]
}

const STATE_WORDS: Readonly<Record<DurableState, string>> = {
  writing: 'on its way to the disk',
  memory: 'in memory only',
  disk: 'on the disk',
  lost: 'lost in the crash',
}

export function durableWords({ forced, state }: LoggedRecord): string {
  return `${forced ? 'forced' : 'not forced'}, ${STATE_WORDS[state]}`
}

function logOf(trace: Trace, host: EntityId): EntityId | undefined {
  return trace.childrenOf(host).find((each) => trace.typeOf(each) === EntityType.log)
}

export const hasDiskLogs = (trace: Trace, setup: RunSetup): boolean =>
  setup.hosts.some(({ entity }) => logOf(trace, entity) !== undefined)

export function diskLogsAt(trace: Trace, setup: RunSetup, prefix: number): readonly DiskLog[] {
  return setup.hosts.flatMap(({ entity: host, name }) => {
    const entity = logOf(trace, host)
    return entity === undefined
      ? []
      : [{ entity, host: name, records: recordsOf(trace, entity, host, prefix) }]
  })
}

function recordsOf(
  trace: Trace,
  log: EntityId,
  host: EntityId,
  prefix: number,
): readonly LoggedRecord[] {
  const crashes = trace.recordsOf(host, 0, prefix).filter((i) => trace.read(i).type === 'crash')
  const shown: LoggedRecord[] = []
  let next = 0
  for (const i of [...trace.recordsOf(log, 0, prefix), NONE]) {
    while (next < crashes.length && (crashes[next] as RecordIndex) < i) {
      losesMemory(shown)
      next++
    }
    if (i !== NONE) take(trace, i, shown)
  }
  return shown.slice(-ROWS_MAX)
}

function losesMemory(shown: LoggedRecord[]): void {
  shown.forEach((each, at) => {
    if (each.state !== 'disk') shown[at] = { ...each, state: 'lost' }
  })
}

function take(trace: Trace, i: RecordIndex, shown: LoggedRecord[]): void {
  const record = trace.read(i)
  if (record.type === 'logWritten') {
    shown.forEach((each, at) => {
      if (each.number <= record.sequence && each.state !== 'lost')
        shown[at] = { ...each, state: 'disk' }
    })
    return
  }
  // The write completed just before a crash.
  if (record.type === 'logFound') {
    const at = shown.findLastIndex((each) => each.number === record.sequence)
    if (at >= 0) shown[at] = { ...(shown[at] as LoggedRecord), state: 'disk' }
    return
  }
  if (record.type !== 'logForced' && record.type !== 'logAppended') return
  const { sequence: number, contents: text } = record
  const forced = record.type === 'logForced'
  shown.push({ number, text, forced, state: forced ? 'writing' : 'memory', record: i })
}
