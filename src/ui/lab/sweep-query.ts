/** Converts between the sweep form and its URL query, filling in defaults. */

import type { ScenarioDocument } from '../../document/document.ts'
import { metricsOf, type SweepOptions } from '../../lab/sweep.ts'
import type { ParameterValue } from '../../trace/run-inputs.ts'

export interface SweepForm extends SweepOptions {
  readonly scenario: string
  /** The faults and operations of every run, as links write them. */
  readonly actions: readonly string[]
}

const DEFAULT_SEEDS = 3

export function formIn(query: string, documents: readonly ScenarioDocument[]): SweepForm {
  const params = new URLSearchParams(query)
  const named = params.get('scenario')
  const document = documents.find(({ id }) => id === named)
  const first = document ?? (documents[0] as ScenarioDocument)
  const defaultParameter = first.switches.find(({ kind }) => kind === 'number') ?? first.switches[0]
  const set: Record<string, ParameterValue> = {}
  for (const each of params.getAll('set')) {
    const at = each.indexOf(':')
    if (at > 0) set[each.slice(0, at)] = each.slice(at + 1)
  }
  return {
    scenario: named ?? first.id,
    key: params.get('switch') ?? defaultParameter?.key ?? '',
    values: params.get('values') ?? '',
    metric: params.get('metric') ?? metricsOf(first)[0]?.name ?? '',
    seeds: Number(params.get('seeds') ?? DEFAULT_SEEDS),
    firstSeed: Number(params.get('firstSeed') ?? 1),
    actions: params.getAll('do'),
    set,
  }
}

export function queryOf(form: SweepForm): string {
  const { scenario, key, values, metric, seeds, firstSeed = 1, actions, set } = form
  const params = new URLSearchParams({ view: 'sweep', scenario, switch: key })
  if (values !== '') params.set('values', values)
  params.set('metric', metric)
  params.set('seeds', String(seeds))
  for (const [name, value] of Object.entries(set)) params.append('set', `${name}:${value}`)
  if (firstSeed !== 1) params.set('firstSeed', String(firstSeed))
  for (const action of actions) params.append('do', action)
  return params.toString()
}
