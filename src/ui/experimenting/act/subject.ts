/** What a menu is about, in the picture's words. */
import { faultMenu, type Place } from '../../../analysis/faults/fault-menu.ts'
import { withDiagramNames } from '../../../analysis/lesson/diagram-names.ts'
import { instantWords } from '../../../analysis/lesson/lane-events.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { machineName } from '../../../analysis/lesson/work.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import type { ActionMenu } from '../../store/action-menu.ts'
import { machineOf } from './picked-entity.ts'

export function titleOf(model: LessonModel, place: Place, menu: ActionMenu): string {
  const { subject, receiver, isOnLane, time } = menu
  if (!subject) return `Machines and messages · ${shortTime(time)}`
  const { entity } = subject
  const id = model.trace.find(entity)
  if (machineOf(model, entity) !== entity) {
    const title = faultMenu(place, entity)?.title ?? entity
    return withDiagramNames(model, id, `${title}${receiver ? ` at ${receiver}` : ''}`)
  }
  const name = machineName(model, id)
  if (isOnLane) return `${name}, ${instantWords(model, entity, time)}`
  const role = latest(model.cards.find(({ id }) => id === entity)?.roles ?? [], place.prefix)?.text
  return role && name === entity ? `${capital(role)} ${name}` : name
}
