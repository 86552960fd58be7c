/** The cable of each site. They lie on one line, which is the layout's `bus`, and meet at the gateway. */
import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { runsShell } from '../../../../simulation/trace/terminal.ts'
import type { Box, Point } from '../sketch.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'

/** In a system with a shell, a click on the cable opens the menu that cuts it. */
export const hasCableMenu = ({ setup }: LessonModel): boolean => runsShell(setup)

export const gatewayOf = ({ plan, machines }: StageLayout): PlacedMachine | undefined =>
  plan.secondSite &&
  [...machines.values()].find(({ node }) => node.name === plan.secondSite?.gateway)

export const dropOf = ({ port, bends = [], tap }: PlacedMachine): Point[] => [port, ...bends, tap]

/** They are in the order of the run's networks. */
export function cablesOf(layout: StageLayout, bus: Box): Box[] {
  const box = gatewayOf(layout)?.box
  if (!box) return [bus]
  const x = box.x + box.width
  return [
    { ...bus, width: box.x - bus.x },
    { ...bus, x, width: bus.x + bus.width - x },
  ]
}
