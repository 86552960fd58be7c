/** Represents strips of signals as polygons in time and position, which the wire view draws and intersects. */
import type { Strip } from './strips.ts'

/** The corners of a convex polygon as alternating time (ns) and metre. All polygons have the same winding. */
export type Polygon = readonly number[]

/** The corners are the front at the near and far ends, then the tail at the far and near ends. */
export function polygonOf(strip: Strip, nsPerMetre: number): Polygon {
  const { source, towards, near, far, from, to } = strip
  const [n, f] = [near * nsPerMetre, far * nsPerMetre]
  const [p, q] = [source + towards * near, source + towards * far]
  // Both directions have the same winding, so that filling them together leaves no hole.
  return towards === 1
    ? [from + n, p, from + f, q, to + f, q, to + n, p]
    : [to + n, p, to + f, q, from + f, q, from + n, p]
}

/** Returns the intersection, which may be empty. Both polygons must be convex and wound as by `polygonOf`. */
export function intersection(one: Polygon, other: Polygon): Polygon {
  let left = one
  const n = other.length
  for (let i = 0; i < n && left.length > 0; i += 2) {
    const t = other[i] as number
    const m = other[i + 1] as number
    const dt = (other[(i + 2) % n] as number) - t
    const dm = (other[(i + 3) % n] as number) - m
    if (dt === 0 && dm === 0) continue
    left = halfPlane(left, (x, y) => dm * (x - t) - dt * (y - m))
  }
  return left.length >= 6 && areaOf(left) > 1e-6 ? left : []
}

/** Clips a polygon to [from, to], so that only the visible part of a long frame is drawn. */
export function clipPolygon(polygon: Polygon, from: number, to: number): Polygon {
  let low = Number.POSITIVE_INFINITY
  let high = Number.NEGATIVE_INFINITY
  for (let i = 0; i < polygon.length; i += 2) {
    low = Math.min(low, polygon[i] as number)
    high = Math.max(high, polygon[i] as number)
  }
  if (low >= from && high <= to) return polygon
  if (high <= from || low >= to) return []
  return halfPlane(
    halfPlane(polygon, (t) => t - from),
    (t) => to - t,
  )
}

/** The part of a polygon between two positions on the cable. */
export const clipToMetres = (polygon: Polygon, from: number, to: number): Polygon =>
  halfPlane(
    halfPlane(polygon, (_, metre) => metre - from),
    (_, metre) => to - metre,
  )

function halfPlane(polygon: Polygon, inside: (time: number, metre: number) => number): Polygon {
  const kept: number[] = []
  const n = polygon.length
  for (let i = 0; i < n; i += 2) {
    const [t, m] = [polygon[i] as number, polygon[i + 1] as number]
    const [u, k] = [polygon[(i + 2) % n] as number, polygon[(i + 3) % n] as number]
    const a = inside(t, m)
    const b = inside(u, k)
    if (a >= 0) kept.push(t, m)
    if ((a > 0 && b < 0) || (a < 0 && b > 0)) {
      const part = a / (a - b)
      kept.push(t + part * (u - t), m + part * (k - m))
    }
  }
  return kept
}

/** Returns the unsigned area, in ns times metres. */
export function areaOf(polygon: Polygon): number {
  let sum = 0
  const n = polygon.length
  for (let i = 0; i < n; i += 2) {
    const [t, m] = [polygon[i] as number, polygon[i + 1] as number]
    const [u, k] = [polygon[(i + 2) % n] as number, polygon[(i + 3) % n] as number]
    sum += t * k - u * m
  }
  return Math.abs(sum) / 2
}
