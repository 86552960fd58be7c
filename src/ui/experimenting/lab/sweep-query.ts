/** Converts between the sweep form and its URL query, filling in defaults. */

import { metricsOf, type SweepOptions } from '../../../many-runs/lab/sweep.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { appendSecondLine, type SecondLine } from './sweep-entry.ts'

export interface SweepForm extends SweepOptions, SecondLine {
  readonly scenario: string
  /** The faults and operations of every run, as links write them. */
  readonly actions: readonly string[]
}

export const DEFAULT_SEEDS = 3

/** Each is written as `key:value`. */
function valuesIn(written: readonly string[]): Values {
  const values: Record<string, ParameterValue> = {}
  for (const each of written) {
    const at = each.indexOf(':')
    if (at > 0) values[each.slice(0, at)] = each.slice(at + 1)
  }
  return values
}

export function formIn(query: string, documents: readonly ScenarioDocument[]): SweepForm {
  const params = new URLSearchParams(query)
  const named = params.get('scenario')
  const document = documents.find(({ id }) => id === named)
  const first = document ?? (documents[0] as ScenarioDocument)
  const defaultParameter = first.switches.find(({ kind }) => kind === 'number') ?? first.switches[0]
  return {
    scenario: named ?? first.id,
    key: params.get('switch') ?? defaultParameter?.key ?? '',
    values: params.get('values') ?? '',
    metric: params.get('metric') ?? metricsOf(first)[0]?.name ?? '',
    seeds: Number(params.get('seeds') ?? DEFAULT_SEEDS),
    firstSeed: Number(params.get('firstSeed') ?? 1),
    actions: params.getAll('do'),
    set: valuesIn(params.getAll('set')),
    second: valuesIn(params.getAll('set2')),
    secondActions: params.has('do2') ? params.getAll('do2').filter(Boolean) : null,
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
  appendSecondLine(params, form)
  return params.toString()
}
