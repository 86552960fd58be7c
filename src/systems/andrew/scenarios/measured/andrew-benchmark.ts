/** The machines of `andrew-or-nfs` without its ratios, each of which would cost the lab another long run. */

import { step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { metric } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { machines } from '../andrew-or-nfs/document.ts'

export const document = scenarioDocument({
  id: 'andrew-benchmark',
  revision: 1,
  title: 'The Andrew benchmark, as measured in 1988',
  section: 'Structure',
  minutes: 1,
  asks: 'How long does the benchmark take, and how busy is the server?',
  from: 'Howard et al. 1988, sections 2.4, 4.1 and 5.3; a document of the lab.',
  ...machines,
  metrics: [
    metric('benchmarkSeconds', 'Benchmark time', 's'),
    metric('serverCpuPercent', 'Server processor utilization', '%'),
  ],
  story: [
    step('done', 'The benchmark ends', {
      at: { kind: 'benchmarkPhase', where: { phase: 'done' }, nth: -1 },
      text: 'A workstation needs **{metric:benchmarkSeconds}** on average.',
    }),
  ],
  predictions: [],
})
