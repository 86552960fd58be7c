/** A chart on the page, with a link to a run on every point, its caption, its files and its table. */

import { dequal } from 'dequal'
import { memo, type ReactElement, useState } from 'react'
import { count } from '../../../base/words.ts'
import { type Chart, chartSeries, type Series } from '../../../many-runs/lab/chart.ts'
import { chartCsv } from '../../../many-runs/lab/chart-csv.ts'
import { captionOf } from '../../../many-runs/lab/chart-words.ts'
import type { RunResults } from '../../../many-runs/lab/run-request.ts'
import { linkedIndex } from '../../../many-runs/lab/sweep.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { download } from '../../drawing/controls/download.ts'
import { useWidth } from '../../drawing/controls/use-width.ts'
import { Shapes } from '../../drawing/picture/shapes.tsx'
import { Sketch } from '../../drawing/picture/sketch.ts'
import { failedToLoad } from '../../teaching/share/files.ts'
import { useTask } from '../../teaching/share/use-task.ts'
import { ChartTable } from './chart-table.tsx'
import { drawingOf } from './draw-chart.ts'
import { type Linking, PointLink } from './point-link.tsx'
import { pointLabel } from './point-words.ts'
import { downloadCsv } from './use-lab.ts'
import './chart.css'

const PLOT_HEIGHT = 340

interface PictureProps extends Linking {
  readonly chart: Chart
  readonly series: readonly Series[]
}

function Picture({ series, ...props }: PictureProps): ReactElement {
  const { chart } = props
  const [element, width] = useWidth()
  const drawing = drawingOf(chart, series)
  const height = drawing.height(width, PLOT_HEIGHT)
  const sketch = new Sketch(width, height)
  const targets = drawing.draw(sketch, { x: 0, y: 4, width, height: height - 4 })
  return (
    <div className="plot" ref={element}>
      <svg
        width={width}
        height={height}
        className="self-styled"
        role="group"
        aria-label={`${chart.title}, ${count(targets.length, 'point')}`}
      >
        <Shapes sketch={sketch} />
        {targets.map(({ box, line, point }) => {
          const label = pointLabel(chart, line, point)
          return (
            <PointLink
              key={`${line.name} ${point.x}`}
              {...props}
              {...{ line, point, label }}
              index={linkedIndex(point)}
            >
              <title>{label}</title>
              <rect {...box} rx="12" fill="transparent" />
            </PointLink>
          )
        })}
      </svg>
    </div>
  )
}

/** It changes only when all runs of a point are done. */
const KeptPicture = memo(Picture, dequal)

interface Props extends Linking {
  readonly chart: Chart
  readonly results: RunResults
  /** False where one file holds several charts. */
  readonly offersCsv?: boolean
  readonly showsTable?: boolean
}

export function ChartView(props: Props): ReactElement {
  const { results, offersCsv = true, showsTable = false, ...linked } = props
  const { chart } = linked
  const series = chartSeries(chart, results)
  const isEmpty = series.every(({ points }) => points.length === 0)
  // A closed table is not made, because it may have thousands of links.
  const [isTableOpen, setTableOpen] = useState(showsTable)
  const { status, start } = useTask()
  const save = (format: 'png' | 'svg' | 'csv'): void =>
    start(async () => {
      const name = `${chart.fileStem}.${format}`
      if (format === 'csv') downloadCsv(name, chartCsv(chart, results))
      else {
        const { chartPicture } = await import('./chart-picture.tsx').catch(failedToLoad)
        download(name, await chartPicture(chart, series, format))
      }
      return `${name} was sent to your downloads.`
    })
  const button = (label: string, format: Parameters<typeof save>[0]): ReactElement => (
    <Button look="line" disabled={isEmpty} onClick={() => save(format)}>
      {label}
    </Button>
  )
  return (
    <>
      <KeptPicture {...linked} series={series} />
      <div className="plot-caption">
        {captionOf(chart, series).map((note) => (
          <p key={note}>{note}</p>
        ))}
      </div>
      <div className="plot-files" role="group" aria-label={`Files of “${chart.title}”`}>
        {button('Save as PNG', 'png')}
        {button('Save as SVG', 'svg')}
        {offersCsv ? button('Download CSV', 'csv') : null}
        <p aria-live="polite">{status}</p>
      </div>
      <details
        className="curve-numbers"
        open={isTableOpen}
        onToggle={({ currentTarget }) => setTableOpen(currentTarget.open)}
      >
        <summary>Show as a table</summary>
        {isTableOpen ? <ChartTable {...linked} series={series} /> : null}
      </details>
    </>
  )
}
