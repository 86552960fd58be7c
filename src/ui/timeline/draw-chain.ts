/** The chain of causes on the lanes, numbered as in the inspector's list. */
import { happensAt } from '../../analysis/happens-at.ts'
import type { TimelineIndex } from '../../analysis/timeline/index.ts'
import { EntityType } from '../../trace/entities.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import { drawNumber, numberFont, numberRadius } from '../theme/canvas-signs.ts'
import { textWidth } from './draw-spans.ts'
import { middle, type PlacedNumber, rowFor, type Scene } from './scene.ts'

/** Where a record is drawn, as near as the layer allows. */
export function placeOf(
  scene: Scene,
  index: TimelineIndex,
  comparedRun: number,
  record: RecordIndex,
): { x: number; y: number } | undefined {
  const { trace } = index
  const target = happensAt(trace, record)
  const frame = trace.within(target, EntityType.frame)
  const host =
    (frame !== NONE ? index.frames.transmissionOf(frame)?.host : undefined) ?? index.hostOf(target)
  if (!host) return undefined
  const type = trace.typeOf(target)
  const process = trace.within(target, EntityType.process)
  const disk = trace.within(target, EntityType.disk)
  const onCpu =
    type === EntityType.processor || type === EntityType.kernel || type === EntityType.alien
  const wanted =
    frame !== NONE || type === EntityType.host
      ? 'wire'
      : onCpu
        ? 'processor'
        : process !== NONE
          ? process
          : disk !== NONE
            ? disk
            : 'first'
  const row = rowFor(scene, comparedRun, host, wanted)
  return row && { x: scene.axis.x(trace.time(record)), y: middle(scene, row) }
}

/** A ring at the edge stays whole. */
const RING_INSIDE = 2
/** px between two rings, and that a number goes aside for another. */
const APART = 3
const ASIDE_MOST = 200

interface Cause {
  readonly x: number
  readonly digit: number
}

/**
 * Where the chain's numbers stand: words keep off them, so it is known before anything is written. None is later than
 * what they are the causes of, where it would seem to be of the compared run: those of a row that has no such place for each
 * share one ring.
 */
export function placeChain(scene: Scene): void {
  const comparedRun = scene.state.selection?.comparedRun === 2 ? 1 : 0
  const index = scene.indexes[comparedRun]
  if (!index) return
  const rows = new Map<number, Cause[]>()
  scene.state.chain.forEach((record, i) => {
    if (record >= index.trace.length || index.trace.time(record) > scene.until) return
    const time = index.trace.time(record)
    const place = placeOf(scene, index, comparedRun, record)
    if (!place || time < scene.from || time > scene.to) return
    const row = rows.get(place.y) ?? []
    rows.set(place.y, row)
    row.push({ x: place.x, digit: i + 1 })
  })
  const asked = scene.state.chain[0] ?? 0
  const latest = asked < index.trace.length ? scene.axis.x(index.trace.time(asked)) : 0
  for (const [y, causes] of rows)
    scene.numbers.push(
      ...(sideBySide(scene, causes, y, latest) ?? [together(scene, causes, y, latest)]),
    )
}

function sideBySide(
  scene: Scene,
  causes: readonly Cause[],
  y: number,
  latest: number,
): readonly PlacedNumber[] | null {
  const half = numberRadius(scene.palette)
  const placed: PlacedNumber[] = []
  for (const { x: wanted, digit } of causes) {
    const isFree = (at: number): boolean =>
      at <= latest && !placed.some(({ x }) => Math.abs(x - at) < 2 * half + APART)
    const x = nearest(scene, wanted, isFree)
    if (x === undefined) return null
    placed.push({ x, y, half, says: String(digit) })
  }
  return placed
}

function nearest(scene: Scene, from: number, isRight: (at: number) => boolean): number | undefined {
  for (let n = 0; Math.ceil(n / 2) * 10 <= ASIDE_MOST; n++) {
    const aside = from + (n % 2 ? 1 : -1) * Math.ceil(n / 2) * 10
    const at = Math.max(RING_INSIDE, Math.min(scene.axis.width - RING_INSIDE, aside))
    if (isRight(at)) return at
  }
  return undefined
}

function together(
  { pen, palette }: Scene,
  causes: readonly Cause[],
  y: number,
  latest: number,
): PlacedNumber {
  const says = inRanges(causes.map(({ digit }) => digit))
  pen.font = numberFont(palette)
  const half = Math.max(numberRadius(palette), textWidth(pen, says) / 2 + 6)
  return { x: Math.max(half + RING_INSIDE, latest - half), y, half, says }
}

/** 1 2 3 5 as `1–3 5`. */
function inRanges(digits: readonly number[]): string {
  const ranges: { from: number; to: number }[] = []
  for (const digit of digits.toSorted((one, other) => one - other)) {
    const last = ranges.at(-1)
    if (last && digit === last.to + 1) last.to = digit
    else ranges.push({ from: digit, to: digit })
  }
  return ranges.map(({ from, to }) => (from === to ? from : `${from}–${to}`)).join(' ')
}

export function drawChain({ pen, palette, numbers }: Scene): void {
  for (const number of numbers) drawNumber(pen, palette, number)
}
