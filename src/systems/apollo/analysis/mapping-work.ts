/** What became of each use of the mapped object. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { done, failed, OpenOperations } from '../../../analysis/api.ts'

const LABELS: Readonly<Record<string, string>> = {
  scanning: 'scan',
  updating: 'update',
  reading: 'read',
}

const KINDS = [
  'mappingOpened',
  'mappingClosed',
  'mappedFault',
  'mappedLoad',
  'mappedStore',
  'homeUpdated',
  'received',
] as const

interface Use {
  value: number
  hasFaulted?: boolean
  /** The update that its cached page lacks. */
  missed?: LessonRecord | undefined
  isStored?: boolean
}

function fateOf(
  { host, outcome }: LessonRecord<'mappingClosed'>,
  label: string | undefined,
  { value, missed, isStored }: Use,
): Fate {
  if (outcome !== 'done')
    return failed(
      outcome === 'unreachable' ? 'fails' : `fails: ${outcome}`,
      `${host}’s ${label} fails${isStored ? ', although the home node has stored it' : ''}`,
    )
  if (label === 'scan') return done('finishes', `${host} finishes its scan`)
  if (label === 'update') return done(`writes ${value}`, `${host} sets the counter to ${value}`)
  const read = done(`reads ${value}`, `${host} reads the ${missed ? 'stale ' : ''}value ${value}`)
  return missed ? { ...read, isWrong: true, restsOn: [missed.index] } : read
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const operations = new OpenOperations(work)
  const uses = new Map<EntityId, Use>()
  let update: LessonRecord<'homeUpdated'> | undefined
  let served: Use | undefined
  for (const record of lesson.records(...KINDS)) {
    const { type, entity } = record
    const use = uses.get(type === 'received' ? lesson.trace.parentOf(entity) : entity)
    if (type === 'mappingOpened') {
      operations.begin(record, LABELS[record.purpose] ?? record.purpose, 'accesses')
      uses.set(entity, { value: 0 })
    } else if (type === 'homeUpdated') {
      update = record
      if (served) served.isStored = true
    } else if (!use) continue
    else if (type === 'received') served = use
    else if (type === 'mappedFault') use.hasFaulted = true
    else if (type === 'mappingClosed')
      operations.end(record, fateOf(record, operations.get(entity)?.label, use))
    else {
      use.value = record.value
      use.missed = !use.hasFaulted && record.value !== update?.value ? update : undefined
    }
  }
  operations.leaveWaiting('the home node')
}
