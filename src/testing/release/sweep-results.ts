/** Runs the sweep that a link to the lab holds. */
import Papa from 'papaparse'
import { sweepChart } from '../../many-runs/lab/chart.ts'
import { chartCsv } from '../../many-runs/lab/chart-csv.ts'
import { keyOf, runInputsOf } from '../../many-runs/lab/run-request.ts'
import { resultOfRun } from '../../many-runs/lab/run-result.ts'
import { planSweep, seriesOf, sweepRequests } from '../../many-runs/lab/sweep.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { parseIntervention } from '../../sharing/links/interventions.ts'
import { formIn } from '../../ui/experimenting/lab/sweep-query.ts'
import { labQueryIn } from '../../ui/store/links/plain-links.ts'
import { trial } from '../runs/trial.ts'

export function sweepAt(link: string) {
  const form = formIn(labQueryIn(link), library)
  const document = libraryDocument(form.scenario)
  const interventions = form.actions.map((text) => parseIntervention(text).intervention)
  const plan = planSweep(document, { ...form, interventions })
  const results = sweepRequests(plan).map((request) => {
    const { summary } = trial(document, runInputsOf(request, document), 'nothing')
    return [keyOf(request), resultOfRun(summary)] as const
  })
  const series = seriesOf(plan, new Map(results))
  const [columns] = Papa.parse<string[]>(
    chartCsv(sweepChart(document, plan), new Map(results)),
  ).data
  const points = series.map(({ x, values }) => ({ x, values }))
  return { form, revision: document.revision, columns, points }
}
