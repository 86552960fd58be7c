/** A quantity over a slider's own axis. The slider reaches every point by keyboard. */
import { scaleLinear } from 'd3-scale'
import { type MouseEvent, type ReactElement, useRef } from 'react'
import { figure } from '../../analysis/wording/numbers.ts'
import type { MetricSpec, NumberParameter } from '../../document/document.ts'
import { type CurvePoint, curveValues } from '../../lab/parameter-curve.ts'
import type { ParameterValue } from '../../trace/run-inputs.ts'
import { useSize } from '../controls/use-size.ts'
import { pointBefore, pointsInOrder, resultWords, settingWords } from './card-words.ts'
import type { Curve } from './curve-runs.ts'

/** The slider's axis begins and ends half a thumb from its edges (px). */
const INSET = 8
/** The plot's height in em, as in the style sheet. */
const HEIGHT_EM = 9
const CHARACTER_EM = 0.56

export interface CurveProps {
  readonly curve: Curve
  readonly metric: MetricSpec
  readonly onSelect: (value: ParameterValue) => void
}

interface Mark {
  readonly point: CurvePoint
  readonly x: number
  readonly y: number
  readonly hasNumber: boolean
}

interface Label {
  readonly text: string
  /** Its centre. */
  readonly x: number
  readonly y: number
  readonly halfWidth: number
  readonly isNow: boolean
}

/** Labels the marks in the given order, and leaves out a label that has no free place. */
function labelsOf(
  marks: readonly Mark[],
  { curve, metric }: CurveProps,
  width: number,
  em: number,
): Label[] {
  const labels: Label[] = []
  const isFree = ({ x, y, halfWidth }: Label): boolean =>
    labels.every(
      (each) =>
        Math.abs(each.x - x) > each.halfWidth + halfWidth + em / 2 || Math.abs(each.y - y) > em,
    ) &&
    marks.every((each) => Math.abs(each.x - x) > halfWidth + 3 || Math.abs(each.y - y) > 0.55 * em)
  for (const { point, x, y, hasNumber } of marks) {
    // A label stands aside only from a steep line, because elsewhere it would pass for a neighbour's.
    const above = marks.find((each) => y - each.y > Math.max(em / 2, 1.5 * Math.abs(each.x - x)))
    const shifts = above && Math.abs(above.x - x) < 2 * em ? [1.1 * Math.sign(x - above.x), 0] : [0]
    const place = (text: string, at: number, shifts: readonly number[]): void => {
      const halfWidth = (text.length * CHARACTER_EM * em) / 2
      const free = shifts
        .map((shift) => Math.max(halfWidth, Math.min(width - halfWidth, x + shift * halfWidth)))
        .map((centre) => ({ text, x: centre, y: at, halfWidth, isNow: point === curve.now }))
        .find(isFree)
      if (free) labels.push(free)
    }
    place(figure(Number(point.value)), (HEIGHT_EM - 0.55) * em, [0])
    if (hasNumber) place(resultWords(point, metric), y - em, shifts)
  }
  return labels
}

/** The vertical axis includes 0, so that a small difference looks small. A run without a number lies on it. */
function marksOf(
  { curve, metric }: CurveProps,
  { min, max }: NumberParameter,
  width: number,
  em: number,
): Mark[] {
  const points = pointsInOrder(curve)
  const numbers = points
    .map(({ metrics }) => metrics[metric.name])
    .filter((each) => typeof each === 'number')
  const [low, high] = [Math.min(0, ...numbers), Math.max(0, ...numbers)]
  const x = scaleLinear([min, max], [INSET, width - INSET])
  const y = scaleLinear([low, high > low ? high : 1], [axisY(em), 1.6 * em])
  return points.map((point) => {
    const result = point.metrics[metric.name]
    const hasNumber = typeof result === 'number'
    return { point, hasNumber, x: x(Number(point.value)), y: y(hasNumber ? result : low) }
  })
}

const axisY = (em: number): number => (HEIGHT_EM - 1.5) * em

/** The line is dashed beside a failed run, and across a value that has not been run yet. */
function Segment({ from, to, curve }: { from: Mark; to: Mark; curve: Curve }): ReactElement | null {
  if (!from.hasNumber || !to.hasNumber) return null
  const isDashed =
    [from, to].some(({ point }) => point.failures.length > 0) ||
    curveValues(curve.parameter).some((value) => value > from.point.value && value < to.point.value)
  return (
    <path
      className="curve-line"
      d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
      strokeDasharray={isDashed ? '2 4' : undefined}
    />
  )
}

function Point({ mark, curve, em }: { mark: Mark; curve: Curve; em: number }): ReactElement | null {
  const { point, x, y, hasNumber } = mark
  const hasFailed = point.failures.length > 0
  const role = point === curve.now ? 'now' : point === pointBefore(curve) ? 'before' : 'other'
  if (!hasFailed && !hasNumber) return null
  const radius = role === 'other' ? (hasFailed ? 0 : 2.2) : hasFailed ? 6.5 : 4.5
  return (
    <g
      className="curve-point"
      data-role={role}
      data-failed={hasFailed}
      data-value={point.value}
      transform={`translate(${x} ${y}) scale(${em / 12})`}
    >
      <circle r={radius} />
      {hasFailed ? <path d="M-3 -3L3 3M-3 3L3 -3" /> : null}
    </g>
  )
}

export function CurvePlot(
  props: CurveProps & { readonly parameter: NumberParameter },
): ReactElement {
  const { curve, metric, parameter, onSelect } = props
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(box)
  const em = height / HEIGHT_EM
  const marks = marksOf(props, parameter, width, em)
  const chief = [curve.now, pointBefore(curve), marks[0]?.point, marks.at(-1)?.point].flatMap(
    (point) => marks.filter((mark) => mark.point === point),
  )
  const ordered = [...new Set([...chief, ...marks])]
  const select = ({ clientX, clientY, currentTarget }: MouseEvent): void => {
    const { left, top } = currentTarget.getBoundingClientRect()
    // The height decides only between points that lie close together on the axis.
    const distance = ({ x, y }: Mark): number =>
      Math.hypot(clientX - left - x, (clientY - top - y) / 4)
    const [nearest] = marks.toSorted((a, b) => distance(a) - distance(b))
    if (nearest) onSelect(nearest.point.value)
  }
  const results = marks.map(
    ({ point }) => `${resultWords(point, metric)} at ${settingWords(parameter, point.value)}`,
  )
  return (
    <div className="curve-plot" ref={box}>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the slider does the same */}
      <svg role="img" aria-label={`${metric.label}: ${results.join('; ')}`} onClick={select}>
        <path className="curve-axis" d={`M${INSET} ${axisY(em)}H${width - INSET}`} />
        <path className="curve-axis" d={`M${ordered[0]?.x} ${ordered[0]?.y}V${axisY(em)}`} />
        {marks.slice(1).map((to, i) => (
          <Segment key={String(to.point.value)} from={marks[i] as Mark} to={to} curve={curve} />
        ))}
        {labelsOf(ordered, props, width, em).map(({ text, x, y, isNow }) => (
          <text key={`${x} ${y} ${text}`} x={x} y={y} data-now={isNow}>
            {text}
          </text>
        ))}
        {ordered.toReversed().map((mark) => (
          <Point key={String(mark.point.value)} mark={mark} curve={curve} em={em} />
        ))}
      </svg>
    </div>
  )
}
