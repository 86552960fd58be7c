/** Figures for every run with logs or locks. */
import type { Figure, Lesson, Tone } from '../../../analysis/api.ts'
import { userNames } from '../../../analysis/api.ts'
import {
  type DiskLog,
  type DurableState,
  diskLogsAt,
  durableWords,
  hasDiskLogs,
} from './disk-logs.ts'
import { findCycle, hasLocks, type LockWaits, lockWaitsAt } from './lock-waits.ts'

const TONES: Readonly<Record<DurableState, Tone>> = {
  disk: 'plain',
  writing: 'pending',
  memory: 'muted',
  lost: 'loss',
}

function logsFigure(logs: readonly DiskLog[], named: (text: string) => string): Figure {
  const rows = logs.flatMap(({ host, records }) =>
    records.map((each) => ({
      label: `${host} #${each.number}`,
      machine: host,
      cells: [
        { text: named(each.text), tone: TONES[each.state], record: each.record },
        { text: durableWords(each), tone: TONES[each.state] },
      ],
    })),
  )
  return { type: 'table', title: rows.length > 0 ? 'Log records' : 'No log has a record yet', rows }
}

function locksFigure(locks: readonly LockWaits[], named: (text: string) => string): Figure {
  const cycle = findCycle(locks)
  const toneOf = (...names: readonly string[]): Tone =>
    names.some((name) => cycle?.includes(name)) ? 'loss' : 'plain'
  const usual = locks.length > 0 ? 'Locks' : 'No lock is held'
  return {
    type: 'table',
    title: cycle ? `Deadlock of ${named(cycle.join(' and '))}` : usual,
    columns: ['holder', 'waiting'],
    rows: locks.map(({ item, host, holders, isShared, waiters }) => ({
      label: `${item} on ${host}`,
      machine: host,
      cells: [
        holders.length > 0
          ? {
              text: named(holders.join(', ')) + (isShared ? ' (shared)' : ''),
              tone: toneOf(...holders),
            }
          : '',
        waiters.length > 0 ? { text: named(waiters.join(', ')), tone: toneOf(...waiters) } : '',
      ],
    })),
  }
}

export function describeLesson(lesson: Lesson): void {
  const { trace, setup } = lesson
  const named = userNames(lesson)
  if (hasLocks(trace, setup))
    lesson.figure('lock-table', ({ prefix }) =>
      locksFigure(lockWaitsAt(trace, setup, prefix), named),
    )
  if (hasDiskLogs(trace, setup))
    lesson.figure('disk-logs', ({ prefix }) => logsFigure(diskLogsAt(trace, setup, prefix), named))
}
