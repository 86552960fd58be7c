/** The pace of a typed command: each kind of message is slow enough to read at first, and faster when repeated. */
import type { Approach, EventScale } from '../app-state.ts'

const EVENT_SECONDS = 0.09
const TIMES_IN_FULL = 6
const REPEAT_SHARE = 0.15
const LONGEST_SECONDS = 24

const paces = new WeakMap<Approach, (position: number) => number>()

/** “P2 sends READ main.c to F1” repeats “P1 sends READ scan.c to F3”. */
const shapeOf = (sentence: string): string => sentence.replace(/\S*[a-z.]\S*|\d+/g, '')

/** Events per second at a position. From `realFrom` (ns) on, the clock never runs faster than a real one. */
export function livePace(
  scale: EventScale,
  approach: Approach,
  realFrom = Number.POSITIVE_INFINITY,
): (position: number) => number {
  const known = paces.get(approach)
  if (known) return known
  const first = Math.floor(scale.positionAt(approach.from))
  const counts = new Map<string, number>()
  const seconds = Array.from(
    { length: Math.ceil(scale.positionAt(approach.to)) - first },
    (_, i) => {
      const shape = shapeOf(scale.describe(first + i + 1))
      counts.set(shape, (counts.get(shape) ?? 0) + 1)
      return EVENT_SECONDS * ((counts.get(shape) ?? 0) > TIMES_IN_FULL ? REPEAT_SHARE : 1)
    },
  )
  const speedUp = Math.max(1, seconds.reduce((sum, each) => sum + each, 0) / LONGEST_SECONDS)
  const pace = (position: number): number => {
    const passed = Math.floor(position)
    const [from, to] = [scale.cursorAt(passed).time, scale.cursorAt(passed + 1).time]
    const real = (to - Math.max(from, realFrom)) / 1e9
    return 1 / Math.max(real, (seconds[passed - first] ?? EVENT_SECONDS) / speedUp)
  }
  paces.set(approach, pace)
  return pace
}
