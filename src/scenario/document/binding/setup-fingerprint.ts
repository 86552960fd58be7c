/** The first half of a run's fingerprint. */
import { hashText } from '../../../simulation/engine/random.ts'
import type { BoundScenario } from './bound.ts'

const omit = (from: object, keys: readonly string[]): object =>
  Object.fromEntries(Object.entries(from).filter(([key]) => !keys.includes(key)))

/** What says nothing is left out, so that a document's run keeps its number when the schema learns something new. */
function said(value: unknown): unknown {
  const empty =
    value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)
  return empty ? undefined : value
}

/**
 * Scenario, parameters and seed: two runs with the same first part differ by interventions alone. What is only
 * said, measured or judged of a run is no part of its setup, or a better title would make old links look strange.
 */
export function setupFingerprint(bound: BoundScenario, seed: number): string {
  const { unhashed = {} } = bound
  const kept = omit(bound, [
    'title',
    'checks',
    'promised',
    'metrics',
    'observed',
    'unhashed',
    'protocolDisplay',
    'exercise',
  ])
  // Released fingerprints hash the parameters under their stored name.
  const setup = Object.fromEntries(
    Object.entries(kept).map(([key, value]) => [key === 'parameters' ? 'switches' : key, value]),
  )
  const added = Object.values(unhashed).flat()
  const hashed = (key: string, value: object): unknown => {
    if (value === bound.hosts) return bound.hosts.map((host) => omit(host, ['label']))
    if (value === bound.parameters) return said(omit(value, Object.keys(unhashed)))
    const isTable = (key === 'args' || key === 'options') && added.length > 0
    return said(isTable ? omit(value, added) : value)
  }
  const hash = hashText(JSON.stringify(setup, hashed), seed | 0) ^ Math.floor(seed / 0x100000000)
  return ((hash ^ (hash >>> 16)) & 0xffff).toString(16).padStart(4, '0')
}
