/** Builds the hosts, groups and processes of a bound scenario. */

import { BadInput } from '../../simulation/engine/assert.ts'
import type { Simulation } from '../../simulation/engine/simulation.ts'
import { Disk } from '../../simulation/hardware/disk/disk.ts'
import { DISK_PRESETS, type DiskPreset } from '../../simulation/hardware/disk/disk-presets.ts'
import {
  frameBits,
  type NetworkPreset,
} from '../../simulation/hardware/ethernet/network-presets.ts'
import type { Station } from '../../simulation/hardware/ethernet/station.ts'
import type { Host } from '../../simulation/hardware/host.ts'
import type { Channel } from '../../simulation/hardware/network/channel.ts'
import { AMOEBA } from '../../simulation/kernel/costs/amoeba-costs.ts'
import { CAMELOT } from '../../simulation/kernel/costs/camelot-costs.ts'
import {
  atBitTime,
  PROCESSOR_NAMES,
  type ProcessorPreset,
  SUN_PRESETS,
  withIpHeaders,
} from '../../simulation/kernel/costs/costs.ts'
import {
  SURVEY_BUDGET,
  SURVEY_PACKET_BYTES,
  survey,
} from '../../simulation/kernel/costs/survey-costs.ts'
import { ENTRIES } from '../../simulation/kernel/entries.ts'
import { multicastOf } from '../../simulation/kernel/groups/groups.ts'
import { Kernel } from '../../simulation/kernel/kernel.ts'
import type { KernelOptions } from '../../simulation/kernel/options.ts'
import { groupOf, type Pid, pidOf } from '../../simulation/kernel/process/pid.ts'
import {
  bindArguments,
  type ProcessLookup,
  type ProgramDefinition,
} from '../../simulation/kernel/process/program-definition.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { MAIN_NETWORK } from '../../simulation/trace/networks.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { BoundHost, BoundProcess, BoundScenario } from '../document/binding/bound.ts'
import { type Extensions, mergeExtensions } from './extensions.ts'
import { kernelOptions } from './kernel-options.ts'
import { buildNetworks, checkTopology, type Networks, tapsOf } from './networks.ts'
import { numberOr, wordOr } from './options.ts'
import type { Registry } from './registry.ts'
import { addressLoads, buildStation, hardwareOf } from './stations.ts'

/** A host with a kernel, or a load generator. */
export type Machine = Kernel | Station

/** A group that the document names, and the station address that reaches it. */
export interface GroupOnWire {
  readonly entity: EntityId
  readonly name: string
  readonly address: number
}

export interface Machines {
  /** The main network. */
  readonly cable: Channel
  readonly networks: Networks
  readonly extensions: Extensions
  readonly kernels: readonly Kernel[]
  readonly kernelOf: ReadonlyMap<string, Kernel>
  /** All of them, in the document's order. */
  readonly machines: readonly Machine[]
  readonly machineOf: ReadonlyMap<string, Machine>
  readonly groups: readonly GroupOnWire[]
  readonly programs: Programs
}

/** The available programs, by name. */
export type Programs = ReadonlyMap<string, ProgramDefinition>

/** What boots and crashes. */
export function powerOf(machine: Machine): Host | Station {
  return machine instanceof Kernel ? machine.machine : machine
}

export function buildMachines(
  sim: Simulation,
  run: EntityId,
  bound: BoundScenario,
  registry: Registry,
): Machines {
  const { programs, diskImage } = registry
  const extensions = mergeExtensions(registry.extensions)
  const networks = buildNetworks(sim, run, bound)
  const cable = networks.get(MAIN_NETWORK) as Channel
  const options = kernelOptions(bound.kernel.options, extensions.options)
  const kernelOf = new Map<string, Kernel>()
  const machineOf = new Map<string, Machine>()
  const build: Building = {
    sim,
    run,
    cable,
    networks,
    extensions,
    bound,
    options,
    diskImage,
    observer: new Map(),
  }
  bound.hosts.forEach((host, i) => {
    if (host.traffic) machineOf.set(host.name, buildStation(build, host, host.traffic, i + 1))
    else {
      const kernel = buildHost(build, host, i + 1)
      kernelOf.set(host.name, kernel)
      machineOf.set(host.name, kernel)
    }
  })
  checkTopology(networks)
  addressLoads(bound.hosts, machineOf)
  const groups = buildGroups(build)
  castAll(bound, kernelOf, programs)
  const machines = [...machineOf.values()]
  const kernels = [...kernelOf.values()]
  return { cable, networks, extensions, kernels, kernelOf, machines, machineOf, groups, programs }
}

function buildGroups({ sim, run, bound, cable, observer }: Building): Machines['groups'] {
  return bound.groups.map(({ name, number, high }) => {
    const entity = sim.entity(EntityType.group, run, name)
    const gid = groupOf(high, number)
    observer.set(gid, entity)
    return { entity, name, address: multicastOf(cable.preset, gid) }
  })
}

/** The initial blocks of a disk that the document fills with files. */
export type DiskImage = (
  files: number,
  filePages: number,
  blockBytes: number,
) => ReadonlyMap<number, Uint8Array>

export interface Building {
  readonly diskImage: DiskImage
  readonly sim: Simulation
  readonly run: EntityId
  /** The main network. */
  readonly cable: Channel
  readonly networks: Networks
  readonly extensions: Extensions
  readonly bound: BoundScenario
  readonly options: KernelOptions
  readonly observer: Map<Pid, EntityId>
}

function buildHost(build: Building, host: BoundHost, number: number): Kernel {
  const { sim, run, bound, networks, extensions, options, observer, diskImage } = build
  const given = { of: host.options, place: `hosts "${host.name}"` }
  const known = [...HOST_OPTIONS, ...extensions.options]
  const unknown = Object.keys(host.options).find((key) => !known.includes(key))
  if (unknown !== undefined)
    throw new BadInput(`A host has no option “${unknown}”: ${known.join(', ')}.`, given.place)
  const dialectName = host.dialect ?? bound.kernel.dialect
  const dialect = extensions.dialects.get(dialectName)
  if (!dialect) {
    const names = [...extensions.dialects.keys()].join(', ')
    throw new BadInput(
      `There is no dialect “${dialectName}”: ${names}.`,
      host.dialect ? given.place : 'kernel',
    )
  }
  const taps = tapsOf(bound, networks, host, number)
  const { preset } = taps[0].channel
  const added = extensions.processors.find(({ name }) => name === host.processor)
  const costs = drained(added ?? processorPreset(preset, bound, host), host)
  const device = { ...hardwareOf(host), latencyNs: costs.interface.nanos }
  const kernel = new Kernel(sim, run, {
    name: host.name,
    hosts: bound.hosts,
    logicalHost: preset.addressBytes === 1 ? number * 256 : number,
    hardware: {
      interfaces: taps.map((tap) => ({ ...tap, ...device })),
      processors: host.processors ?? 1,
      speedup: Math.max(0.01, numberOr(given, 'speedup', 1)),
      timeSliceNs: Math.round(numberOr(given, 'timeSliceMs', 0) * 1e6),
    },
    promiscuous: host.promiscuous ?? false,
    costs,
    threadSwitchNs:
      'threadSwitchMicros' in host.options
        ? Math.round(numberOr(given, 'threadSwitchMicros', 0) * 1000)
        : null,
    options,
    entries: ENTRIES,
    ...dialect,
    transportOptions: { ...bound.kernel.options, ...host.options },
    formats: extensions.formatIndexes,
    observer,
  })
  for (const each of kernel.machine.devices)
    each.overrun = wordOr(given, 'overrun', each.channel.isLossless ? 'kept' : 'lost', [
      'lost',
      'kept',
      'heard',
    ])
  kernel.machine.disks.push(...buildDisks(sim, kernel.host, host, diskImage))
  return kernel
}

function buildDisks(
  sim: Simulation,
  entity: EntityId,
  { name, disk }: BoundHost,
  diskImage: DiskImage,
): Disk[] {
  if (!disk) return []
  const preset = DISK_PRESETS[disk.preset]
  if (!preset) {
    const names = Object.keys(DISK_PRESETS).join(', ')
    throw new BadInput(`There is no disk “${disk.preset}”: ${names}.`, `hosts "${name}"`)
  }
  const { accessNs = null, count = 1, ...options } = disk
  const own = accessNs === null ? preset : { ...preset, ...chosenTime(accessNs) }
  return Array.from({ length: count }, (_, i) => {
    const each = count > 1 ? `disk${i + 1}` : 'disk'
    const built = new Disk(sim, entity, own, { ...options, name: each })
    if (disk.files !== undefined)
      built.install(diskImage(disk.files, disk.filePages ?? 0, disk.blockBytes))
    return built
  })
}

const CHOSEN = { source: 'set by the scenario', tag: 'X' }

/** A preset's source speaks of the preset's own time. */
function chosenTime(accessNs: number): Pick<DiskPreset, 'accessNs' | 'source' | 'tag'> {
  return { accessNs, ...CHOSEN, source: `${accessNs / 1e6} ms an access, ${CHOSEN.source}` }
}

const HOST_OPTIONS = ['drainMicros', 'overrun', 'speedup', 'timeSliceMs', 'threadSwitchMicros']

/** `drainMicros` of a host: what a frame costs it, out of its buffer and through the protocol, whatever is in it. */
function drained(preset: ProcessorPreset, host: BoundHost): ProcessorPreset {
  const place = `hosts "${host.name}"`
  const { drainMicros } = host.options
  if (drainMicros === undefined) return preset
  if (typeof drainMicros !== 'number' || drainMicros < 0)
    throw new BadInput('“drainMicros” must be a number, 0 or more.', place)
  const nanos = Math.round(drainMicros * 1000)
  const inProtocol = Math.min(preset.protocolIn.nanos, Math.floor(nanos / 2))
  const protocolIn = { ...preset.protocolIn, nanos: inProtocol, nanosPerByte: 0, ...CHOSEN }
  const emptying = { nanos: nanos - inProtocol, nanosPerByte: 0, ...CHOSEN }
  const fromInterface = { ...preset.fromInterface, ...emptying }
  return { ...preset, name: `${preset.name}, ${drainMicros} µs a frame`, fromInterface, protocolIn }
}

function processorPreset(
  network: NetworkPreset,
  bound: BoundScenario,
  host: BoundHost,
): ProcessorPreset {
  const known =
    [AMOEBA, CAMELOT].find(({ name }) => name === host.processor) ?? SUN_PRESETS[host.processor]
  if (known) {
    const preset = atBitTime(known, network.bitNs)
    return bound.kernel.options.headers === 'ip-like' ? withIpHeaders(preset) : preset
  }
  if (host.processor !== 'survey') {
    throw new BadInput(
      `There is no processor “${host.processor}”: ${[...PROCESSOR_NAMES, AMOEBA.name, CAMELOT.name].join(', ')}.`,
      `hosts "${host.name}"`,
    )
  }
  const given = { of: bound.kernel.options, place: 'kernel.options' }
  const micros = (part: keyof typeof SURVEY_BUDGET) => numberOr(given, part, SURVEY_BUDGET[part])
  const budget = {
    hardwareMicros: micros('hardwareMicros'),
    schedulingMicros: micros('schedulingMicros'),
    protocolMicros: micros('protocolMicros'),
  }
  return survey(budget, frameBits(network, SURVEY_PACKET_BYTES) * network.bitNs)
}

// Cast -----------------------------------------------------------------------------------------------
function castAll(
  bound: BoundScenario,
  kernelOf: ReadonlyMap<string, Kernel>,
  programs: Programs,
): void {
  const pids = new Map<string, Pid>()
  const locals = new Map<string, number>()
  for (const process of bound.processes) {
    const kernel = kernelOf.get(process.host) as Kernel
    const local = (locals.get(process.host) ?? 0) + 1
    locals.set(process.host, local)
    pids.set(process.identity, pidOf(kernel.logicalHost, local))
  }
  for (const { name, number, high } of bound.groups) pids.set(name, groupOf(high, number))
  const users = [...new Set(bound.processes.map(({ user }) => user).filter(Boolean))]
  const resolve = (identity: string): Pid => {
    const pid = pids.get(identity)
    if (pid === undefined) throw new BadInput(`No process is called “${identity}”.`)
    return pid
  }
  const running = (name: string): Pid[] =>
    bound.processes
      .filter(({ program }) => program === name)
      .map(({ identity }) => resolve(identity))
  for (const process of bound.processes) {
    const part = programs.get(process.program)
    if (!part)
      throw new BadInput(
        `There is no program “${process.program}” in this build.`,
        `processes "${process.name}"`,
      )
    const args = bindArguments(part, process.args, `processes "${process.name}"`, {
      pidOf: resolve,
      running,
      namesOf: (pid) => [...pids].find(([, each]) => each === pid)?.[0].split('.') ?? [],
    })
    cast(
      process,
      part,
      kernelOf.get(process.host) as Kernel,
      args,
      pids,
      users,
      'byHand' in bound.parameters,
    )
  }
}

function cast(
  process: BoundProcess,
  part: ProgramDefinition,
  kernel: Kernel,
  args: ProcessLookup,
  pids: ReadonlyMap<string, Pid>,
  users: readonly string[],
  takesCalls: boolean,
): void {
  const self = pids.get(process.identity) as Pid
  // A first, discarded start shows bad arguments before the run and not in the middle of it.
  part.create(args, self)
  kernel.bootProcesses.push({
    name: process.name,
    local: self % 0x10000,
    program: process.program,
    startNs: process.startNs,
    restarts: process.restarts,
    user: users.indexOf(process.user) + 1,
    create: () => part.create(args, self),
    onExit: () => part.onExit?.(args, kernel),
    operations: takesCalls ? part.operations?.(args, self) : undefined,
    served: part.serves?.(args),
  })
}
