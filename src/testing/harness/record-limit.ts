import { onTestFinished } from 'vitest'
import { LIMITS } from '../../scenario/document/limits.ts'

/** Lowers the limit until the test ends, because a run needs several seconds to reach the real one. */
export function limitRecordsTo(records: number): void {
  const usual = LIMITS.records
  Object.assign(LIMITS, { records })
  onTestFinished(() => void Object.assign(LIMITS, { records: usual }))
}
