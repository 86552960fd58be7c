/** Tells when so many requests wait in a sandbox that their retransmissions flood the network. */

import { countBelow } from '../../base/search.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { LessonModel } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import { machineNamer } from '../lesson/work.ts'
import { joinWithAnd } from '../wording/describe-intervention.ts'

/** A deadlock or a crash that a user stages holds up fewer operations. */
const MANY = 10
const SECOND_NS = 1000 * NS_PER_MS

/** Empty unless the system is overloaded at `nowNs`. It counts only the records before `prefix`. */
export function overloadSentence(model: LessonModel, prefix: number, nowNs: number): string {
  const { trace } = model
  const from = trace.firstAt(Math.max(0, nowNs - SECOND_NS))
  const recent = (kind: 'duplicate' | 'aliensFull'): RecordIndex[] => {
    const all = indexesOf(trace, kind)
    return all.slice(countBelow(all, from), countBelow(all, prefix))
  }
  const [repeated, dropped] = [recent('duplicate'), recent('aliensFull')]
  const requests = new Set(
    repeated.map((at) => trace.within(trace.entity(at), EntityType.exchange)),
  )
  if (requests.size < MANY) return ''
  const waiting = model
    .work()
    .operations.filter(({ start, end }) => start < prefix && prefix <= end)
  if (waiting.length < MANY) return ''
  const full = new Set(dropped.map((at) => trace.field(at, 'aliensFull', 'receiver')))
  const names = [...full].map((host) => machineNamer(model)(trace.nameOf(host))).sort()
  const drops = full.size > 0 ? ` ${joinWithAnd(names)} had no room for further requests.` : ''
  return `The system is overloaded: ${waiting.length} operations are waiting, and ${repeated.length} repeated requests arrived in the last second.${drops}`
}
