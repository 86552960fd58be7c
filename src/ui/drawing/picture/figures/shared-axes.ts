/** Charts of two runs can be compared only on the same axes. */
import type { Axis, Figure } from '../../../../analysis/lesson/figure.ts'
import { totalOf } from './charts.ts'
import { extentOf } from './plot.ts'

/** The figure, with axes that also cover its counterpart. Time axes keep their own beginnings. */
export function onSharedAxes(
  figure: Figure | null,
  other: Figure | null | undefined,
): Figure | null {
  if (!figure || figure.type !== other?.type) return figure
  if (figure.type === 'bars' && other.type === 'bars' && figure.unit === other.unit) {
    const values = [figure, other].flatMap(({ max = 0, rows, markers = [] }) => [
      max,
      ...rows.map(totalOf),
      ...markers.map(({ at }) => at),
    ])
    return { ...figure, max: Math.max(...values) }
  }
  if (figure.type === 'plot' && other.type === 'plot') {
    const shared = (name: 'x' | 'y'): Axis => {
      if (figure[name].label !== other[name].label) return figure[name]
      const ends = [...extentOf(figure, name), ...extentOf(other, name)]
      return { ...figure[name], min: Math.min(...ends), max: Math.max(...ends) }
    }
    return { ...figure, x: shared('x'), y: shared('y') }
  }
  if (!('from' in figure && 'from' in other)) return figure
  const to = Math.max(figure.to, figure.from + other.to - other.from)
  return figure.type === 'gantt' && other.type === 'gantt'
    ? { ...figure, to, comparedLabels: other.rows.map(({ label }) => label) }
    : { ...figure, to }
}
