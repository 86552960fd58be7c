/** Builds the networks of a bound scenario. */

import { BadInput } from '../../simulation/engine/assert.ts'
import type { Simulation } from '../../simulation/engine/simulation.ts'
import { Cable } from '../../simulation/hardware/ethernet/cable.ts'
import {
  frameBits,
  NETWORK_PRESETS,
  type NetworkPreset,
} from '../../simulation/hardware/ethernet/network-presets.ts'
import type { Channel, ChannelOptions } from '../../simulation/hardware/network/channel.ts'
import { Line } from '../../simulation/hardware/network/line.ts'
import { LINK_PRESETS, type LinkPreset } from '../../simulation/hardware/network/presets.ts'
import { TokenRing } from '../../simulation/hardware/network/token-ring.ts'
import { SURVEY_PACKET_BYTES } from '../../simulation/kernel/costs/survey-costs.ts'
import { MAIN_NETWORK } from '../../simulation/trace/networks.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { BoundHost, BoundNetwork, BoundScenario } from '../document/binding/bound.ts'
import { type Given, numberOr, wordOr } from './options.ts'

/** Only lines and rings may be longer. */
const ETHERNET_METRES = 100_000

export type Networks = ReadonlyMap<string, Channel>

/** One list for all kinds, so that a parameter can choose the preset. */
const OPTIONS = [
  'access',
  'randomBackoff',
  'collisionDetection',
  'bitErrorRate',
  'hardwareMicros',
  'kbps',
  'delayMs',
  'ttrtMs',
  'synchronousMs',
  'tokenHolding',
  'lossless',
]
const SHORT_ADDRESSES = 254

interface Plan {
  readonly sim: Simulation
  readonly run: EntityId
  readonly network: BoundNetwork
  readonly given: Given
  readonly common: ChannelOptions
}

const placeOf = (name: string): string => (name === MAIN_NETWORK ? 'network' : `networks "${name}"`)

export function buildNetworks(sim: Simulation, run: EntityId, bound: BoundScenario): Networks {
  const networks = new Map<string, Channel>()
  for (const network of [{ ...bound.network, name: MAIN_NETWORK }, ...(bound.networks ?? [])]) {
    const { name, options, lossPercent } = network
    const place = placeOf(name)
    const unknown = Object.keys(options).find((key) => !OPTIONS.includes(key))
    if (unknown !== undefined)
      throw new BadInput(`The network has no option “${unknown}”: ${OPTIONS.join(', ')}.`, place)
    const { bitErrorRate = 0, lossless = false } = options
    if (typeof lossless !== 'boolean')
      throw new BadInput('The option “lossless” must be true or false.', place)
    if (typeof bitErrorRate !== 'number' || !(bitErrorRate >= 0 && bitErrorRate <= 1))
      throw new BadInput(`The bit error rate must be from 0 to 1, not ${bitErrorRate}.`, place)
    const plan = {
      sim,
      run,
      network,
      given: { of: options, place },
      common: { name, lossPercent, bitErrorRate, lossless },
    }
    const link = LINK_PRESETS[network.preset]
    networks.set(name, link ? buildLink(plan, link) : buildBus(plan, bound.hosts.length))
  }
  return networks
}

function buildBus({ sim, run, network, given, common }: Plan, hosts: number): Cable {
  const preset = NETWORK_PRESETS[network.preset]
  if (!preset) {
    const names = Object.keys({ ...NETWORK_PRESETS, ...LINK_PRESETS }).join(', ')
    throw new BadInput(`There is no network “${network.preset}”: ${names}.`, given.place)
  }
  if (preset.addressBytes === 1 && hosts > SHORT_ADDRESSES)
    throw new BadInput(
      `The 3 Mb/s Ethernet has 8-bit addresses: at most ${SHORT_ADDRESSES} machines, not ${hosts}.`,
      given.place,
    )
  if (network.metres > ETHERNET_METRES)
    throw new BadInput(
      `An Ethernet is at most ${ETHERNET_METRES} m long, not ${network.metres}.`,
      given.place,
    )
  const flag = (name: string): boolean => {
    const value = network.options[name] ?? true
    if (typeof value === 'boolean') return value
    throw new BadInput(`The option “${name}” must be true or false.`, given.place)
  }
  const hardwareMicros = numberOr(given, 'hardwareMicros', Number.POSITIVE_INFINITY)
  const access = wordOr(given, 'access', 'backoff', ['backoff', 'oracle'])
  const options = {
    ...common,
    access,
    randomBackoff: flag('randomBackoff'),
    collisionDetection: flag('collisionDetection'),
    repeaters: network.repeaters ?? [],
  }
  return new Cable(sim, run, withinBudget(preset, hardwareMicros), network.metres, options)
}

/** A hardware budget shorter than the packet's wire time implies a faster cable. */
function withinBudget(preset: NetworkPreset, micros: number): NetworkPreset {
  const bits = frameBits(preset, SURVEY_PACKET_BYTES)
  if (micros * 1000 >= bits * preset.bitNs) return preset
  return { ...preset, bitNs: (micros * 1000) / bits }
}

function buildLink({ sim, run, network, given, common }: Plan, base: LinkPreset): Channel {
  if (network.repeaters) throw new BadInput('Only an Ethernet can have repeaters.', given.place)
  const kbps = numberOr(given, 'kbps', 1e6 / base.bitNs, 1e6)
  if (kbps < 0.1) throw new BadInput('The option “kbps” must be at least 0.1.', given.place)
  const preset =
    'kbps' in given.of
      ? { ...base, bitNs: 1e6 / kbps, label: `${base.label.split(',')[0]}, ${kbps} kb/s` }
      : base
  const nanos = (key: string, usualMs: number): number =>
    Math.round(numberOr(given, key, usualMs, 60_000) * 1e6)
  const { metres } = network
  const options = { ...common, payloadMaxBytes: base.payloadMaxBytes }
  if (base.kind === 'line')
    return new Line(sim, run, preset, metres, {
      ...options,
      delayNs: nanos('delayMs', (metres * base.nsPerMetre) / 1e6),
    })
  const timing =
    base.ttrtMs === undefined
      ? { ttrtNs: null, synchronousNs: 0 }
      : { ttrtNs: nanos('ttrtMs', base.ttrtMs), synchronousNs: nanos('synchronousMs', 0) }
  return new TokenRing(sim, run, preset, metres, {
    ...options,
    ...timing,
    unlimited: wordOr(given, 'tokenHolding', 'timed', ['timed', 'unlimited']) === 'unlimited',
    stationNs: base.stationNs ?? 1,
  })
}

export interface Tap {
  readonly channel: Channel
  readonly metre: number
  readonly address: number
}

/** A host's interfaces: its own `network` first, then those that attach it. Binding ensures that there is one. */
export function tapsOf(
  bound: BoundScenario,
  networks: Networks,
  host: BoundHost,
  number: number,
): readonly [Tap, ...Tap[]] {
  const places = [{ name: host.network ?? MAIN_NETWORK, metre: host.metre }]
  for (const { name, attach } of bound.networks ?? [])
    for (const entry of attach)
      if (entry.host === host.name) places.push({ name, metre: entry.metre })
  return places.flatMap(({ name, metre }) => {
    const channel = networks.get(name)
    if (!channel) return []
    return [
      {
        channel,
        metre,
        address: channel.preset.addressBytes === 1 ? number : 0x080020000000 + number,
      },
    ]
  }) as [Tap, ...Tap[]]
}

/** Rules that can be checked only when all hosts are attached. */
export function checkTopology(networks: Networks): void {
  for (const channel of networks.values()) {
    const place = placeOf(channel.name)
    const { length } = channel.stations
    if (channel.kind === 'line' && length !== 2)
      throw new BadInput(`A line must connect exactly two hosts, not ${length}.`, place)
    if (!(channel instanceof TokenRing)) continue
    if (length < 2) throw new BadInput(`A ring needs at least two hosts, not ${length}.`, place)
    const { ttrtNs, synchronousNs } = channel.options
    const needed =
      channel.latencyNs +
      length * synchronousNs +
      channel.bits(frameBits(channel.preset, channel.payloadMaxBytes))
    if (ttrtNs !== null && ttrtNs < needed)
      throw new BadInput(
        `“ttrtMs” must be at least ${needed / 1e6}, to cover the ring latency, all synchronous allocations and one frame.`,
        place,
      )
  }
}
