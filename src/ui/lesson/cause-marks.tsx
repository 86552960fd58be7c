/** Marks a chain of causes in a panel, with the numbers that the "Why" pane gives them. */
import type { ReactElement } from 'react'
import type { RecordIndex } from '../../trace/record.ts'
import type { Panel } from './scene.ts'

const RADIUS = 8

export function CauseMarks({
  panel: { sketch },
  causes,
}: {
  readonly panel: Panel
  readonly causes: readonly RecordIndex[] | undefined
}): ReactElement | null {
  if (!causes) return null
  return (
    <g className="cause-marks" pointerEvents="none">
      {causes.map((cause, i) => {
        const target = sketch.targets.findLast(({ record }) => record === cause)
        if (!target) return null
        const { box, path } = target
        const [x, y] = [Math.max(RADIUS, box.x - RADIUS / 2), Math.max(RADIUS, box.y - RADIUS / 2)]
        return (
          <g key={cause}>
            {path ? (
              <path d={path} fill="none" stroke="var(--ink)" strokeWidth={9} opacity={0.15} />
            ) : null}
            <circle cx={x} cy={y} r={RADIUS} fill="var(--ink)" />
            <text
              x={x}
              y={y + 4}
              textAnchor="middle"
              fontSize={12}
              fontWeight={700}
              fill="var(--surface)"
            >
              {i + 1}
            </text>
          </g>
        )
      })}
    </g>
  )
}
