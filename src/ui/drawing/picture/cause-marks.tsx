/** Numbers the causes in the picture as their explanation does. */
import type { ReactElement } from 'react'
import { CAUSE_RADIUS, placeCauses } from './cause-places.ts'
import type { PictureRun } from './moment.ts'
import type { Panel } from './scene.ts'

/** A line under the row's labels, from a number to its instant. It has a light edge, because it may lie on a dark bar. */
function Pointer({
  x,
  y,
  instantX,
}: Readonly<Record<'x' | 'y' | 'instantX', number>>): ReactElement {
  const d = `M${x} ${y + CAUSE_RADIUS - 2}H${instantX}v-4`
  return (
    <g fill="none" strokeLinecap="round">
      <path d={d} stroke="var(--surface)" strokeWidth={4} />
      <path d={d} stroke="var(--ink)" strokeWidth={1.5} />
    </g>
  )
}

export function CauseMarks({
  panels,
  runs,
}: {
  readonly panels: readonly Panel[]
  readonly runs: readonly PictureRun[]
}): ReactElement | null {
  const places = runs.flatMap(({ causes = [], model, step }, i) =>
    placeCauses(
      panels.filter(({ comparedRun }) => comparedRun === i + 1),
      causes,
      model,
      step,
    ),
  )
  if (places.length === 0) return null
  return (
    <g className="cause-marks" pointerEvents="none">
      {places.map(({ cause: { number, isFault }, at: [x, y], instantX }) => (
        <g key={number} data-fault={isFault}>
          {instantX === undefined ? null : <Pointer x={x} y={y} instantX={instantX} />}
          <circle
            cx={x}
            cy={y}
            r={CAUSE_RADIUS}
            fill={isFault ? 'var(--loss-ink)' : 'var(--ink)'}
            stroke="var(--surface)"
            strokeWidth={1.5}
          />
          <text
            x={x}
            y={y + 5}
            textAnchor="middle"
            fontSize={14}
            fontWeight={700}
            fill="var(--surface)"
          >
            {number}
          </text>
        </g>
      ))}
    </g>
  )
}
