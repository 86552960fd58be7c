/** Simulates the sweeps that steps show as figures, and keeps those of the latest document. */

import type { Figure } from '../../../analysis/lesson/figure.ts'
import { cached } from '../../../base/cached.ts'
import type { ScenarioDocument } from '../../../document/document.ts'

const PREFIX = 'plot:'

interface Plots {
  readonly key: string
  readonly figures: Map<string, Figure>
  readonly started: Map<string, Promise<void>>
  readonly abort: AbortController
}

let latest: Plots | undefined

/** Writing a step makes a new document, but not new results. */
const keyOf = cached((document: ScenarioDocument): string =>
  JSON.stringify({ ...document, title: 0, story: 0, predictions: 0, takeaway: 0, runs: 0 }),
)

const known = (document: ScenarioDocument, name: string): Figure | undefined =>
  latest?.key === keyOf(document) ? latest.figures.get(name) : undefined

function notice({ sweeps }: ScenarioDocument, name: string, text: string): Figure {
  const title = sweeps?.find(({ id }) => PREFIX + id === name)?.title ?? 'Plot'
  return { type: 'message', title, fields: [{ text, tone: 'pending' }] }
}

/** The plots among the figures that are not simulated yet. */
export const missingPlots = (document: ScenarioDocument, names: readonly string[]): string[] =>
  names.filter((name) => name.startsWith(PREFIX) && !known(document, name))

/** A placeholder stands for each missing plot. */
export function plotsOf(
  document: ScenarioDocument,
  names: readonly string[] = [],
): Map<string, Figure> {
  const plots = names.filter((name) => name.startsWith(PREFIX))
  return new Map(
    plots.map((name) => [name, known(document, name) ?? notice(document, name, 'Simulating…')]),
  )
}

export async function loadPlots(
  document: ScenarioDocument,
  names: readonly string[],
): Promise<void> {
  const missing = missingPlots(document, names)
  if (missing.length === 0) return
  const key = keyOf(document)
  if (latest?.key !== key) {
    latest?.abort.abort()
    latest = { key, figures: new Map(), started: new Map(), abort: new AbortController() }
  }
  const { figures, started, abort } = latest
  const load = async (name: string): Promise<void> => {
    const figure = await import('./simulate-sweep.ts')
      .then(({ simulateSweep }) => simulateSweep(document, name.slice(PREFIX.length), abort.signal))
      .catch((error: Error) => notice(document, name, error.message))
    figures.set(name, figure)
  }
  for (const name of missing) if (!started.has(name)) started.set(name, load(name))
  await Promise.all(missing.map((name) => started.get(name)))
}
