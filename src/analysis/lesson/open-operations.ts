/** Pairs the records that begin and end operations, for descriptions that read a run in one pass. */
import type { Fate } from '../../simulation/trace/work.ts'
import type { LessonRecord } from './description.ts'
import type { WorkDraft } from './work.ts'

interface Begun {
  readonly start: LessonRecord
  readonly label: string
  readonly plural: string
}

/** The key is the record's process by default, which suits one operation at a time. */
export class OpenOperations {
  private readonly open = new Map<number, Begun>()
  private readonly work: WorkDraft

  constructor(work: WorkDraft) {
    this.work = work
  }

  get(key: number): Begun | undefined {
    return this.open.get(key)
  }

  /** It does nothing at a retry of an open operation. */
  begin(start: LessonRecord, label: string, plural: string, key: number = start.entity): void {
    if (!this.open.has(key)) this.open.set(key, { start, label, plural })
  }

  /** The operation rests on the last decision that its process has stated meanwhile. */
  end(end: LessonRecord, fate: Fate, key: number = end.entity): void {
    const begun = this.open.get(key)
    if (!begun) return
    this.open.delete(key)
    const { start, ...names } = begun
    const settling = this.work.statedBy(key, start, end).at(-1)
    const restsOn = [...(fate.restsOn ?? []), settling?.at, end]
    this.work.operation(start, end, start.host, { ...names, ...fate, restsOn })
  }

  /** Declares those that have not ended. */
  leaveWaiting(
    result: string,
    groundsOf = (_start: LessonRecord): LessonRecord[] => [],
    isUnderWay?: true,
  ): void {
    for (const { start, ...names } of this.open.values()) {
      const fate = { state: 'waiting', result, restsOn: groundsOf(start), isUnderWay } as const
      this.work.operation(start, undefined, start.host, { ...names, ...fate })
    }
  }
}
