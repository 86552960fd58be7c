/** Bar charts. */

import { scaleLinear } from 'd3-scale'
import type { Bars } from '../../../../analysis/lesson/figure.ts'
import { brief, figure } from '../../../../analysis/wording/numbers.ts'
import { sum } from '../../../../base/arithmetic.ts'
import { centreOf } from '../sketch.ts'
import { fits, widest } from '../text.ts'
import { seriesTone, TONES } from '../tones.ts'
import {
  belowMarkers,
  type Canvas,
  drawMarker,
  drawRowLabels,
  keep,
  labelColumn,
  noteOmitted,
  withLegend,
} from './parts.ts'

export const short = (value: number): string => figure(brief(value))

type Row = Bars['rows'][number]

export const totalOf = ({ parts }: Row): number => sum(parts.map(({ value }) => value))

export function drawBars(whole: Canvas, bars: Bars): void {
  const { markers = [], unit } = bars
  const named = new Map(
    bars.rows.flatMap(({ parts }) =>
      parts.flatMap(({ label, tone }) => (label ? [[label, tone] as const] : [])),
    ),
  )
  const legend = [...named].map(([text, tone], i) => ({ text, tone: tone ?? seriesTone(i) }))
  const canvas = belowMarkers(withLegend(whole, bars.legend === false ? [] : legend), markers)
  const { sketch, box, highlights } = canvas
  const labels = bars.rows.map(({ label }) => label)
  const height = whole.box.height - box.height + 30 * labels.length
  if (whole.lacks(Math.max(400, (widest(labels, 14) + 16) / 0.35), height)) return
  const rows = keep(bars.rows, box.height / 13, ({ label }) => highlights.ofName(label).length > 0)
  const textOf = (row: Row): string => (bars.unmeasured ? '?' : `${short(totalOf(row))} ${unit}`)
  // In a narrow panel, shorter bars lose less than cut labels.
  const left = labelColumn(canvas, labels, 0.5)
  const most = Math.max(bars.max ?? 0, ...rows.map(totalOf), ...markers.map(({ at }) => at)) || 1
  // The margin depends on the axis alone, so that two runs with one axis have one scale.
  const margin = widest([`${short(most)} ${unit}`, `0.000 ${unit}`, ...rows.map(textOf)], 14) + 8
  const length = scaleLinear([0, most], [0, box.width - left - margin])
  const pitch = Math.min(64, box.height / rows.length)
  const y = (row: number): number =>
    box.y + (box.height - pitch * rows.length) / 3 + (row + 0.5) * pitch
  drawRowLabels(canvas, rows, bars.rows, y, left, pitch)
  rows.forEach((row, i) => {
    let x = box.x + left
    for (const { value, label = '', tone, text: own } of row.parts) {
      const place = { x, y: y(i) - pitch * 0.35, width: length(value), height: pitch * 0.7 }
      const texts = label && pitch >= 20 ? [`${label}: ${short(value)}`, label, short(value)] : []
      const text = (own ? [] : texts).find((each) => fits(each, place.width - 8)) ?? ''
      const colour = tone ?? legend.find((entry) => entry.text === label)?.tone ?? 'strong'
      sketch.keyed(`bar ${row.label} ${label}`, () =>
        sketch.chip(place, text, colour, highlights.of(label, row.label), 2),
      )
      const room = place.width - 1
      if (own && fits(own, room))
        sketch.text(centreOf(place), own, {
          size: 14,
          bold: true,
          anchor: 'middle',
          room,
          ink: TONES[colour].ink,
        })
      x += place.width
    }
    sketch.keyed(`total ${row.label}`, () =>
      sketch.text([x + 6, y(i)], textOf(row), { size: Math.min(14, pitch - 2), bold: true }),
    )
  })
  for (const marker of markers) {
    const x = box.x + left + length(marker.at)
    drawMarker(canvas, marker, [x, y(rows.length - 0.5)], [x, y(-0.5)])
  }
  noteOmitted(canvas, rows.length, bars.rows.length, 'rows')
  sketch.drawn.push({ ...bars, rows })
}
