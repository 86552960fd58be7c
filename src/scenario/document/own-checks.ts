/** A document's own assertions and metrics join the built-in ones, so everything else can name them. */
import type { ScenarioDocument } from './document.ts'
import { LIMITS } from './limits.ts'
import { machinesOf } from './machines.ts'
import { quoteValue, Refusal } from './refusal.ts'
import type { Known } from './validate/validate.ts'

/** Lists the assertions under `checks`, where the page and the sweep look for a scenario's invariants. */
export function withOwnChecks(document: ScenarioDocument): ScenarioDocument {
  const { assertions = [], checks = [] } = document
  if (assertions.length === 0) return document
  const all = [...new Set([...assertions.map(({ id }) => id), ...checks])]
  if (all.length > LIMITS.checks)
    throw new Refusal('checks', `there can be at most ${LIMITS.checks}, assertions included`)
  return { ...document, checks: all }
}

export function withOwnNames(document: ScenarioDocument, known: Known): Known {
  const { assertions = [], groups = [], networks = [], metrics } = document
  // A protocol's checks and metrics are its own, and have been read from it.
  if (document.protocol !== undefined) {
    if (assertions.length > 0)
      throw new Refusal('assertions', 'a protocol states its invariants in Python, with @always')
    const names = metrics.map(({ name }) => name)
    return { checks: document.checks ?? [], metrics: [...names, 'invariantViolations'] }
  }
  const isMachine = machinesOf(document.hosts)
  // A check is an entity of the run, beside its machines, groups and networks.
  const taken = ['run', 'cable', ...[...groups, ...networks].map(({ name }) => name)]
  assertions.forEach(({ id }, i) => {
    if (taken.includes(id) || isMachine(id))
      throw new Refusal(
        `assertions[${i}] ${quoteValue(id)}`,
        'this id is reserved or already in use',
      )
    taken.push(id)
  })
  metrics.forEach(({ name, kind, value, when, aggregate }, i) => {
    const place = `metrics[${i}] ${quoteValue(name)}`
    if (value === undefined && (when ?? aggregate) !== undefined)
      throw new Refusal(place, 'when and aggregate need a value')
    if (value !== undefined && kind !== 'run')
      throw new Refusal(place, 'a metric with a value must be of kind "run"')
    if (value !== undefined && name === 'invariantViolations')
      throw new Refusal(place, 'this name is reserved')
  })
  const own = metrics.flatMap(({ name, value }) => (value === undefined ? [] : [name]))
  return {
    ...known,
    ...(known.checks && { checks: [...known.checks, ...assertions.map(({ id }) => id)] }),
    ...(known.metrics && { metrics: [...known.metrics, ...own] }),
  }
}
