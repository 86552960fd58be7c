/** A quantity over a slider's own axis. The slider reaches every point by keyboard. */
import { scaleLinear } from 'd3-scale'
import { type MouseEvent, type ReactElement, useRef } from 'react'
import { curveValues } from '../../../many-runs/lab/parameter-curve.ts'
import { type Sign, signOfRun } from '../../../many-runs/lab/run-result.ts'
import type { MetricSpec, NumberParameter } from '../../../scenario/document/document.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { useSize } from '../../drawing/controls/use-size.ts'
import {
  failureWords,
  pointBefore,
  pointsInOrder,
  resultWords,
  settingWords,
} from './card-words.ts'
import { HEIGHT_EM, labelsOf, type Mark } from './curve-labels.ts'
import type { Curve } from './curve-runs.ts'

/** The slider's axis begins and ends half a thumb from its edges (px). */
const INSET = 8

const SIGN_PATHS: Readonly<Record<Sign, string>> = {
  '✕': 'M-3 -3L3 3M-3 3L3 -3',
  '!': 'M0 -4.5V1M0 2.7V4.5',
}

export interface CurveProps {
  readonly curve: Curve
  readonly rival?: Curve | null | undefined
  readonly metric: MetricSpec
  readonly onSelect: (value: ParameterValue) => void
}

/** The vertical axis includes 0, so that a small difference looks small. A run without a number lies on it. */
function marksOf(
  { curve, rival, metric }: CurveProps,
  { min, max }: NumberParameter,
  width: number,
  em: number,
): Mark[] {
  const points = pointsInOrder(curve)
  const numbers = [...points, ...(rival?.points.values() ?? [])]
    .map(({ metrics }) => metrics[metric.name])
    .filter((each) => typeof each === 'number')
  const [low, high] = [Math.min(0, ...numbers), Math.max(0, ...numbers)]
  const x = scaleLinear([min, max], [INSET, width - INSET])
  const y = scaleLinear([low, high > low ? high : 1], [axisY(em), 1.6 * em])
  return points.map((point) => {
    const result = point.metrics[metric.name]
    const hasNumber = typeof result === 'number'
    const role = point === curve.now ? 'now' : point === pointBefore(curve) ? 'before' : 'other'
    return {
      point,
      role,
      text: resultWords(point, metric),
      hasNumber,
      x: x(Number(point.value)),
      y: y(hasNumber ? result : low),
    }
  })
}

const axisY = (em: number): number => (HEIGHT_EM - 1.5) * em

/** The line is dashed beside a failed run, and across a value that has not been run yet. */
function Segment({ from, to, curve }: { from: Mark; to: Mark; curve: Curve }): ReactElement | null {
  if (!from.hasNumber || !to.hasNumber) return null
  const isDashed =
    [from, to].some(({ point }) => signOfRun(point) === '✕') ||
    curveValues(curve.parameter).some((value) => value > from.point.value && value < to.point.value)
  return (
    <path
      className="curve-line"
      d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
      strokeDasharray={isDashed ? '2 4' : undefined}
    />
  )
}

function Point({ mark, em }: { mark: Mark; em: number }): ReactElement | null {
  const { point, role, x, y, hasNumber } = mark
  const sign = signOfRun(point)
  if (!sign && !hasNumber) return null
  const radius = role === 'other' ? (sign ? 0 : 2.2) : sign ? 6.5 : 4.5
  return (
    <g
      className="curve-point"
      data-role={role}
      data-sign={sign}
      data-value={point.value}
      transform={`translate(${x} ${y}) scale(${em / 12})`}
    >
      {role === 'rival' ? !sign && <path d="M-2 -2H2V2H-2Z" /> : <circle r={radius} />}
      {sign ? <path d={SIGN_PATHS[sign]} /> : null}
    </g>
  )
}

/** The curve's points as a list, for screen readers. */
function CurveWords(
  props: Pick<CurveProps, 'curve' | 'metric'> & { name: string; marks: readonly Mark[] },
): ReactElement {
  const { curve, metric, name, marks } = props
  return (
    <div className="aside">
      <p>{`The curve in words. ${name}:`}</p>
      <ul>
        {marks.map(({ point, role }) => {
          const [failure] = point.failures
          const when = role === 'now' || role === 'before' ? ` (${role})` : ''
          const result = `${resultWords(point, metric)} at ${settingWords(curve.parameter, point.value)}`
          const fault = failure ? `. ${failureWords(curve, failure)[0]}` : ''
          return <li key={String(point.value)}>{result + when + fault}</li>
        })}
      </ul>
    </div>
  )
}

export function CurvePlot(
  props: CurveProps & { readonly parameter: NumberParameter },
): ReactElement {
  const { curve, rival, metric, parameter, onSelect } = props
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(box)
  const em = height / HEIGHT_EM
  const marks = marksOf(props, parameter, width, em)
  const rivals = (
    rival ? marksOf({ ...props, curve: rival, rival: curve }, parameter, width, em) : []
  ).map((mark): Mark => ({ ...mark, role: 'rival' }))
  const chief = [curve.now, pointBefore(curve), marks[0]?.point, marks.at(-1)?.point].flatMap(
    (point) => marks.filter((mark) => mark.point === point),
  )
  const ordered = [...new Set([...chief, ...marks])]
  // Before the plot has a size, all labels would have one place, and so one key.
  const labels = em > 0 ? labelsOf([...ordered, ...rivals.toReversed()], width, em) : []
  const select = ({ clientX, clientY, currentTarget }: MouseEvent): void => {
    const { left, top } = currentTarget.getBoundingClientRect()
    // The height decides only between points that lie close together on the axis.
    const distance = ({ x, y }: Mark): number =>
      Math.hypot(clientX - left - x, (clientY - top - y) / 4)
    const [nearest] = marks.toSorted((a, b) => distance(a) - distance(b))
    if (nearest) onSelect(nearest.point.value)
  }
  return (
    <div className="curve-plot" ref={box}>
      <svg aria-hidden="true" onClick={select}>
        <path className="curve-axis" d={`M${INSET} ${axisY(em)}H${width - INSET}`} />
        <path className="curve-axis" d={`M${ordered[0]?.x} ${ordered[0]?.y}V${axisY(em)}`} />
        <g className="card-rival">
          {rivals.map((mark, i) => (
            <g key={String(mark.point.value)}>
              <Segment from={rivals[i - 1] ?? mark} to={mark} curve={curve} />
              <Point mark={mark} em={em} />
            </g>
          ))}
        </g>
        {marks.slice(1).map((to, i) => (
          <Segment key={String(to.point.value)} from={marks[i] as Mark} to={to} curve={curve} />
        ))}
        {labels.map(({ text, x, y, role }) => (
          <text key={`${x} ${y} ${text}`} x={x} y={y} data-role={role}>
            {text}
          </text>
        ))}
        {ordered.toReversed().map((mark) => (
          <Point key={String(mark.point.value)} mark={mark} em={em} />
        ))}
      </svg>
      <CurveWords {...{ curve, metric }} name={metric.label} marks={marks} />
      {rival ? (
        <CurveWords curve={rival} metric={metric} name="The second run" marks={rivals} />
      ) : null}
    </div>
  )
}
