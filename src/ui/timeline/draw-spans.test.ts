import { expect, test } from 'vitest'
import { Axis } from '../../analysis/axis.ts'
import type { Row } from '../../analysis/timeline/rows.ts'
import { SpanKind, Spans } from '../../analysis/timeline/spans.ts'
import type { Pen } from '../theme/canvas-signs.ts'
import type { Palette } from '../theme/palette.ts'
import { drawSpans, drawTimers } from './draw-spans.ts'
import type { Scene } from './scene.ts'

const WIDTH = 1000
const LOOK = { height: 10, words: false, box: false }

const ROW = { y: 0, height: 20, comparedRun: 0 } as unknown as Row

/** So many spans side by side up to a time, each for a fifth of its place. */
function rowOf(many: number, to = 1e9): Spans {
  const spans = new Spans()
  const each = to / many
  for (let i = 0; i < many; i++)
    spans.close(spans.open(i * each, SpanKind.kernel, i, 0), (i + 0.2) * each)
  return spans
}

/** Of the first second. */
function sceneFor(pen: object): Scene {
  return {
    ...{ pen: pen as Pen, palette: {} as Palette, ratio: 1, top: 0 },
    ...{ from: 0, to: 1e9, until: 1e9, rings: [], numbers: [], focus: [] },
    axis: new Axis([{ from: 0, to: 1e9, scale: 1 }], WIDTH),
  } as unknown as Scene
}

/** Ink of a row from a pixel on: 1 is a solid bar. */
function inkOf(spans: Spans, left = 0): number {
  let ink = 0
  const pen = {
    globalAlpha: 1,
    fillRect(x: number, _y: number, width: number) {
      ink += Math.max(0, x + width - Math.max(x, left)) * this.globalAlpha
    },
  }
  drawSpans(sceneFor(pen), ROW, spans, LOOK)
  return ink / (WIDTH - left)
}

test('a row that is mostly idle looks so at every distance', () => {
  for (const many of [20, 100, 300, 400, 700, 1500, 4500, 100_000]) {
    expect(inkOf(rowOf(many)), `${many} spans`).toBeGreaterThan(0.1)
    expect(inkOf(rowOf(many)), `${many} spans`).toBeLessThan(0.62)
  }
})

test('what never ends is seen behind a crowd', () => {
  const spans = rowOf(6000, 5e8)
  spans.open(5e8, SpanKind.send, 0, 0)
  expect(inkOf(spans, 501)).toBe(1)
})

test('a pause is empty, however long the run goes on behind the window', () => {
  const spans = rowOf(6000, 5e8)
  spans.close(spans.open(3e12, SpanKind.kernel, 0, 0), 3e12 + 1)
  expect(inkOf(spans, 501)).toBe(0)
  expect(inkOf(spans)).toBeGreaterThan(0.1)
})

test('among a crowd of timers those are drawn that ran long enough to be seen', () => {
  const spans = rowOf(6000, 5e8)
  spans.close(spans.open(5e8, SpanKind.timer, 0, 0, 100_000), 6e8)
  spans.open(9.5e8, SpanKind.timer, 0, 0, 100_000)
  const begun: number[] = []
  const pen = {
    moveTo: (x: number) => begun.push(x),
    beginPath() {},
    lineTo() {},
    closePath() {},
    fill() {},
  }
  drawTimers(sceneFor(pen), ROW, spans, 0)
  expect(begun).toEqual([500, 950])
})
