/** A link to one of the runs behind a chart's point. */
import type { MouseEvent, ReactElement, ReactNode } from 'react'
import { type Chart, type ChartLine, documentOf } from '../../../many-runs/lab/chart.ts'
import { unitOfMetric } from '../../../many-runs/lab/plot-plan.ts'
import type { RunRequest } from '../../../many-runs/lab/run-request.ts'
import type { SweepPoint } from '../../../many-runs/lab/sweep.ts'
import { placeWords, resultWords } from './point-words.ts'
import { RunLink } from './run-link.tsx'

/** How a chart's runs are opened. */
export interface Linking {
  readonly authored?: boolean
  /** It may prevent the link from being followed. */
  readonly onSelect?: (event: MouseEvent, run: RunRequest) => void
}

interface Props extends Linking {
  readonly chart: Chart
  readonly line: ChartLine
  readonly point: SweepPoint
  /** The run's place among the chart's seeds. */
  readonly index: number
  readonly label: string
  readonly children: ReactNode
}

export function PointLink(props: Props): ReactElement {
  const { chart, line, point, index, label, authored, onSelect, children } = props
  const { metric, seeds, x } = chart
  const document = documentOf(chart, point.run)
  const run = { ...point.run, seed: seeds[index] ?? 1 }
  const result = resultWords(metric, point.values[index] ?? null, unitOfMetric(metric))
  return (
    <RunLink
      to={{ document, authored, run, endNs: point.results[index]?.endNs, card: x.parameter?.key }}
      sentence={`This is the plot’s run for ${placeWords(chart, line, point)}, with seed ${run.seed}. ${metric.label}: ${result}.`}
      aria-label={label}
      onClick={(event) => onSelect?.(event, run)}
    >
      {children}
    </RunLink>
  )
}
