/** Processes as circles inside their machines. The members of a group stand in the upper row, within its outline. */
import { isCutOff, partitionsAt, sideOf } from '../../../../analysis/lesson/cable.ts'
import { capital } from '../../../../analysis/wording/names.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { type ChipView, cardView, current } from '../machines/card-view.ts'
import type { Moment } from '../moment.ts'
import { type Box, boxAround, centreOf, type Sketch } from '../sketch.ts'
import { TONES } from '../tones.ts'
import { PROCESS_ROW, TYPE } from './kit.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'
import { union } from './slots.ts'

const DIAMETER = 36
const SMALL_TYPE = 13
const STATE_TYPE = 11.5
const PADDING = 4
const CORNER = 14

interface PlacedProcess {
  readonly chip: ChipView
  readonly group: string | undefined
  readonly circle: Box
  /** Its machine's part of the row. */
  readonly row: Box
  readonly columnWidth: number
  /** Its machine's index among its neighbours. */
  readonly place: number
}

/** The number at the end of a name gives the column, so that a process stays in place when another one exits. */
function columnsOf(chips: readonly ChipView[], room: number): number[] {
  const numbered = chips.map(({ name }) => (Number(/\d+$/.exec(name)?.[0]) - 1) % room)
  const fits = numbered.every((column, i) => column >= 0 && numbered.indexOf(column) === i)
  return fits ? numbered : chips.map((_, i) => i)
}

function processesOf(
  moment: Moment,
  { node, slot }: PlacedMachine,
  place: number,
): PlacedProcess[] {
  const placed = slot.things.find(({ thing }) => thing.as === 'processes')
  if (!placed) return []
  const {
    box,
    thing: { room = 1 },
  } = placed
  const { chips } = cardView(moment, node)
  const memberships = current(node.memberships, moment.prefix)
  const columns = columnsOf(chips, room)
  const columnWidth = box.width / Math.max(room, chips.length)
  return chips.map((chip, i) => {
    const id = moment.model.trace.find(chip.entity ?? '')
    const group = chip.entity && memberships.find(({ entity }) => entity === id)?.group
    const row = { ...box, y: box.y + (group ? 0 : box.height - PROCESS_ROW), height: PROCESS_ROW }
    const x = box.x + ((columns[i] ?? i) + 0.5) * columnWidth
    const circle = boxAround([x, row.y + PADDING + DIAMETER / 2], DIAMETER, DIAMETER)
    return { chip, group, circle, row, columnWidth, place }
  })
}

/** One box for each run of neighbouring machines, so that none covers a machine without a member. */
function piecesOf(members: readonly PlacedProcess[]): Box[] {
  const pieces: Box[][] = []
  for (const [i, { place, row }] of members.entries())
    if (place - (members[i - 1]?.place ?? Number.NEGATIVE_INFINITY) > 1) pieces.push([row])
    else pieces.at(-1)?.push(row)
  return pieces.map(union)
}

/** A line joins the pieces of an outline. */
function drawOutline(
  sketch: Sketch,
  group: string,
  members: readonly PlacedProcess[],
  dashed: boolean,
): void {
  const box = union(members.map(({ row }) => row))
  const paint = { stroke: 'group', weight: 2, dashed } as const
  const pieces = piecesOf(members)
  for (const [i, piece] of pieces.entries()) {
    const [next, y] = [pieces[i + 1], centreOf(piece)[1]]
    if (next) sketch.path(`M${piece.x + piece.width},${y}H${next.x}`, paint)
    sketch.rect(piece, { ...paint, fill: 'group-tint' }, CORNER)
  }
  sketch.text([box.x + PADDING, box.y - SMALL_TYPE / 2 - 3], capital(group), {
    size: SMALL_TYPE,
    bold: true,
    ink: 'group-ink',
  })
}

function drawProcess(sketch: Sketch, { chip, circle, columnWidth }: PlacedProcess): void {
  const { name, tone, state = '', entity, description, matches } = chip
  const { ink, ...paint } = TONES[tone]
  const [x, y] = centreOf(circle)
  sketch.keyed(entity ?? name, () => {
    sketch.rect(
      circle,
      { ...paint, ...(tone === 'group' && { fill: 'surface' }), weight: 2 },
      DIAMETER / 2,
    )
    sketch.text([x, y], name, { size: TYPE, bold: true, anchor: 'middle', ink, room: DIAMETER - 4 })
    const style = { size: STATE_TYPE, anchor: 'middle', ink: 'ink', room: columnWidth } as const
    sketch.text([x, y + (DIAMETER + STATE_TYPE) / 2 + 1], state, style)
  })
  sketch.highlight(circle, matches, DIAMETER / 2)
  sketch.say(`Process ${description}`)
  if (entity) sketch.targets.push({ type: 'chip', entity, label: name, description, box: circle })
}

/** The runs of neighbouring machines that no partition separates. */
function connectedRuns({ model, prefix }: Moment, layout: StageLayout): PlacedMachine[][] {
  const partitions = partitionsAt(model, prefix)
  const runs: PlacedMachine[][] = []
  for (const machine of layout.machines.values()) {
    const run = runs.at(-1)
    if (run?.[0] && sideOf(partitions, run[0].node) === sideOf(partitions, machine.node))
      run.push(machine)
    else runs.push([machine])
  }
  return runs
}

/** A partition breaks an outline, because the members on each side then act as a group of their own. */
export function drawProcesses(sketch: Sketch, moment: Moment, layout: StageLayout): void {
  for (const run of connectedRuns(moment, layout)) {
    // The solid pieces on both sides of a dashed one still belong together.
    const isCutOffRun = run.some(({ node }) => isCutOff(moment.model, node.host, moment.prefix))
    const all = run.flatMap((machine, place) => processesOf(moment, machine, place))
    for (const [group, members] of groupBy(all, (each) => each.group))
      if (group)
        for (const row of groupBy(members, (each) => each.row.y).values())
          drawOutline(sketch, group, row, isCutOffRun)
    for (const process of all) drawProcess(sketch, process)
  }
}
