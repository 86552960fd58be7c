import type { StageHost, StageProcess } from '../../analysis/stage/stage-model.ts'
import { type CardLine, diskLines, drawLines, heldLines, lineWidth } from './card-lines.ts'
import { type ChipPlaces, isBetter, placeChips } from './chip-places.ts'
import { branchPill } from './draw-branch.ts'
import { CHIP_GAP, chipRoom, chipsWanted, drawChip } from './draw-chip.ts'
import { drawRackContents, rackHead } from './draw-rack.ts'
import { drawStation, stationWords } from './draw-station.ts'
import type { Box } from './label-places.ts'
import { RACK_ROWS } from './rack-layout.ts'
import { type CardPlace, ROWS } from './room-layout.ts'
import { group, rect, type Scene, sign, words } from './scene.ts'
import type { SvgNode } from './svg-patch.ts'

const ROLE_SIGNS: Readonly<Record<string, string>> = {
  workstation: 'h-station',
  diskless: 'h-station',
  pool: 'h-pool',
  gateway: 'h-gate',
  station: 'h-load',
}

export function roleSign(role: string): string {
  return ROLE_SIGNS[role] ?? 'h-server'
}

/** A machine: head with name and processor, its processes, what its programs hold; mirrored below the cable. */
export function drawCard(
  scene: Scene,
  host: StageHost,
  place: CardPlace,
  form: keyof typeof ROWS | 'rack',
): void {
  const u = scene.unit
  const rows = form === 'rack' ? RACK_ROWS : ROWS[form]
  const { x, y, w, h, side } = place
  const above = side === 'above'
  const parts = [rect('card', host.on ? 'card' : 'card dead', place, 10 * u)]
  const lean = form === 'compact'
  // Between the edge and the line of a group.
  const headY = above ? y + (lean ? 20 : 24) * u : y + h - (lean ? 12 : 15) * u
  const dark = form === 'rack' && host.rack ? { ...place, h: rackHead(host, w - 24 * u, u) } : place
  if (!host.on) parts.push(rect('dark', 'no-power', inset(dark, u), 9 * u))
  const pad = lean ? 6 * u : 12 * u
  const from = above ? y + rows.head * u : y + rows.strip * u
  const to = above ? y + h - rows.strip * u : y + h - rows.head * u
  const box = { x: x + pad, y: from, w: w - 2 * pad, h: to - from }
  const kept = form === 'rack' ? [] : inHead(host, box, form, u)
  const line = kept[0] ? lineWidth(scene, kept[0]) : 0
  const its = head(scene, host, place, headY, { lean, line })
  parts.push(...its.parts)
  scene.add('cards', scene.tracedObject(host.entity, 'host', hostWords(host), place, 10 * u, parts))
  scene.places.take(place)
  if (form === 'rack') return drawRackContents(scene, host, host.rack, box)
  drawContents(scene, host, box, form)
  let left = its.free.from
  for (const each of kept) {
    const wide = lineWidth(scene, each)
    if (left + wide > its.free.to) return
    drawLines(scene, host, [each], { x: left, y: headY - 16 * u, w: wide, h: 23 * u }, 23 * u)
    left += wide
  }
}

/** What its programs keep is what a story speaks of: without lines of their own the first of them stand in the head. */
function inHead(
  { variables }: StageHost,
  box: Box,
  form: keyof typeof ROWS,
  u: number,
): readonly CardLine[] {
  return linesUnder(box, form, u) === 0 ? variables.slice(0, MOST_IN_HEAD) : []
}
const MOST_IN_HEAD = 2

function linesOf(host: StageHost, form: keyof typeof ROWS): readonly CardLine[] {
  return form === 'compact' ? [] : [...diskLines(host), ...heldLines(host)]
}

/** How many lines have room under one row of chips. */
function linesUnder(box: Box, form: keyof typeof ROWS, u: number): number {
  const { line, chip } = ROWS[form]
  // A compact card has no lines, and no height for one.
  return line > 0 ? Math.max(0, Math.floor((box.h - chip * u) / (line * u))) : 0
}

/** Why a machine does not run. */
export function offWord({ failed }: StageHost): string {
  return failed ? 'processor failed' : 'down'
}

export function hostWords(host: StageHost): string {
  if (!host.on) return `${host.name}, ${host.roleLabel}, ${offWord(host)}`
  if (host.station) return stationWords(host, host.station)
  const slow = host.speed === 100 ? '' : `, at ${host.speed} percent speed`
  return `${host.name}, ${host.roleLabel}, processor ${host.cpu?.word}${slow}`
}

function inset(box: Box, by: number): Box {
  return { x: box.x + by, y: box.y + by, w: box.w - 2 * by, h: box.h - 2 * by }
}

interface Head {
  readonly parts: readonly SvgNode[]
  /** What is left between role and processor, px. */
  readonly free: { readonly from: number; readonly to: number }
}

interface HeadAsked {
  readonly lean: boolean
  /** px of what is to stand in it too: it is worth more than the processor's word. */
  readonly line: number
}

/** Glyph, name, role at the left, processor at the right; the role goes first where room is short. */
function head(
  scene: Scene,
  host: StageHost,
  box: Box,
  base: number,
  { lean, line }: HeadAsked,
): Head {
  const u = scene.unit
  const parts: SvgNode[] = []
  const left = box.x + (lean ? 8 : 12) * u
  const right = box.x + box.w - (lean ? 8 : 12) * u
  const nameWidth = scene.width(host.name, 'name')
  const glyph = lean && box.w < 100 * u ? 0 : 18 * u
  const nameX = left + (glyph ? glyph + 8 * u : 0)
  const role = host.on ? host.roleLabel : `${host.roleLabel}, ${offWord(host)}`
  const roleX = nameX + nameWidth + 8 * u
  const roleWidth = scene.width(role, 'note')
  const cpu = host.cpu?.word ?? ''
  const cpuWord = host.speed === 100 ? cpu : `${cpu}, ${host.speed} % speed`
  const wordWidth = scene.width(cpuWord, 'note')
  const bolt = host.on ? 0 : 28 * u
  const cpuSpace = host.on ? 20 * u : bolt
  const room = right - cpuSpace - roleX
  const pill = host.branch && branchPill(scene, host.branch, roleX, base, room, host.locks)
  const fitsRole = !pill && !lean && roleX + roleWidth + cpuSpace + 6 * u < right
  const after = pill ? roleX + pill.width : fitsRole ? roleX + roleWidth : nameX + nameWidth
  const beside = line > 0 ? line + 8 * u : 0
  const fitsWord = host.on && after + beside + wordWidth + cpuSpace + 14 * u < right
  if (!host.on) {
    const plate = { x: left - 4 * u, y: base - 18 * u, w: after - left + 12 * u, h: 26 * u }
    parts.push(rect('plate', 'plate', plate, 5 * u))
    parts.push(sign('bolt', 'e-crash', right - 22 * u, base - 16 * u, 22 * u))
  }
  if (glyph) parts.push(sign('glyph', roleSign(host.role), left, base - 14 * u, glyph))
  parts.push(words('name', 't-name', nameX, base, host.name))
  if (pill) scene.add('chips', pill.node)
  if (fitsRole) parts.push(words('role', 't-role', roleX, base, role))
  const free = { from: after + 8 * u, to: right }
  if (!host.on || !host.cpu || nameX + nameWidth + 20 * u > right) return { parts, free }
  if (fitsWord) parts.push(words('cpu-word', 't-note2 end', right, base, cpuWord))
  const cpuX = fitsWord ? right - wordWidth - 20 * u : right - 14 * u
  parts.push(sign('cpu', 'cpu', cpuX, base - 11.5 * u, 14 * u, `cpu-${host.cpu.owner}`))
  return { parts, free: { from: after + 8 * u, to: cpuX - 8 * u } }
}

/** Chips in as many columns as they need, then variables and aliens while there are rows for them. */
function drawContents(scene: Scene, host: StageHost, box: Box, form: keyof typeof ROWS): void {
  if (host.station) {
    drawStation(scene, host, host.station, box)
    return
  }
  const u = scene.unit
  const rows = ROWS[form]
  const step = rows.line * u
  const lines = linesOf(host, form)
  const wantLines = Math.min(lines.length, linesUnder(box, form, u))
  let places: ChipPlaces | null = null
  // Processes keep their names before anything that they hold has a line.
  for (let under = wantLines; under >= 0 && !places?.complete; under--) {
    const next = placeBeside(scene, host, box, rows.chip * u, under * step)
    if (next && (!places || isBetter(next, places))) places = next
  }
  if (!places) return
  const nodes = places.boxes.map((place, i) => {
    const at = { ...place, x: box.x + place.x, y: box.y + place.y }
    return drawChip(scene, host.processes[i] as StageProcess, at, host.name)
  })
  scene.add('chips', group(`${host.name} chips`, {}, ...nodes))
  if (wantLines <= 0) return
  const used = places.rows * places.step
  drawLines(scene, host, lines, { ...box, y: box.y + used, h: box.h - used }, step)
}

/** Chips over lines that take `under` px. */
function placeBeside(
  scene: Scene,
  { processes }: StageHost,
  { w, h }: Box,
  step: number,
  under: number,
): ChipPlaces | null {
  const u = scene.unit
  return placeChips(chipsWanted(scene, processes), {
    ...chipRoom(scene),
    w,
    h: h - under,
    height: step - CHIP_GAP * u,
    narrowest: 26 * u,
    down: false,
  })
}
