/** One machine on the stage: its shape, its name and its state. */

import { ringTimerOf } from '../../../../analysis/sandbox/ring-timer.ts'
import { capital } from '../../../../analysis/wording/names.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { MachineSet } from '../../../../simulation/trace/stage-plan.ts'
import type { DrawnMachine } from '../drawn.ts'
import { type CardView, cardView } from '../machines/card-view.ts'
import type { Moment } from '../moment.ts'
import {
  type Box,
  boxAround,
  centreOf,
  growBox,
  type Listed,
  overlap,
  type Sketch,
  type Target,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { TONES } from '../tones.ts'
import { boltOn, cornerOf, drawBody, drawBolt, drawTimerRing, TIMER_RING } from './bodies.ts'
import { type Drawing, drawThing, LARGE_TYPE, TYPE } from './kit.ts'
import type { PlacedMachine } from './layout.ts'
import { roughShare, timerWords } from './share-words.ts'
import { nameOf } from './slots.ts'
import { stateOf, stateOfThing, type Value } from './state.ts'

/** Two lines of this type fit in a member of a crowd. */
const SHARED_TYPE = 14

/** A disk that takes its colour from its own state survives its machine's crash. */
const showsCrash = ({ part, shape, colour }: MachineSet, { status }: CardView): boolean =>
  status?.power === 'crash' && !(part && shape === 'server' && colour)

/** The state that gives a machine its colour tells of its crash. A large value on a server's disk stays, so the first line tells instead. */
function crashLineOf({ node, slot }: PlacedMachine): string | undefined {
  const { shape, colour, inside = [] } = slot.set
  const isLarge = inside.some(({ state, large }) => state === colour && large)
  const isDurable = node.stageRows?.some(({ label, durable }) => label === colour && durable)
  return shape === 'server' && isLarge && isDurable ? inside[0]?.state : colour
}

function drawState(
  sketch: Sketch,
  moment: Moment,
  machine: PlacedMachine,
  view: CardView,
  isDark: boolean,
): Drawing[] {
  const { slot } = machine
  const drawings: Drawing[] = []
  const hasStatus = slot.things.some(({ thing }) => thing.state === 'status')
  for (const { thing, box, isInside } of slot.things) {
    const tellsCrash = showsCrash(slot.set, view) && thing.state === crashLineOf(machine)
    if (tellsCrash && hasStatus && thing.state !== 'status') continue
    const state = stateOfThing(moment, view, tellsCrash ? { state: 'status' } : thing)
    if (!state) continue
    const before = sketch.highlights.length
    const drawing = {
      sketch,
      thing: tellsCrash ? { state: 'status', large: thing.large ?? false } : thing,
      state,
      box,
      isOnInk: isInside && isDark,
      peers: slot.peers,
      alignedLabels: slot.things
        .filter((each) => thing.as === 'cells' && each.thing.as === 'cells' && each.box.x === box.x)
        .map((each) => each.thing.label ?? ''),
      facesLeft: !isInside && slot.side === 'right',
    }
    drawThing(drawing)
    drawings.push(drawing)
    if (sketch.highlights.length > before) continue
    sketch.highlight(boxAround(centreOf(box), box.width, box.height - 4), view.match(thing.state))
  }
  return drawings
}

/** A strip along the machine's foot, with a part in the colour of each value. */
function drawStripes(sketch: Sketch, box: Box, values: readonly Value[] = []): void {
  const [inset, height] = [box.width / 10, box.height / 10]
  const width = (box.width - 2 * inset) / values.length
  const y = box.y + box.height - 2 * height
  for (const [i, { tone }] of values.entries())
    sketch.rect({ x: box.x + inset + i * width, y, width, height }, { fill: TONES[tone].stroke }, 1)
}

function drawShape(
  sketch: Sketch,
  moment: Moment,
  machine: PlacedMachine,
  view: CardView,
): DrawnMachine {
  const { node, box, slot } = machine
  const { shape = 'node', colour = 'status', crowd, namedBy, stripes } = slot.set
  const isDown = showsCrash(slot.set, view)
  const hue = stateOf(moment, view, colour)?.values.at(-1)
  const tone = isDown ? 'crashed' : (hue?.tone ?? 'plain')
  const timer = crowd ? undefined : ringTimerOf(slot.set)
  const part = timer && stateOfThing(moment, view, timer)?.part
  if (part !== undefined) drawTimerRing(sketch, box, 1 - part)
  drawBody(
    sketch,
    shape,
    timer ? growBox(box, -TIMER_RING - 3) : box,
    tone,
    crowd ? box.width / 64 : 1,
  )
  if (stripes && !crowd) drawStripes(sketch, box, stateOf(moment, view, stripes)?.values)
  const style = {
    bold: true,
    anchor: 'middle',
    room: box.width - 6,
    ink: tone === 'strong' ? TONES.strong.ink : 'ink',
  } as const
  const [x, y] = centreOf(box)
  const newName = namedBy && stateOf(moment, view, namedBy)?.values.at(-1)?.text
  const name = newName && !crowd ? `${newName} (${node.name})` : nameOf(slot.set, node)
  // The highest number decides for the whole crowd. A user's longer name shrinks to fit.
  const highest = slot.nodes.findLast((each) => /\d$/.test(each.name)) ?? slot.nodes.at(-1)
  const nameSize = shape === 'node' ? LARGE_TYPE : TYPE + 3
  if (!crowd) sketch.text(slot.name, name, { ...style, size: nameSize })
  else if (textWidth(highest?.name ?? '', TYPE) <= style.room) {
    // In a crowd, the second name has a line of its own.
    const size = newName ? SHARED_TYPE : TYPE
    sketch.text([x, y - (newName ? 7 : 3)], node.name, { ...style, size })
    if (newName)
      sketch.text([x, y + 8], newName, { ...style, size, ink: TONES[hue?.tone ?? 'plain'].ink })
  }
  // The things beside a crowd are those of its first machine.
  const things =
    node === slot.nodes[0] ? drawState(sketch, moment, machine, view, tone === 'strong') : []
  const ring = timer && part !== undefined ? { part } : undefined
  if (isDown) {
    // Where the name fills the machine, as in a crowd or on a phone, the bolt stands on its corner.
    const bolt = centreOf(boltOn(box))
    const nameBox = boxAround(slot.name, textWidth(name, nameSize), nameSize)
    const isFull = !!crowd || overlap(nameBox, boxAround(bolt, 1, boltOn(box).height))
    drawBolt(sketch, isFull ? [box.x + box.width - 2, box.y] : bolt, isFull)
  }
  return { type: 'machine', name, isDown, colour: hue, ring, things, crowd: crowd && slot.nodes }
}

function thingText({ thing, state: { values, total, part } }: Drawing, view: CardView): string {
  const { state, as = 'value', label } = thing
  const name = label || (as === 'value' ? '' : state)
  if (as === 'processes') return view.chips.map(({ description }) => description).join(', ')
  if (as === 'timer') return part === undefined ? '' : timerWords(part, name)
  const text = as === 'votes' ? `${total || ''}` : values.map((each) => each.text).join(' ')
  return text && `${name} ${text}`.trim()
}

/** A button names only the state that is drawn, because the rest could give an answer away. */
function buttonName(title: string, shapes: readonly DrawnMachine[], view: CardView): string {
  const state = shapes.flatMap(({ isDown, colour, ring, things, crowd }) => {
    const texts = (crowd ? [] : things).map((each) => thingText(each, view))
    const hue = isDown ? 'crashed' : colour && colour.tone !== 'plain' && colour.text
    const isSaid = hue && texts.some((text) => text !== hue && text.includes(hue))
    return [!isSaid && hue, ...texts, ring && timerWords(ring.part)]
  })
  // The title begins with the role, which may also be drawn.
  const others = state.filter((text) => text && !title.startsWith(`${capital(text)} `))
  return [...new Set([title, ...others])].join(', ')
}

/** The state that only the stage draws, in words. */
function stageWords(moment: Moment, { node, slot }: PlacedMachine, view: CardView): string[] {
  const things = [...(slot.set.inside ?? []), ...(slot.set.outside ?? [])]
  return things.flatMap((thing) => {
    const { state: name, as } = thing
    if (as !== 'timer' && !node.stageRows?.some(({ label }) => label === name)) return []
    const { values = [], part } = stateOfThing(moment, view, thing) ?? {}
    const text =
      as === 'timer' && part !== undefined
        ? `${roughShare(1 - part)} left`
        : values.map((each) => each.text).join(' ')
    const isSaid = view.status?.text === text || view.chips.some((chip) => chip.name === text)
    return text && !isSaid ? `${name} ${text}` : []
  })
}

/** Returns all of its state in words, including what the stage does not draw. */
export function drawMachine(
  sketch: Sketch,
  moment: Moment,
  machine: PlacedMachine,
  parts: readonly PlacedMachine[],
): Listed {
  const { node, box, slot } = machine
  const { model } = moment
  const view = cardView(moment, node)
  const shapes = [machine, ...parts.filter((part) => part.node === node)]
  const [before, firstTarget] = [sketch.highlights.length, sketch.targets.length]
  const drawn: DrawnMachine[] = []
  const draw = (): void =>
    sketch.layer(node.id, () => {
      for (const each of shapes) drawn.push(drawShape(sketch, moment, each, view))
    })
  if (model.cards.includes(node)) draw()
  else sketch.muted(draw)
  sketch.drawn.push(...drawn)
  const entity = node.host === NONE ? undefined : model.trace.nameOf(node.host)
  const button = (entity: string | undefined, label: string, box: Box, own = drawn): Target[] =>
    entity
      ? [{ type: 'machine', entity, label, description: buttonName(label, own, view), box }]
      : []
  // The machine's buttons come before those of the processes in it.
  sketch.targets.splice(
    firstTarget,
    0,
    ...button(entity, view.title, box),
    ...shapes.flatMap(({ slot: { set }, box }, i) =>
      button(set.entity, `${node.name}, ${set.part}`, box, drawn.slice(i, i + 1)),
    ),
  )
  // A highlight of state that has no box of its own goes to the whole machine.
  const found = sketch.highlights.slice(before).flatMap(({ matches }) => matches)
  const asked = [
    ...view.matches,
    ...[view.status?.text ?? '', ringTimerOf(slot.set)?.state ?? ''].flatMap(view.match),
    ...[...view.rows, ...view.chips].flatMap(({ matches }) => matches),
  ]
  sketch.highlight(
    box,
    asked.filter((pattern) => !found.includes(pattern)),
    cornerOf(slot.set.shape ?? 'node', box),
  )
  const state = [view.description, ...shapes.flatMap((each) => stageWords(moment, each, view))]
  return { text: state.join(', '), entity }
}
