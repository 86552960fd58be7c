/** Places the numbers of a curve, so that none can be taken for another point's. */
import { figure } from '../../../analysis/wording/numbers.ts'
import type { CurvePoint } from '../../../many-runs/lab/parameter-curve.ts'

/** The plot's height in em, as in the style sheet. */
export const HEIGHT_EM = 9
const CHARACTER_EM = 0.56

export interface Mark {
  readonly point: CurvePoint
  readonly role: 'now' | 'before' | 'other' | 'rival'
  readonly text: string
  readonly x: number
  readonly y: number
  readonly hasNumber: boolean
}

/** Its place is that of its centre. */
interface Label extends Pick<Mark, 'role' | 'text' | 'x' | 'y'> {
  readonly halfWidth: number
}

/** Labels the marks in the given order. The present one always gets its result, and the others only in a free place. */
export function labelsOf(marks: readonly Mark[], width: number, em: number): Label[] {
  const labels: Label[] = []
  const ticked = new Set<CurvePoint['value']>()
  const labelAt = ({ role, x }: Mark, text: string, y: number, shift = 0): Label => {
    const halfWidth = (text.length * CHARACTER_EM * em) / 2
    return {
      role,
      text,
      halfWidth,
      y,
      x: Math.max(halfWidth, Math.min(width - halfWidth, x + shift * halfWidth)),
    }
  }
  const overlaps = ({ x, y, halfWidth }: Label): boolean =>
    labels.some(
      (each) =>
        Math.abs(each.x - x) <= each.halfWidth + halfWidth + em / 2 && Math.abs(each.y - y) <= em,
    )
  // A large dot claims any number beside it, so the others' labels keep further away from it.
  const touches = ({ x, y, halfWidth, role }: Label, mark: Mark): boolean => {
    const claims = role !== 'now' && (mark.role === 'now' || mark.role === 'before')
    return (
      Math.abs(mark.x - x) <= halfWidth + (claims ? em : 3) &&
      Math.abs(mark.y - y) <= (claims ? 1.9 : 0.65) * em
    )
  }
  for (const mark of marks) {
    const { role, text, y } = mark
    const tick = labelAt(mark, figure(Number(mark.point.value)), (HEIGHT_EM - 0.55) * em)
    if (role !== 'rival' && !overlaps(tick)) {
      labels.push(tick)
      ticked.add(mark.point.value)
    }
    // Without its own tick, a result would be read against its neighbour's.
    if (!mark.hasNumber || !ticked.has(mark.point.value)) continue
    const shifts = role === 'now' ? [0, 1, -1] : [0]
    const places = shifts.map((shift) => labelAt(mark, text, y - em, shift))
    if (role !== 'other' && y < (HEIGHT_EM - 3) * em) places.push(labelAt(mark, text, y + em))
    const free = places.find(
      (label) => !overlaps(label) && !marks.some((each) => each !== mark && touches(label, each)),
    )
    const label = free ?? (role === 'now' ? places[0] : undefined)
    if (label) labels.push(label)
  }
  return labels
}
