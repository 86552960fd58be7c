/** Prints as JSON which of the systems' programs, checks and metrics each lesson uses. */
import type { ScenarioDocument } from '../../src/scenario/document/document.ts'
import { namesUsedBy } from '../../src/scenario/document/used-names.ts'
import { entries } from '../../src/scenario/registry/catalogue.ts'
import { checkers } from '../../src/scenario/registry/generated/checkers.ts'
import { metrics } from '../../src/scenario/registry/generated/metrics.ts'
import { programs } from '../../src/scenario/registry/generated/programs.ts'
import type { Metric } from '../../src/simulation/trace/fold.ts'

/** A program, a check or a metric, by its place in its system's list. */
export interface Item {
  readonly system: string
  readonly index: number
}
/** The items of each generated list, in its order. */
export type Systems = Readonly<Record<'programs' | 'checkers' | 'metrics', readonly Item[]>>
/** By lesson. A Python protocol has null, because it uses no system. */
export type LessonSystems = Readonly<Record<string, Systems | null>>

function itemsOf<Value>(
  list: Readonly<Record<string, readonly Value[]>>,
  isUsed: (value: Value) => boolean,
): Item[] {
  return Object.entries(list).flatMap(([system, values]) =>
    values.flatMap((value, index) => (isUsed(value) ? { system, index } : [])),
  )
}

function systemsOf(document: ScenarioDocument): Systems | null {
  const used = namesUsedBy(document)
  if (!used) return null
  const all: readonly Metric[] = Object.values(metrics).flat()
  // Metrics may share a name. If none of them applies, one is still needed to report that there is no value.
  const usedMetrics = used.metrics.flatMap((name) => {
    const named = all.filter((metric) => metric.name === name)
    const applying = named.filter(
      (metric) => metric.programs?.some((each) => used.programs.includes(each)) ?? true,
    )
    return applying.length > 0 ? applying : named.slice(0, 1)
  })
  return {
    programs: itemsOf<{ name: string }>(programs, ({ name }) => used.programs.includes(name)),
    checkers: itemsOf<{ id: string }>(checkers, ({ id }) => used.checks.includes(id)),
    metrics: itemsOf<Metric>(metrics, (metric) => usedMetrics.includes(metric)),
  }
}

const data: LessonSystems = Object.fromEntries(
  entries.map(({ document }) => [document.id, systemsOf(document)]),
)
process.stdout.write(JSON.stringify(data))
