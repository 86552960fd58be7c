/** What a crash does to the writes in progress, and why a block cannot be read. */

import { groupBy } from '../../../base/group-by.ts'
import { DISK_STATES, Field } from '../../../simulation/trace/fields.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import { blockName } from '../../wording/describe-disk.ts'
import type { LessonRecord } from '../description.ts'
import type { ReasonContext } from './context.ts'

const DAMAGES: Readonly<Record<string, string>> = {
  blockTorn: 'a write to that block was torn, so its checksum is wrong',
  blockDecayed: 'that block has decayed, so its checksum is wrong',
  diskReplaced: 'that disk is new, and the block is still blank',
}

export function addDiskReasons({ lesson, state, outageBefore }: ReasonContext): void {
  const { trace } = lesson
  const damage = new Map<string, LessonRecord>()
  const replacements = new Map<EntityId, LessonRecord>()
  const named = groupBy(lesson.records('blockNamed'), ({ entity }) => trace.parentOf(entity))
  const kinds = ['blockTorn', 'blockDecayed', 'diskReplaced', 'diskDropped', 'diskClose'] as const
  for (const record of lesson.records(...kinds)) {
    const { index, entity, type } = record
    if (type === 'diskReplaced') {
      replacements.set(entity, record)
      continue
    }
    if (type === 'diskClose' && record.outcome === 'done') continue
    const request = type === 'diskClose' ? trace.read(record.span, 'diskOpen') : record
    const name = blockName(trace, entity, request.block, index)
    const isNamed = name !== `block ${request.block}`
    // A disk's only named block needs no name.
    const isAlone = new Set(named.get(entity)?.map((each) => each.entity)).size === 1
    const place = `on ${trace.localName(entity).replace(/^disk(?=\d)/, 'disk ')}`
    const block = isNamed ? `the block ${isAlone ? place : `“${name}”`}` : name
    const key = `${entity} ${request.block}`
    const outage = outageBefore(entity, index)
    const crash = outage && outage.end > index ? outage.at : undefined
    if (type === 'blockTorn' || type === 'blockDecayed') damage.set(key, record)
    if (type === 'blockTorn' && record.because === NONE)
      state(crash ?? index, entity, [
        `leaves ${block} half written`,
        'the power failed in the middle of writing it',
      ])
    else if (type === 'diskClose' && record.outcome === 'badChecksum') {
      const [harm, replacement] = [damage.get(key), replacements.get(entity)]
      const cause = (harm?.index ?? -1) > (replacement?.index ?? -1) ? harm : replacement
      const reason = DAMAGES[cause?.type ?? ''] ?? 'that block’s checksum is wrong'
      state(index, entity, [`cannot read ${block}`, reason], [cause])
    } else if (crash !== undefined && 'access' in request && request.access === 'write') {
      const isUntouched =
        type === 'diskDropped' ||
        DISK_STATES[trace.value(entity, Field.diskState, crash) ?? 0] !== 'transferring'
      const write = isNamed ? `its write of ${block}` : 'a disk write'
      if (isUntouched && (type !== 'diskClose' || record.outcome === 'powerLost'))
        state(crash, entity, [`loses ${write}`, 'the disk’s head has not yet reached that block'])
    }
  }
}
