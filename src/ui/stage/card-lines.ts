/** Lines on a machine under its processes: its disks, what its programs hold, and who has a message on the way. */
import type { StageHost } from '../../analysis/stage/stage-model.ts'
import type { Box } from './label-places.ts'
import { rect, type Scene, words } from './scene.ts'

export interface CardLine {
  readonly entity: number
  readonly name: string
  /** What it is called where there is no room for its name. */
  readonly brief?: string
  readonly value: string
  /** The record that gave it this value; -1 for what is never marked as just changed. */
  readonly changedAt: number
}

export function diskLines({ disks }: StageHost): readonly CardLine[] {
  return disks.map(({ entity, name, word }) => ({ entity, name, value: word, changedAt: -1 }))
}

/** Variables, then aliens. */
export function heldLines({ variables, aliens }: StageHost): readonly CardLine[] {
  return [
    ...variables,
    ...aliens.map(({ entity, name, stands, state }) => ({
      entity,
      name: stands ? `alien for ${stands}` : name,
      brief: 'alien',
      value: state,
      changedAt: -1,
    })),
  ]
}

/** px of a line with its whole name. */
export function lineWidth(scene: Scene, { name, value }: CardLine): number {
  return scene.width(name, 'note') + scene.width(value, 'note', true) + 27 * scene.unit
}

/** As many as there are rows for: the name at the left, the value at the right. */
export function drawLines(
  scene: Scene,
  { name: host }: StageHost,
  lines: readonly CardLine[],
  box: Box,
  step: number,
): void {
  const u = scene.unit
  const count = Math.max(0, Math.floor(box.h / step + 0.05))
  lines.slice(0, count).forEach(({ entity, name, brief = '', value, changedAt }, i) => {
    const row = { x: box.x, y: box.y + i * step, w: box.w, h: step - 2 * u }
    const base = row.y + row.h / 2 + scene.drop('note')
    const changed = changedAt >= scene.input.since
    const parts = [
      rect('row', changed ? 'row changed' : 'row', row, 4 * u),
      words('value', 't-note2 end b ink', row.x + row.w - 10 * u, base, value),
    ]
    const room = row.w - scene.width(value, 'note', true) - 26 * u
    const called = [name, brief].find((each) => each && scene.width(each, 'note') < room)
    if (called) parts.push(words('name', 't-note2', row.x + 10 * u, base, called))
    const says = `${name} on ${host}: ${value}${changed ? ', just changed' : ''}`
    scene.add('cards', scene.tracedObject(entity, 'part', says, row, 4 * u, parts))
  })
}
