// @slow
/** The README and the lesson say how the benchmark's phases and traffic differ from those of Howard et al. */
import { expect, test } from 'vitest'
import { tableOf, updateGeneratedList } from '../../../scripts/lib/pages.mjs'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { trial } from '../../testing/runs/trial.ts'

/** Table XI, in seconds with one workstation: AFS-2 with a cold cache, and NFS. */
const PAPER = {
  MakeDir: [5, 5],
  Copy: [71, 44],
  ScanDir: [100, 67],
  ReadAll: [50, 68],
  Make: [363, 327],
}
const document = libraryDocument('andrew-or-nfs')

function benchmark(design: string) {
  const { trace, summary } = trial(document, { parameters: { design, files: 70, loadUnits: 1 } })
  const starts = recordsOf(trace, ['benchmarkPhase']).map(({ time }) => time / 1e9)
  return { ...summary.metrics, seconds: starts.slice(1).map((end, i) => end - starts[i]) }
}

test('the stated differences are those of the runs (UPDATE_GOLDEN=1 rewrites the table)', () => {
  const runs = ['afs-2', 'nfs'].map(benchmark)
  const [afs, nfs] = runs
  const phases = Object.entries(PAPER).map(([phase, published], i) => [
    `${phase} (s)`,
    ...runs.flatMap(({ seconds }, design) => [seconds[i].toFixed(1), published[design]]),
  ])
  const table = tableOf(
    ['One workstation', 'AFS-2: model', 'AFS-2: paper', 'NFS: model', 'NFS: paper'],
    [...phases, ['Packets', afs.framesSent, 3824, nfs.framesSent, 10225]],
  )
  expect(updateGeneratedList('src/systems/andrew/README.md', 'phases', table)).toBe(table)

  const { omits } = document.takeaway
  for (const { seconds, benchmarkSeconds } of runs)
    expect(omits).toContain(`about ${10 * Math.round((10 * seconds.at(-1)) / benchmarkSeconds)} %`)
  expect(omits).toContain(`${(nfs.framesSent / afs.framesSent).toFixed(1)} times as many packets`)
})
