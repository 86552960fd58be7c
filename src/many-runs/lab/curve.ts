/** A published plot: simulated lines beside the values of a paper. */
import { type Category, provenanceLabel } from '../../analysis/wording/provenance.ts'
import type { MetricSpec, ScenarioDocument } from '../../scenario/document/document.ts'
import type { Values } from '../../scenario/document/parameters.ts'
import { type Chart, type ChartAxis, documentOf, type Reference } from './chart.ts'
import { plainRun, seedsUpTo } from './run-request.ts'

interface Description {
  readonly id: string
  readonly title: string
  readonly about: string
  readonly category: Category
  readonly x: ChartAxis
  readonly y: Pick<ChartAxis, 'label' | 'unit'>
  readonly published: readonly (Required<Reference> & { readonly tag: string })[]
}

export interface Curve extends Chart, Description {}

/** Null where this build lacks one of its scenarios, or the scenario does not measure it. */
export type CurveOf = (documents: readonly ScenarioDocument[]) => Curve | null

/** The lines of one plot have the same metric and seeds. */
interface Line {
  readonly name: string
  readonly metric: string
  readonly xs: readonly number[]
  readonly run: (x: number) => { readonly scenario: string; readonly parameters: Values }
  readonly seeds?: number
}

export function curveOf(lines: readonly Line[], description: Description): CurveOf {
  return (documents) => {
    const first = lines[0] as Line
    const ids = new Set(lines.flatMap(({ xs, run }) => xs.map((x) => run(x).scenario)))
    const used = documents.filter(
      ({ id, metrics }) => ids.has(id) && metrics.some(({ name }) => name === first.metric),
    )
    if (used.length < ids.size) return null
    const metric: MetricSpec = { name: first.metric, kind: 'run', ...description.y }
    const seeds = seedsUpTo(first.seeds ?? 1)
    return {
      ...description,
      documents: used,
      fileStem: description.id,
      metric,
      seeds,
      lines: lines.map(({ name, xs, run }) => {
        const runs = xs
          .map(run)
          .map((each) => plainRun(documentOf({ documents: used }, each), each.parameters))
        return { name, values: xs, runs, metric, seeds, checks: false }
      }),
      references: description.published.map((each) => ({
        ...each,
        name: `${provenanceLabel(each.tag)}: ${each.name}`,
      })),
    }
  }
}
