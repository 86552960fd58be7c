/** A chart as a file for a slide, with its title and caption. It is the same on every screen. */
import type { Chart, Series } from '../../../many-runs/lab/chart.ts'
import { captionOf } from '../../../many-runs/lab/chart-words.ts'
import { Shapes } from '../../drawing/picture/shapes.tsx'
import { Sketch } from '../../drawing/picture/sketch.ts'
import { wrapText } from '../../drawing/picture/wrap-text.ts'
import { svgFile, toPng } from '../../teaching/share/picture-file.ts'
import { renderOffPage } from '../../teaching/share/render-off-page.ts'
import { drawingOf } from './draw-chart.ts'

/** It is laid out small and then enlarged, so that its type can be read from the back of a room. */
const WIDTH = 768
const HEIGHT = 432
const ENLARGEMENT = 1.25
const MARGIN = 20
const ROOM = WIDTH - 2 * MARGIN
const TITLE_HEIGHT = 46
const CAPTION_TYPE = 11
const CAPTION_LINE = 14
const LOWEST_PLOT = 230

/** It has the shape of a slide, unless its rows or its caption need more height. */
export function slideOf(chart: Chart, series: readonly Series[]): Sketch {
  const caption = captionOf(chart, series).flatMap((text) =>
    wrapText(text, CAPTION_TYPE, ROOM, false),
  )
  const drawing = drawingOf(chart, series)
  const below = caption.length * CAPTION_LINE + MARGIN
  const height = Math.max(HEIGHT - TITLE_HEIGHT - below, drawing.height(ROOM, LOWEST_PLOT))
  const sketch = new Sketch(WIDTH, TITLE_HEIGHT + height + below)
  sketch.text([MARGIN, 24], chart.title, { size: 19, bold: true, room: ROOM })
  caption.forEach((line, i) => {
    const y = TITLE_HEIGHT + height + (i + 1) * CAPTION_LINE
    sketch.text([MARGIN, y], line, {
      size: CAPTION_TYPE,
      ink: 'ink-2',
      room: Number.POSITIVE_INFINITY,
    })
  })
  drawing.draw(sketch, { x: MARGIN, y: TITLE_HEIGHT, width: ROOM, height })
  return sketch
}

export async function chartPicture(
  chart: Chart,
  series: readonly Series[],
  format: 'svg' | 'png',
): Promise<Blob> {
  const sketch = slideOf(chart, series)
  const { width, height } = sketch
  const picture = renderOffPage(
    <svg
      width={width * ENLARGEMENT}
      height={Math.round(height * ENLARGEMENT)}
      viewBox={`0 0 ${width} ${height}`}
    >
      <title>{chart.title}</title>
      <rect width={width} height={height + 1} fill="var(--surface)" />
      <Shapes sketch={sketch} />
    </svg>,
  )
  const svg = svgFile(picture, document.documentElement)
  return format === 'svg' ? svg : toPng(svg)
}
