/** Simulates the sweeps that steps show as figures, with the user's values, and keeps those of the latest document. */

import type { Figure } from '../../../analysis/lesson/figure.ts'
import { cached } from '../../../base/cached.ts'
import type { ScenarioDocument, SweepSpec } from '../../../scenario/document/document.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import { withoutKeys } from '../changes/values.ts'

const PREFIX = 'plot:'

export const isPlot = (name: string): boolean => name.startsWith(PREFIX)

/** The plots for one set of values. */
interface Plots {
  readonly figures: Map<string, Figure>
  readonly started: Map<string, Promise<void>>
  readonly abort: AbortController
}

let latest = { key: '', byValues: new Map<string, Plots>() }

/** Writing a step makes a new document, but not new results. */
const keyOf = cached((document: ScenarioDocument): string =>
  JSON.stringify({ ...document, title: 0, story: 0, predictions: 0, takeaway: 0, runs: 0 }),
)

const sweepOf = ({ sweeps }: ScenarioDocument, name: string): SweepSpec | undefined =>
  sweeps?.find(({ id }) => PREFIX + id === name)

/** A plot takes every value but those of the parameters that it varies itself. */
export function takenByPlot(document: ScenarioDocument, name: string, values: Values): Values {
  const sweep = sweepOf(document, name)
  if (!sweep) return {}
  return withoutKeys(
    values,
    [sweep.x, ...(sweep.lines ?? [])].map((axis) => axis.switch),
  )
}

/** The values that the first plot among the figures gives to all of its runs, such as their length. */
export const fixedByPlot = (document: ScenarioDocument, names: readonly string[]): Values =>
  sweepOf(document, names.find(isPlot) ?? '')?.set ?? {}

const valuesKey = (document: ScenarioDocument, name: string, values: Values): string =>
  String(Object.entries(takenByPlot(document, name, values)).sort())

const known = (document: ScenarioDocument, name: string, values: Values): Figure | undefined =>
  latest.key === keyOf(document)
    ? latest.byValues.get(valuesKey(document, name, values))?.figures.get(name)
    : undefined

const notice = (text: string): Figure => ({
  type: 'message',
  title: 'Plot',
  fields: [{ text, tone: 'pending' }],
})

/** The plots among the figures that are not simulated yet. */
export const missingPlots = (
  document: ScenarioDocument,
  names: readonly string[],
  values: Values,
): string[] => names.filter((name) => isPlot(name) && !known(document, name, values))

/** A placeholder stands for each missing plot. */
export function plotsOf(
  document: ScenarioDocument,
  names: readonly string[] = [],
  values: Values = {},
): Map<string, Figure> {
  return new Map(
    names
      .filter(isPlot)
      .map((name) => [name, known(document, name, values) ?? notice('Simulating…')]),
  )
}

/** Stops simulating the plots for the values that a slider has passed. */
export function dropOtherPlots(
  document: ScenarioDocument,
  names: readonly string[],
  wanted: readonly Values[],
): void {
  const keys = wanted.flatMap((values) => names.map((name) => valuesKey(document, name, values)))
  for (const [key, { figures, started, abort }] of latest.byValues) {
    if (key === '' || keys.includes(key) || figures.size === started.size) continue
    abort.abort()
    latest.byValues.delete(key)
  }
}

function plotsFor(document: ScenarioDocument, key: string): Plots {
  if (latest.key !== keyOf(document)) {
    for (const { abort } of latest.byValues.values()) abort.abort()
    latest = { key: keyOf(document), byValues: new Map() }
  }
  const plots = latest.byValues.get(key) ?? {
    figures: new Map(),
    started: new Map(),
    abort: new AbortController(),
  }
  latest.byValues.set(key, plots)
  return plots
}

function loadPlot(document: ScenarioDocument, name: string, values: Values): Promise<void> {
  const { figures, started, abort } = plotsFor(document, valuesKey(document, name, values))
  const [id, taken] = [name.slice(PREFIX.length), takenByPlot(document, name, values)]
  const loading =
    started.get(name) ??
    import('./simulate-sweep.ts')
      .then(({ simulateSweep }) => simulateSweep(document, id, taken, abort.signal))
      .catch((error: Error) => notice(error.message))
      .then((figure) => void figures.set(name, figure))
  started.set(name, loading)
  return loading
}

export async function loadPlots(
  document: ScenarioDocument,
  names: readonly string[],
  values: Values = {},
): Promise<void> {
  await Promise.all(
    missingPlots(document, names, values).map((name) => loadPlot(document, name, values)),
  )
}
