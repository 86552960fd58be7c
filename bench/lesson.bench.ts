/** The time to draw one step as SVG, without a browser. Only the window in view is drawn, so a longer run must cost no more. */
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { buildLessonModel } from '../src/analysis/lesson/build.ts'
import { cursorAt } from '../src/analysis/lesson/position.ts'
import { exchange, trial } from '../src/testing/runs/trial.ts'
import { LessonSvg } from '../src/ui/drawing/picture/lesson-svg.tsx'
import { limitedRatio, median, row, time } from './statistics.ts'

const LIMIT = 1.5

export default function lesson() {
  // Without collapsing, the longer run really has ten times as many arrows.
  const runs = [200, 2000].map((count) => ({
    model: buildLessonModel(trial(exchange(count)), [(lesson) => lesson.omit('repeats')]),
    times: [] as number[],
  }))
  for (let back = 0; back < 150; back++)
    for (const { model, times } of runs) {
      const cursor = cursorAt(model, model.events.length - back)
      const step = {
        from: cursorAt(model, model.events.length - back - 6),
        to: cursor,
        highlight: ['OK'],
      }
      const props = { runs: [{ model, cursor }], step, size: { width: 1000, height: 650 } }
      times.push(time(() => renderToStaticMarkup(createElement(LessonSvg, props))))
    }
  for (const { model, times } of runs)
    row(`Step to SVG, ${model.items.all.length} messages`, `${median(times).toFixed(2)} ms`)
  const ratio = median(runs[1].times) / median(runs[0].times)
  limitedRatio('Step in a run ten times longer', ratio, LIMIT)
}
