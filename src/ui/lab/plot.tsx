/** The shared plot figure, with a link to its run on every point. */
import type { MouseEvent, ReactElement } from 'react'
import type { Plot as PlotFigure } from '../../analysis/lesson/figure.ts'
import type { Spread } from '../../lab/spread.ts'
import { useWidth } from '../controls/use-width.ts'
import { drawPlot, legendHeight } from '../picture/figures/plot.ts'
import { Shapes } from '../picture/shapes.tsx'
import { Sketch } from '../picture/sketch.ts'
import './plot.css'

export interface PlotAxis {
  readonly label: string
  readonly unit: string
  readonly doubling?: boolean
}
export interface PlotPoint {
  readonly x: number | string
  readonly spread: Spread
  /** The run behind it. */
  readonly href: string
  readonly onClick?: (event: MouseEvent) => void
  readonly label: string
  /** Only some of the seeds gave a number: the mark is hollow. */
  readonly partial?: boolean
}
export interface PlotLine {
  readonly name: string
  readonly points: readonly PlotPoint[]
}
export interface PlotReference {
  readonly name: string
  readonly kind: 'formula' | 'readings'
  readonly points: readonly { readonly x: number; readonly y: number }[]
}
interface Props {
  readonly title: string
  readonly x: PlotAxis
  readonly y: PlotAxis
  readonly lines: readonly PlotLine[]
  readonly references?: readonly PlotReference[]
}

const HEIGHT = 340

const withUnit = ({ label, unit }: PlotAxis): string => (unit === '' ? label : `${label}, ${unit}`)

function figureOf({ x, y, lines, references = [] }: Props): PlotFigure {
  const xs = lines.flatMap(({ points }) => points.map((point) => point.x))
  const names = xs.some((each) => typeof each === 'string')
    ? [...new Set(xs.map(String))]
    : undefined
  const simulated: PlotFigure['series'] = lines.map(({ name, points }) => ({
    label: name,
    dots: true,
    points: points.map(({ x, spread }) => [names?.indexOf(String(x)) ?? Number(x), spread.mean]),
    details: points.map(({ spread, partial }) => ({
      range: [spread.min, spread.max],
      hollow: partial,
    })),
  }))
  const given: PlotFigure['series'] = references.map(({ name, kind, points }) => ({
    label: name,
    ...(kind === 'formula' ? { tone: 'pending' } : { tone: 'strong', crosses: true, dots: true }),
    points: points.map(({ x, y }) => [x, y]),
  }))
  const series = [...simulated, ...given]
  const across = series.flatMap(({ points }) => points.map(([at]) => at))
  const min = across.length > 0 ? Math.min(...across) : 0
  return {
    type: 'plot',
    legend: true,
    x: {
      label: withUnit(x),
      doubling: x.doubling,
      names,
      min,
      whole: across.every(Number.isInteger),
    },
    y: { label: withUnit(y) },
    series,
  }
}

export function Plot(props: Props): ReactElement {
  const [element, width] = useWidth()
  const figure = figureOf(props)
  const height = HEIGHT + legendHeight(figure, width)
  const sketch = new Sketch(width, height)
  const place = drawPlot({ sketch, box: { x: 0, y: 4, width, height: height - 4 } }, figure)
  return (
    <div className="plot" ref={element}>
      <svg
        width={width}
        height={height}
        className="self-styled"
        role="group"
        aria-label={props.title}
      >
        <Shapes sketch={sketch} />
        {props.lines.map(({ points }, line) =>
          points.map(({ x, href, label, onClick }, i) => {
            const [cx, cy] = place?.(figure.series[line]?.points[i] ?? [0, 0]) ?? []
            return (
              <a key={x} href={href} onClick={onClick} aria-label={label}>
                <title>{label}</title>
                <circle cx={cx} cy={cy} r="12" fill="transparent" />
              </a>
            )
          }),
        )}
      </svg>
    </div>
  )
}
