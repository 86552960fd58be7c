/** Builds load generators: stations without a kernel. */

import { NS_PER_US } from '../../base/time-units.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { exponential } from '../../simulation/engine/logarithm.ts'
import { Cable } from '../../simulation/hardware/ethernet/cable.ts'
import {
  INTERFACE_PROFILES,
  type InterfaceProfile,
} from '../../simulation/hardware/ethernet/interface-profiles.ts'
import { overheadBytes, wireBits } from '../../simulation/hardware/ethernet/network-presets.ts'
import { type Load, Station } from '../../simulation/hardware/ethernet/station.ts'
import { travelNs } from '../../simulation/hardware/ethernet/wave.ts'
import type { Channel } from '../../simulation/hardware/network/channel.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import type { BoundHost, BoundTraffic } from '../document/binding/bound.ts'
import type { Building, Machine } from './build-machines.ts'
import { tapsOf } from './networks.ts'

/** First frames that are not to begin together begin within this, ns. */
const RANDOM_START_NS = 1_000_000

/** Buffers and the rest of an interface: those of the named one, where the document does not say otherwise. */
export function hardwareOf(host: BoundHost): { buffers: number; profile: InterfaceProfile } {
  const profile = INTERFACE_PROFILES[host.interface ?? 'plain']
  if (!profile) {
    const names = Object.keys(INTERFACE_PROFILES).join(', ')
    throw new BadInput(
      `There is no interface “${host.interface}”: ${names}.`,
      `hosts "${host.name}"`,
    )
  }
  return { buffers: host.buffers ?? profile.buffers, profile }
}

export function buildStation(
  { sim, run, networks, bound }: Building,
  host: BoundHost,
  traffic: BoundTraffic,
  number: number,
): Station {
  const [{ channel: cable, address }] = tapsOf(bound, networks, host, number)
  return new Station(sim, cable, run, {
    name: host.name,
    address,
    metre: host.metre,
    promiscuous: host.promiscuous ?? false,
    load: {
      ...loadOf(cable, traffic, host, startOf(traffic, host, bound.hosts, cable)),
      ...('byHand' in bound.parameters && { isByHand: isByHand(bound.parameters) }),
    },
    ...hardwareOf(host),
  })
}

function loadOf(cable: Channel, traffic: BoundTraffic, host: BoundHost, startNs: number): Load {
  const { preset } = cable
  const { frameBytes, longBytes, longPercent, padTo, offeredPercent, arrivals } = traffic
  const nanos = (bytes: number) =>
    cable.bits(wireBits(preset, Math.max(bytes, padTo)) + preset.gapBits)
  const mean = nanos(frameBytes) + ((nanos(longBytes) - nanos(frameBytes)) * longPercent) / 100
  if (arrivals === 'poisson' && offeredPercent <= 0)
    throw new BadInput('Poisson arrivals need an offered load above 0 %.', host.name)
  const least = Math.max(Math.min(frameBytes, longBytes), padTo)
  if (least < 2 * preset.addressBytes && least < overheadBytes(preset) && least < 6)
    throw new BadInput(`A frame of ${least} bytes cannot hold its addresses.`, host.name)
  return {
    arrivals,
    frameBytes,
    longPercent,
    longBytes,
    padTo,
    turnaroundNs: Math.round(traffic.turnaroundMicros * NS_PER_US),
    meanGapNs: (mean * 100) / Math.max(offeredPercent, 1e-6),
    frames: traffic.frames,
    startNs,
    queueMax: traffic.queueFrames,
  }
}

function startOf(
  { start }: BoundTraffic,
  host: BoundHost,
  hosts: readonly BoundHost[],
  cable: Channel,
): number {
  if (start === 'together') return 0
  if (start === 'random')
    return Math.min(
      RANDOM_START_NS,
      Math.round(exponential(cable.sim.random(`start/${host.name}`).bits(), RANDOM_START_NS / 4)),
    )
  if (!(cable instanceof Cable)) return 0
  const first = hosts.find(
    ({ traffic, network }) => traffic && network === host.network,
  ) as BoundHost
  return travelNs(first.metre, host.metre, cable.line, cable.times.repeaterFullNs)
}

/** Frames go to the next station, to everybody, or to the machine that the document names. */
export function addressLoads(
  hosts: readonly BoundHost[],
  machineOf: ReadonlyMap<string, Machine>,
): void {
  const stations = [...machineOf.values()].filter((machine) => machine instanceof Station)
  stations.forEach((station) => {
    const cable = station.nic.channel
    const to = hosts.find(({ name }) => name === station.name)?.traffic?.to
    if (to === 'all') station.to = cable.preset.broadcast
    else if (to === 'next') {
      const peers = stations.filter(({ nic }) => nic.channel === cable)
      const next = peers[(peers.indexOf(station) + 1) % peers.length] as Station
      station.to = next === station ? cable.preset.broadcast : next.nic.address
    } else {
      const named = machineOf.get(to ?? '')
      if (!named) throw new BadInput(`There is no machine “${to}” to send to.`, station.name)
      station.to = named.nic.address
    }
  })
}
