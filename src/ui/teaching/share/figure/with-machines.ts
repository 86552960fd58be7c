/** Adds each run's machines above its chart, which keeps its size. */

import type { PictureRun } from '../../../drawing/picture/moment.ts'
import { type Panel, type Size, sceneOf } from '../../../drawing/picture/scene.ts'

export const MACHINES_ROOM = { width: 900, height: 340 }

/** The machines that the chart omits are faded. */
export function machinesOf({ model, cursor, step }: PictureRun, width: number): Panel[] {
  const omitted = step?.show?.plan?.omittedHosts ?? []
  const machines = model.cards.flatMap(({ host, name }) => (omitted.includes(host) ? [] : name))
  const show = { ...step?.show, cards: true, ...(omitted.length > 0 && { machines }) }
  const run = { model, cursor, step: { to: cursor, figures: ['topology'], show } }
  const room = { ...MACHINES_ROOM, width: Math.min(width, MACHINES_ROOM.width) }
  return sceneOf([run], undefined, room).map((panel) => ({
    ...panel,
    x: panel.x + (width - room.width) / 2,
  }))
}

export function withMachines(
  runs: readonly PictureRun[],
  { width, height }: Size,
  charts: readonly Panel[],
): [Size, Panel[]] {
  const panels = runs.flatMap((run, i) => {
    const own = charts.filter(({ comparedRun }) => comparedRun === i + 1)
    const moved = (some: readonly Panel[], by: number): Panel[] =>
      some.map((panel) => ({ ...panel, y: panel.y + i * MACHINES_ROOM.height + by }))
    const headings = run.title ? 1 : 0
    return [
      ...moved(own.slice(0, headings), 0),
      ...moved(machinesOf(run, width), own[headings]?.y ?? 0),
      ...moved(own.slice(headings), MACHINES_ROOM.height),
    ]
  })
  return [{ width, height: height + runs.length * MACHINES_ROOM.height }, panels]
}
