/**
 * An explanation reads the whole trace, and its cost must grow no faster than that does. This explains a lost reply in runs of
 * two lengths, each without and with a description that states its operations.
 */

import { buildLessonModel } from '../src/analysis/lesson/build.ts'
import type { LessonDescription } from '../src/analysis/lesson/description.ts'
import { explain } from '../src/explanation/explain.ts'
import { defaultInputs } from '../src/scenario/document/default-inputs.ts'
import { exchange, trial } from '../src/testing/runs/trial.ts'
import { limitedRatio, median, row, time } from './statistics.ts'

/** Sorting adds a logarithm, and a larger trace misses the processor's caches more often. */
const LIMIT = 1.5
const LOSS = { time: 0, action: 'lose', target: 'A.client/send5/REPLY.1' }

const withOperations: LessonDescription = (lesson) =>
  lesson.work((work) => {
    const operation = { label: 'call', plural: 'calls', state: 'done', result: '' } as const
    for (const end of lesson.records('sendClose')) {
      work.operation(end.span, end, end.host, operation)
      work.because(end, end.host, 'continues', 'it has the reply')
    }
  })

function costPerRecord(
  exchanges: number,
  descriptions: readonly LessonDescription[],
  kind: string,
): number {
  const document = exchange(exchanges)
  const runs = [[LOSS], []].map((interventions) => ({
    ...trial(document, { interventions }),
    inputs: { ...defaultInputs(document), interventions },
  }))
  const times = Array.from({ length: 7 }, () => {
    // New models, because their events are kept from one explanation to the next.
    const [run, baseline] = runs.map((each) => ({
      ...each,
      model: buildLessonModel(each, descriptions),
    }))
    return time(() => explain({ document, run, baseline }))
  })
  const { length } = runs[0].trace
  row(`Explanation of ${length} records, ${kind}`, `${median(times).toFixed(1)} ms`)
  return median(times) / length
}

export default function explanation() {
  for (const descriptions of [[], [withOperations]]) {
    const kind = descriptions.length > 0 ? 'with operations' : 'without operations'
    const [short, long] = [500, 5000].map((exchanges) =>
      costPerRecord(exchanges, descriptions, kind),
    )
    limitedRatio(`Cost of a record in a run ten times longer, ${kind}`, long / short, LIMIT)
  }
}
