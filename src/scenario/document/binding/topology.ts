/** Binds the further networks of a document and checks who is attached to them. */

import { nearest } from '../../../base/nearest.ts'
import { MAIN_NETWORK } from '../../../simulation/trace/networks.ts'
import type { HostSpec, ScenarioDocument } from '../document.ts'
import { LIMITS } from '../limits.ts'
import { decide, decideNumber, decideText, holds, type Values } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import type { BoundHost, BoundNetwork, BoundScenario } from './bound.ts'

/** As a host's `network`: it has only the interfaces that `attach` gives it. */
export const NO_NETWORK = 'none'
const RESERVED = [MAIN_NETWORK, NO_NETWORK, 'ether', 'run']
const DEFAULT_METRES = 100

export interface BoundExtraNetwork extends BoundNetwork {
  readonly name: string
  readonly attach: readonly { readonly host: string; readonly metre: number }[]
}

function activeNetworks({ networks = [] }: ScenarioDocument, values: Values) {
  return networks.flatMap((part, i) => {
    if (part.when?.some((condition) => !holds(condition, values))) return []
    const place = `networks[${i}] ${quoteValue(part.name)}`
    const metres = decideNumber(part.metres, values, {
      place: `${place}: metres`,
      usual: DEFAULT_METRES,
      min: 1,
      max: LIMITS.metres,
    })
    return [{ part, place, metres }]
  })
}

/** Defaults are omitted, so that they do not change the fingerprint. */
export function bindHostTopology(
  part: HostSpec,
  values: Values,
  place: string,
): Pick<BoundHost, 'network' | 'processors' | 'dialect'> {
  const network = decideText(part.network ?? MAIN_NETWORK, values, `${place}: network`)
  const processors = decideNumber(part.processors, values, {
    place: `${place}: processors`,
    usual: 1,
    min: 1,
    max: LIMITS.processors,
    whole: true,
  })
  return {
    ...(network === MAIN_NETWORK ? {} : { network }),
    ...(processors === 1 ? {} : { processors }),
    ...(part.dialect === undefined
      ? {}
      : { dialect: decideText(part.dialect, values, `${place}: dialect`) }),
  }
}

/** Length of the host's first network; undefined for the main one. */
export function homeMetres(
  document: ScenarioDocument,
  host: HostSpec,
  values: Values,
  place: string,
): number | undefined {
  const { network } = bindHostTopology(host, values, place)
  if (network === undefined) return undefined
  if (network === NO_NETWORK) return LIMITS.metres
  const active = activeNetworks(document, values)
  const found = active.find(({ part }) => part.name === network)
  if (found) return found.metres
  const names = active.map(({ part }) => part.name)
  throw new Refusal(place, `there is no network ${quoteValue(network)}${nearest(network, names)}`)
}

export function bindNetworks(
  document: ScenarioDocument,
  values: Values,
  hosts: readonly BoundHost[],
): Pick<BoundScenario, 'networks'> {
  const taken = new Set([
    ...RESERVED,
    ...[...hosts, ...(document.groups ?? [])].map(({ name }) => name),
  ])
  const networks = activeNetworks(document, values).map(
    ({ part, place, metres }): BoundExtraNetwork => {
      const { name } = part
      if (taken.has(name)) throw new Refusal(place, 'this name is reserved or already in use')
      taken.add(name)
      const attached = new Set(hosts.filter(({ network }) => network === name))
      const attach = (part.attach ?? []).flatMap((entry, i) => {
        const at = `${place}: attach[${i}]`
        const wanted = decideText(entry.host, values, at)
        const metre = decideNumber(entry.metre, values, {
          place: `${at}: metre`,
          usual: 0,
          min: 0,
          max: metres,
        })
        const found = hosts.filter((host) => host.name === wanted || host.part === wanted)
        if (found.length === 0) throw new Refusal(at, `there is no host ${quoteValue(wanted)}`)
        return found.map((host) => {
          if (attached.has(host)) throw new Refusal(at, `${host.name} is already on this network`)
          if (host.traffic)
            throw new Refusal(at, `${host.name} is a load generator and has only one interface`)
          attached.add(host)
          return { host: host.name, metre }
        })
      })
      const options = Object.entries(part.options ?? {}).map(([key, value]) => [
        key,
        decide(value, values, `${place}: options.${key}`),
      ])
      return {
        name,
        preset: decideText(part.preset, values, `${place}: preset`),
        metres,
        lossPercent: decideNumber(part.lossPercent, values, {
          place: `${place}: lossPercent`,
          usual: 0,
          min: 0,
          max: 100,
        }),
        options: Object.fromEntries(options),
        attach,
      }
    },
  )
  const connected = new Set(networks.flatMap(({ attach }) => attach.map(({ host }) => host)))
  const isolated = hosts.find(({ name, network }) => network === NO_NETWORK && !connected.has(name))
  if (isolated)
    throw new Refusal(`hosts ${quoteValue(isolated.name)}`, 'it is not attached to any network')
  return networks.length > 0 ? { networks } : {}
}

export function isNetworkName({ networks = [] }: ScenarioDocument, name: string): boolean {
  return name === MAIN_NETWORK || networks.some((network) => network.name === name)
}
