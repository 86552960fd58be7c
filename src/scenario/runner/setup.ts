/** What stands still during a run, for the views: read off the machines as they were built. */

import type { Disk } from '../../simulation/hardware/disk/disk.ts'
import { Cable } from '../../simulation/hardware/ethernet/cable.ts'
import { Station } from '../../simulation/hardware/ethernet/station.ts'
import type { Channel } from '../../simulation/hardware/network/channel.ts'
import { Line } from '../../simulation/hardware/network/line.ts'
import { TokenRing } from '../../simulation/hardware/network/token-ring.ts'
import { costRows } from '../../simulation/kernel/costs/costs.ts'
import type { Kernel } from '../../simulation/kernel/kernel.ts'
import type { CodeLabels } from '../../simulation/kernel/message.ts'
import { byteFormats } from '../../simulation/kernel/v/packets.ts'
import { V_TRANSPORT } from '../../simulation/kernel/v/transport.ts'
import type { NetworkSetup } from '../../simulation/trace/networks.ts'
import type {
  CableSetup,
  CostRow,
  DiskSetup,
  ProgramSetup,
  RunSetup,
} from '../../simulation/trace/setup.ts'
import type { BoundHost, BoundProcess, BoundScenario } from '../document/binding/bound.ts'
import { setupFingerprint } from '../document/binding/setup-fingerprint.ts'
import type { Machine, Machines } from './build-machines.ts'

const ROLE_LABELS: Readonly<Record<string, string>> = {
  workstation: 'workstation',
  'file-server': 'file server',
  server: 'server',
  pool: 'processor',
  gateway: 'gateway',
  station: 'station',
  diskless: 'diskless',
}

export function describe(
  bound: BoundScenario,
  seed: number,
  room: Machines,
  checks: RunSetup['checks'],
  codes: CodeLabels,
): RunSetup {
  const { cable, kernels, machines } = room
  const { preset } = cable
  return {
    scenario: { id: bound.id, revision: bound.revision, title: bound.title },
    setupFingerprint: setupFingerprint(bound, seed),
    cable: describeCable(cable),
    ...(room.networks.size > 1 || cable.kind !== 'bus'
      ? { networks: [...room.networks.values()].map(describeNetwork) }
      : {}),
    hosts: bound.hosts.map((host, i) => describeHost(host, machines[i] as Machine)),
    formats: formats(kernels, room, codes),
    costs: costs(kernels),
    checks,
    groups: room.groups.map((group) => ({
      ...group,
      address: address(group.address, preset.addressBytes),
    })),
    programs: Object.fromEntries(
      bound.processes.map((each) => [each.identity, describeProgram(each)]),
    ),
    until: bound.untilNs,
  }
}

function describeCable(cable: Channel): CableSetup {
  const { preset } = cable
  return {
    entity: cable.entity,
    preset: preset.name,
    label: preset.label,
    metres: cable.metres,
    bitNs: preset.bitNs,
    nsPerMetre: preset.nsPerMetre,
    gapBits: preset.gapBits,
    slotBits: preset.slotBits,
    preambleBits: preset.preambleBits,
    jamBits: preset.jamBits,
    ...(cable instanceof Cable && cable.line.repeaters.length > 0
      ? {
          repeaters: cable.line.repeaters,
          repeaterNs: cable.times.repeaterFullNs,
          repeaterShrunkNs: cable.times.repeaterShrunkNs,
        }
      : {}),
  }
}

function describeNetwork(channel: Channel): NetworkSetup {
  const ttrtNs = channel instanceof TokenRing ? channel.options.ttrtNs : null
  return {
    ...describeCable(channel),
    name: channel.name,
    kind: channel.kind,
    ...(channel instanceof TokenRing || channel instanceof Line
      ? { latencyNs: channel.latencyNs }
      : {}),
    ...(ttrtNs === null ? {} : { ttrtNs }),
    attachments: channel.stations.map(({ hostEntity, entity, metre }) => ({
      host: hostEntity,
      interface: entity,
      metre,
    })),
  }
}

function describeProgram({ program, args }: BoundProcess): ProgramSetup {
  const scalars = Object.entries(args).flatMap(([name, value]) => {
    const first = Array.isArray(value) ? value[0] : value
    const scalar = typeof first === 'object' ? first.process : first
    return scalar === undefined ? [] : [[name, scalar]]
  })
  return { program, args: Object.fromEntries(scalars) }
}

function describeHost(host: BoundHost, machine: Machine): RunSetup['hosts'][number] {
  const runs =
    machine instanceof Station
      ? {
          processor: machine.processor,
          processorLabel: 'none',
          processes: [],
          station: { frames: machine.load.frames },
        }
      : {
          processor: machine.cpu.entity,
          ...(host.processors
            ? { processors: machine.cpu.processors.map(({ entity }) => entity) }
            : {}),
          ...(machine.config.transport === V_TRANSPORT
            ? {}
            : { dialect: machine.config.transport.dialect }),
          processorLabel: machine.costs.label,
          preset: machine.costs.name,
          processes: machine.bootProcesses.map((spec) => spec.name),
          ...(machine.disks.length > 0 ? { disks: machine.disks.map(describeDisk) } : {}),
        }
  return {
    entity: machine.host,
    name: host.name,
    role: host.role,
    roleLabel: host.label ?? ROLE_LABELS[host.role] ?? host.role,
    metre: host.metre,
    interface: machine.nic.entity,
    buffers: machine.nic.buffers,
    address: address(machine.nic.address, machine.nic.channel.preset.addressBytes),
    ...runs,
  }
}

function describeDisk(disk: Disk): DiskSetup {
  const { entity, preset, blockBytes, blocks, installed } = disk
  const { label, source, tag } = preset
  const name = disk.name.replace(/(\d+)$/, ' $1')
  return { entity, name, label, blockBytes, blocks, installed, source, tag }
}

/** `08-00-20-00-00-01`, or `01` on the 3 Mb/s cable. */
function address(value: number, bytes: number): string {
  return value
    .toString(16)
    .toUpperCase()
    .padStart(2 * bytes, '0')
    .replace(/..(?=.)/g, '$&-')
}

function formats(
  kernels: readonly Kernel[],
  room: Machines,
  codes: CodeLabels,
): RunSetup['formats'] {
  const bytes = Math.max(64, ...kernels.map((kernel) => kernel.costs.packetBytes))
  return [...byteFormats(room.cable.preset, bytes, codes), ...room.extensions.formats]
}

function costs(kernels: readonly Kernel[]): CostRow[] {
  const seen = new Set<string>()
  return kernels.flatMap((kernel) => {
    if (seen.has(kernel.costs.name)) return []
    seen.add(kernel.costs.name)
    return costRows(kernel.costs)
  })
}
