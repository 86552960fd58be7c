/** The narrow stage: the cable stands up, metre 0 at the top, and the machines are rows in the order of their taps. */
import { duration } from '../../analysis/stage/durations.ts'
import type { StageHost, StageModel } from '../../analysis/stage/stage-model.ts'
import type { RunSetup } from '../../trace/setup.ts'
import { branchPill } from './draw-branch.ts'
import type { CableDrawing } from './draw-cable.ts'
import { hostWords, offWord, roleSign } from './draw-card.ts'
import { interfaceNode } from './draw-interface.ts'
import { drawRings, drawSpines } from './draw-spines.ts'
import { drawStation, drawStationBox } from './draw-station.ts'
import type { Box } from './label-places.ts'
import { mostOf } from './most.ts'
import { addCable } from './room-scene.ts'
import { f, group, path, rect, type Scene, sign, timerRing, words } from './scene.ts'
import { drawRowChips } from './upright-chips.ts'
import { labelUpright } from './upright-labels.ts'
import {
  isLow,
  type Joint,
  nameLine,
  type Row,
  type RowPlace,
  ringBox,
  rowPlaces,
  spineHead,
  TALL,
} from './upright-layout.ts'

export function drawUpright(scene: Scene, model: StageModel, setup: RunSetup): void {
  const { frame } = scene.input
  const u = scene.unit
  const top = frame.y + 14 * u
  const length = frame.h - 28 * u
  const cableX = frame.x + 30 * u
  const scale = length / Math.max(1, setup.cable.metres)
  const rooms = model.hosts.map((host) => ({ most: mostOf(scene, host) }))
  const head = spineHead(rooms, model.groups.length, frame.h / u) * u
  const each = (frame.h - 12 * u - head) / Math.max(1, model.hosts.length)
  const drawing: CableDrawing = {
    unit: u,
    length,
    thick: 16 * u,
    scale,
    nsPerMetre: setup.cable.nsPerMetre,
  }
  const names = Math.max(0, ...model.hosts.map(({ name }) => scene.width(name, 'name')))
  const widest = scene.width('not for me', 'note', true)
  const left = 80 * u + names + 10 * u + widest + 32 * u
  const stations = model.hosts.every(({ station }) => station !== null)
  const tooLow = each < (stations ? SMALL * u : scene.input.sizes.tick * 0.95)
  // Beside its name a row has room for what its machine does; where it is too low for that, two may stand side by side.
  const whole = left - 74 * u + CHIP_ROOM * u
  const twoFit = !stations && frame.w - 74 * u - 8 * u >= 2 * (whole + 4 * u)
  const inGrid = tooLow || (twoFit && each < nameRow(scene))
  const tapOf = (metre: number): number => top + metre * scale
  if (inGrid) drawGrid(scene, model, { cableX, tapOf, whole })
  // Room for the groups at the edge, whether they have members yet or not.
  const spines = model.groups.length * 8 * u
  const rows = inGrid ? [] : model.hosts
  const chipsX = frame.x + Math.min(each >= TALL * u ? 194 * u : left, frame.w * 0.55)
  const w = frame.w - 74 * u - 12 * u - spines
  const taps = rows.map(({ metre }) => top + metre * scale)
  const places = rowPlaces(inGrid ? [] : rooms, taps, {
    unit: u,
    top: frame.y + 6 * u + head,
    height: frame.h - 12 * u - head,
    width: frame.x + 74 * u + w - 10 * u - chipsX,
  })
  rows.forEach((host, i) => {
    const box = { x: frame.x + 74 * u, w, ...(places[i] as RowPlace) }
    drawRow(scene, { host, box, chipsX, joint: { tap: taps[i] as number, cableX } })
  })
  // From row to row a line would cross the boxes of a grid.
  if (inGrid) drawRings(scene, model)
  else drawSpines(scene, model, head > 0)
  const box = { x: cableX - 8 * u, y: top, w: 16 * u, h: length }
  const transform = `translate(${f(cableX)} ${f(top)}) rotate(90)`
  addCable(scene, model, setup, drawing, transform, box)
  labelUpright(scene, model, tapOf)
}

/** Rows lower than this are small boxes, several in a row. */
const SMALL = 30
/** Of the size of small letters: a row in which a process has its name. */
const CHIP_LEAST = 1.1
const COLUMNS_MOST = 4
const BOX_LEAST = 19
/** Units at the right of a row for a process, or its sign alone. */
const CHIP_ROOM = 28

/** As low as a row with a whole name can be, px. */
function nameRow(scene: Scene): number {
  return scene.input.sizes.name * 0.95
}

interface Grid {
  readonly cableX: number
  readonly tapOf: (metre: number) => number
  /** As wide as a box with all that a row shows, px. */
  readonly whole: number
}

/** Many machines: small boxes in the order of their taps, in as few columns as can be read. */
function drawGrid(scene: Scene, model: StageModel, { cableX, tapOf, whole }: Grid): void {
  const { frame } = scene.input
  const u = scene.unit
  const left = frame.x + 74 * u
  const head = model.groups.length > 0 ? 16 * u : 0
  let gap = 4 * u
  const heightOf = (columns: number): number =>
    (frame.h - 12 * u - head) / Math.ceil(model.hosts.length / columns) - gap
  let columns = 1
  while (columns < COLUMNS_MOST && heightOf(columns) < BOX_LEAST * u) columns++
  const widthOf = (many: number): number => (frame.w - 74 * u - 8 * u) / many - gap
  const isWhole = widthOf(2) >= whole && heightOf(2) >= nameRow(scene) + 3 * u
  if (isWhole) {
    columns = 2
    gap = 7 * u
  }
  const h = Math.max(4 * u, heightOf(columns))
  const w = widthOf(columns)
  model.hosts.forEach((host, i) => {
    const column = i % columns
    const y = frame.y + 6 * u + head + Math.floor(i / columns) * (h + gap)
    const box = { x: left + column * (w + gap), y, w, h }
    const tap = tapOf(host.metre)
    const live = host.interface.hears ? ` live ${host.interface.hears}` : ''
    // Past the boxes before it a lead goes between two rows, and ends at its own.
    const [level, end] =
      column === 0
        ? [y + h / 2, `H${f(box.x + 2)}`]
        : [y - gap / 2, `H${f(box.x + 12 * u)}V${f(y)}`]
    const lead = `M${f(cableX + 10 * u)} ${f(tap)}h${f(8 * u)}L${f(left - 8 * u)} ${f(level)}${end}`
    scene.add(
      'ground',
      group(host.name, { class: `leads thin${live}` }, path('drop', 'drop', lead)),
    )
    scene.places.take(box)
    if (host.station) drawStationBox(scene, host, box)
    else if (isWhole)
      drawRow(scene, { host, box, joint: null, chipsX: box.x + whole - CHIP_ROOM * u })
    else drawHostBox(scene, host, box)
  })
}

/** Its name, and what its processor does. */
function drawHostBox(scene: Scene, host: StageHost, box: Box): void {
  const u = scene.unit
  const middle = box.y + box.h / 2
  const base = middle + scene.drop('note')
  const signX = box.x + box.w - 24 * u
  const parts = [
    rect('ground', 'card', box, 4 * u),
    words('name', `t-name ${host.on ? '' : 'gone'}`, box.x + 8 * u, base, host.name),
  ]
  if (!host.on) parts.push(sign('bolt', 'e-crash', signX, middle - 9 * u, 18 * u))
  else if (host.cpu)
    parts.push(sign('cpu', 'cpu', signX, middle - 7 * u, 14 * u, `cpu-${host.cpu.owner}`))
  scene.add('cards', scene.tracedObject(host.entity, 'host', hostWords(host), box, 4 * u, parts))
}

function inset(box: Box, by: number): Box {
  return { ...box, y: box.y + by, h: box.h - 2 * by }
}

function drawRow(scene: Scene, row: Row): void {
  const u = scene.unit
  const { host, box, joint } = row
  if (joint) drawLead(scene, row, joint)
  const tall = box.h >= TALL * u
  const parts = [
    tall
      ? rect('ground', 'card', inset(box, 3 * u), 10 * u)
      : rect('ground', joint ? 'tap-ground' : 'card', box, joint ? 0 : 4 * u),
  ]
  scene.places.take(box)
  const base = nameLine(box, u)
  const nameX = box.x + 6 * u
  const showName = box.h >= nameRow(scene)
  if (showName) parts.push(words('name', `t-name ${host.on ? '' : 'gone'}`, nameX, base, host.name))
  else if (box.h >= scene.input.sizes.tick * 0.95)
    parts.push(
      words(
        'name',
        `t-small ${host.on ? '' : 'gone'}`,
        nameX,
        box.y + box.h / 2 + scene.input.sizes.tick * 0.36,
        host.name,
      ),
    )
  if (tall) parts.push(...tallHead(scene, row, nameX, base))
  if (!host.on && showName)
    parts.push(sign('bolt', 'e-crash', row.chipsX - 26 * u, base - 14 * u, 18 * u))
  scene.add(
    'cards',
    scene.tracedObject(host.entity, 'host', hostWords(host), ringBox(box, u), 6 * u, parts),
  )
  if (!showName) return
  const isTaken = drawBranch(scene, row, nameX, base, tall)
  drawState(scene, row, nameX, base, tall, isTaken)
  if (host.station && tall)
    drawStation(scene, host, host.station, {
      x: row.chipsX,
      y: box.y + 12 * u,
      w: box.x + box.w - row.chipsX - 10 * u,
      h: box.h - 24 * u,
    })
  else if (box.h >= CHIP_LEAST * scene.input.sizes.note) drawRowChips(scene, row)
}

/**
 * Its transaction, in a tall row where the role would stand, else under the name; in a low row in place of what a
 * quiet interface does, and then true.
 */
function drawBranch(scene: Scene, row: Row, nameX: number, base: number, tall: boolean): boolean {
  const u = scene.unit
  const { host, box, chipsX } = row
  const low = isLow(box, u)
  if (!host.branch || (low && host.interface.word !== 'quiet')) return false
  const isBeside = tall || low
  const x = nameX + (isBeside ? scene.width(host.name, 'name') + 8 * u : 0)
  const timer = low && host.timers.length > 0 ? 30 * u : 0
  const room = chipsX - (tall ? 28 : 8) * u - timer - x
  const y = isBeside ? base : base + 22 * u
  const pill = branchPill(scene, host.branch, x, y, room, host.locks)
  if (pill) scene.add('chips', pill.node)
  return low && pill !== null
}

function tallHead(scene: Scene, { host, chipsX }: Row, x: number, base: number) {
  const u = scene.unit
  const roleX = x + scene.width(host.name, 'name') + 8 * u
  const role = host.on ? host.roleLabel : offWord(host)
  const fits = !host.branch && roleX + scene.width(role, 'note') < chipsX - 28 * u
  return [
    ...(fits ? [words('role', 't-role', roleX, base, role)] : []),
    ...(host.on
      ? [sign('glyph', roleSign(host.role), chipsX - 26 * u, base - 14 * u, 17 * u)]
      : []),
  ]
}

/** What the interface does, unless something stands there, and the timer that runs out first. */
function drawState(
  scene: Scene,
  row: Row,
  nameX: number,
  base: number,
  tall: boolean,
  isTaken: boolean,
): void {
  const u = scene.unit
  const { host, chipsX } = row
  const nic = host.interface
  const widest = scene.width('not for me', 'note', true)
  const x = tall ? nameX : Math.max(nameX + 26 * u, nameX + scene.width(host.name, 'name') + 10 * u)
  const end = chipsX - 8 * u
  const middle = tall ? base + 24 * u : base - 4.5 * u
  if (tall) {
    const box = { x, y: middle - 14 * u, w: end - x, h: 28 * u }
    scene.add('interfaces', interfaceNode(scene, host, box, true))
  } else if (!isTaken && x + widest < end) {
    // A ring round it leaves the rows over and under it alone.
    const high = Math.max(10 * u, Math.min(22 * u, row.box.h - 6 * u))
    const box = { x: x - 4 * u, y: middle - high / 2, w: widest + 8 * u, h: high }
    const word = words(
      'word',
      'word',
      x,
      middle + scene.drop('note'),
      host.loss && nic.word === 'quiet' ? 'lost' : nic.word,
    )
    const says = `${host.name}'s interface, ${nic.word}, ${nic.used} of ${nic.total} buffers in use`
    const node = scene.tracedObject(nic.entity, 'interface', says, box, 5 * u, [
      rect('hit', 'tap-ground', box),
      word,
    ])
    const live = nic.word === 'sending' || nic.word === 'receiving'
    const lost = host.loss || nic.word === 'jamming' || (nic.word.endsWith('full') && nic.hears)
    const kind = lost ? 'miss' : live ? `live ${nic.hears ?? ''}` : 'plain'
    scene.add('interfaces', {
      ...node,
      attributes: { ...node.attributes, class: `thing interface ${kind}` },
    })
  }
  const at = { x: tall ? nameX : end - 19 * u, y: tall ? middle + 26 * u : middle, end }
  drawRowTimer(scene, row, at, tall)
}

function drawRowTimer(
  scene: Scene,
  { host, box: row }: Row,
  { x, y, end }: { readonly x: number; readonly y: number; readonly end: number },
  tall: boolean,
): void {
  const u = scene.unit
  // In the lowest rows it leaves those over and under it alone.
  const radius = Math.min(8 * u, row.h * 0.4)
  if (host.loss) {
    const cross = tall
      ? { x: end - 10 * u, y: y - 47 * u, w: 16 * u, h: 16 * u }
      : { x: end - 18 * u, y: y - 8 * u, w: 16 * u, h: 16 * u }
    const parts = [sign('cross', 'e-drop', cross.x, cross.y, cross.w)]
    const { frame, says, record } = host.loss
    scene.add('losses', scene.tracedObject(frame, 'wave', says, cross, 8 * u, parts, record))
    if (!tall) return
  }
  const timer = host.timers[0]
  if (!timer || !host.on) return
  const left = duration(timer.left)
  const named = timer.purpose ? `${left} ${timer.purpose}` : left
  const text = x + 24 * u + scene.width(named, 'note', true) < end ? named : left
  const parts = [timerRing('ring', x + 10 * u, y, radius, timer.left / Math.max(1, timer.duration))]
  if (tall)
    parts.push(words('left', 't-note2 i-timer b num', x + 24 * u, y + scene.drop('note'), text))
  const says = `Timer on ${host.name}, ${named}, of ${duration(timer.duration)}`
  const box = { x, y: y - 10 * u, w: tall ? end - x : 20 * u, h: 20 * u }
  scene.add('interfaces', scene.tracedObject(timer.entity, 'part', says, box, 10 * u, parts))
}

function drawLead(scene: Scene, { host, box }: Row, { tap, cableX }: Joint): void {
  const u = scene.unit
  const live = host.interface.hears ? ` live ${host.interface.hears}` : ''
  const middle = box.h >= TALL * u ? box.y + 25 * u : box.y + box.h / 2
  const thin = box.h < 16 * u ? ' thin' : ''
  const x = cableX + 14 * u
  const s = box.h < 16 * u ? 0.5 : 1
  const lead = `M${f(x)} ${f(tap)}h${f(6 * u)}L${f(box.x - 4 * u)} ${f(middle)}h${f(6 * u)}`
  const tooth = `M${f(x + u)} ${f(tap - 6 * s * u)}v${f(12 * s * u)}h${f(-7 * u)}v${f(-3 * s * u)}l${f(-5 * u)} ${f(-3 * s * u)}l${f(5 * u)} ${f(-3 * s * u)}v${f(-3 * s * u)}z`
  scene.add(
    'drops',
    group(
      host.name,
      { class: `leads${live}${thin}${host.on ? '' : ' off'}` },
      path('drop', 'drop', lead),
      path('tap', 'tap', tooth),
    ),
  )
}
