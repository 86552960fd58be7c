/** One host's kernel state. The primitives and packet handlers that act on it are in the subfolders. */
import type { EventHandle, Simulation } from '../engine/simulation.ts'
import type { Disk } from '../hardware/disk/disk.ts'
import type { Frame } from '../hardware/ethernet/frame.ts'
import { Host, type HostHardware } from '../hardware/host.ts'
import type { Channel } from '../hardware/network/channel.ts'
import type { NetDevice } from '../hardware/network/net-device.ts'
import type { Scheduler } from '../hardware/processor/scheduler.ts'
import { EntityType } from '../trace/entities.ts'
import type { EntityId } from '../trace/record.ts'
import { costOf, type ProcessorPreset } from './costs/costs.ts'
import type { SystemCallHandler } from './extension.ts'
import type { LocalGroup } from './groups/groups.ts'
import type { Environment } from './migration/environments.ts'
import type { Socket } from './network/sockets.ts'
import type { Endpoint, Transport, TransportOptions } from './network/transport.ts'
import type { KernelOptions } from './options.ts'
import { isGroup, isLocalGroup, logicalHostOf, type Pid, pidOf } from './process/pid.ts'
import type { Counts, Process, ProcessSpec } from './process/process.ts'
import type { Scope } from './process/system-calls.ts'
import type { TracedObjects } from './process/traced-objects.ts'
import { AlienPool } from './v/alien-pool.ts'
import type { Reassembly } from './v/datagrams.ts'

const FIRST_BOOT = 1

export interface KernelConfig {
  readonly name: string
  /** The site's host table. It does not say which hosts are up. */
  readonly hosts: readonly {
    readonly name: string
    readonly role: string
    readonly label?: string
  }[]
  readonly logicalHost: number
  readonly hardware: HostHardware
  readonly promiscuous: boolean
  readonly costs: ProcessorPreset
  /** The cost of a context switch within one address space, or null to charge a full switch. */
  readonly threadSwitchNs: number | null
  readonly options: KernelOptions
  readonly entries: Entries
  /** Handlers by the class of the call. */
  readonly systemCalls: ReadonlyMap<object, SystemCallHandler>
  readonly transport: Transport
  readonly transportOptions: TransportOptions
  /** Index in `RunSetup.formats` of each registered packet format. */
  readonly formats: ReadonlyMap<string, number>
  readonly observer: Map<Pid, EntityId>
}

/** Entry points. They are injected, so that the primitives can import the kernel without a cycle. */
export interface Entries {
  readonly frameArrived: (kernel: Kernel, frame: Frame, device: NetDevice) => void
  /** Handles a packet that never left the host. */
  readonly loopedBack: (kernel: Kernel, frame: Frame) => void
  readonly ended: (kernel: Kernel, process: Process, reason: number) => void
  readonly booted: (kernel: Kernel) => void
  readonly processorsStopped: (kernel: Kernel) => void
  readonly memoryLost: (kernel: Kernel) => void
}

export class Kernel {
  readonly sim: Simulation
  readonly name: string
  readonly host: EntityId
  readonly entity: EntityId
  readonly logicalHost: number
  readonly costs: ProcessorPreset
  readonly options: KernelOptions
  readonly entries: Entries
  readonly config: KernelConfig
  readonly machine: Host
  /** The first interface and its network, which the transports use. */
  readonly nic: NetDevice
  readonly network: Channel
  readonly cpu: Scheduler
  /** Running transports, by dialect. */
  readonly endpoints = new Map<string, Endpoint>()
  readonly sockets = new Map<Process, Socket>()
  readonly extensionState = new Map<object, unknown>()
  private readonly stableState = new Map<object, unknown>()
  readonly aliens: AlienPool
  readonly bootProcesses: ProcessSpec[] = []
  readonly processes = new Map<number, Process>()
  /** The guest environments on this host, by logical host. */
  readonly environments = new Map<number, Environment>()
  environmentsMade = 0
  /** Logical hosts that have migrated away, and when each was last known to be in use, ns. */
  readonly emigrants = new Map<number, number>()
  /** How many have left since the kernel last asked which of them still exist. */
  departures = 0
  /** Guests' logical hosts → their boot numbers, which rise when the number of an emigrant is given out again. */
  readonly guestBoots = new Map<number, number>()
  /** How far the last owner of each reusable process identifier had numbered its requests. */
  readonly formerCounts = new Map<Pid, Counts>()
  /** How many guests of each name have run here. It keeps their entity names unique. */
  readonly guestNames = new Map<string, number>()
  /** Only the groups that have a local member. */
  readonly groups = new Map<Pid, LocalGroup>()
  /** SetPid's table: logical id → process and scope. */
  readonly names = new Map<number, { readonly pid: Pid; readonly scope: Scope }>()
  /** Logical host → station address, learned from packets; on a miss the packet is broadcast. */
  readonly addresses = new Map<number, number>()
  /** Logical host → the boot number that this kernel is bound to. */
  readonly bindings = new Map<number, number>()
  /** Logical host → the highest boot number seen. */
  readonly incarnations = new Map<number, number>()
  /** Datagrams being reassembled, by sender. */
  readonly reassemblies = new Map<Pid, Reassembly>()
  /** For each process, the datagrams that found its queue full. No record shows them. */
  readonly droppedDatagrams = new Map<EntityId, number>()
  /** The objects that services on this host show in the trace. */
  readonly tracedObjects: TracedObjects = new Map()
  /**
   * A global map from process identifier to current entity. It is for the trace only: no protocol decision may use it.
   */
  readonly observer: Map<Pid, EntityId>
  lastScheduled: Process | undefined

  constructor(sim: Simulation, run: EntityId, config: KernelConfig) {
    const { name, entries } = config
    this.sim = sim
    this.config = config
    this.name = name
    this.logicalHost = config.logicalHost
    this.costs = config.costs
    this.options = config.options
    this.entries = entries
    this.observer = config.observer
    this.host = sim.entity(EntityType.host, run, name)
    this.entity = sim.entity(EntityType.kernel, this.host, 'kernel')
    this.observer.set(this.server, this.entity)
    this.machine = new Host(sim, { entity: this.host, name }, config.hardware, {
      dispatched: (entity) => {
        this.lastScheduled = this.byEntity(entity)
        this.lastScheduled?.become('running')
      },
      preempted: (entity) => this.byEntity(entity)?.become('ready'),
      switchNs: (from, to) => this.switchNs(this.byEntity(from), this.byEntity(to)),
      frameArrived: (frame, device) => entries.frameArrived(this, frame, device),
      frameLeft: (frame) => frame.left?.(),
      booted: () => entries.booted(this),
      processorsStopped: () => entries.processorsStopped(this),
      memoryLost: () => entries.memoryLost(this),
    })
    for (const device of this.machine.devices) device.listenToAll(config.promiscuous)
    this.cpu = this.machine.scheduler
    this.nic = this.machine.devices[0] as NetDevice
    this.network = this.nic.channel
    this.aliens = new AlienPool(sim, this.entity, config.options)
  }

  get on(): boolean {
    return this.machine.on
  }
  get incarnation(): number {
    return this.machine.incarnation
  }
  get disks(): readonly Disk[] {
    return this.machine.disks
  }
  /** Carries this host's remote Sends. */
  get transport(): Endpoint {
    return this.endpoints.get(this.config.transport.dialect) as Endpoint
  }

  /** Per-host state of an extension, keyed by its factory: created on first use and lost in a crash. */
  volatile<State>(create: () => State): State {
    if (!this.extensionState.has(create)) this.extensionState.set(create, create())
    return this.extensionState.get(create) as State
  }

  /** Like `volatile`, but the state survives a crash. */
  stable<State>(create: () => State): State {
    if (!this.stableState.has(create)) this.stableState.set(create, create())
    return this.stableState.get(create) as State
  }

  /** A timer that does nothing if the host crashes first. */
  after(nanos: number, action: () => void): EventHandle {
    const fire = (boot: number): void => {
      if (this.on && this.incarnation === boot) action()
    }
    return this.sim.after(nanos, fire, this.incarnation)
  }

  switchNs(from: Process | undefined, to: Process | undefined): number {
    const { threadSwitchNs } = this.config
    return threadSwitchNs !== null && from?.memory === to?.memory
      ? threadSwitchNs
      : costOf(this.costs.switch)
  }

  /** The kernel server, which answers control requests. No program has local identifier 0. */
  get server(): Pid {
    return pidOf(this.logicalHost, 0)
  }

  pidFor(spec: ProcessSpec): Pid {
    return pidOf(this.logicalHost, spec.local)
  }

  isLocal(pid: Pid): boolean {
    const logicalHost = logicalHostOf(pid)
    if (logicalHost === this.logicalHost) return true
    const guest = this.environments.get(logicalHost)
    return guest !== undefined && !guest.elsewhere
  }

  /** Guests are keyed by their full identifier, which they keep when they migrate. */
  process(pid: Pid): Process | undefined {
    return this.processes.get(logicalHostOf(pid) === this.logicalHost ? pid % 0x10000 : pid)
  }

  /** The boot number of a local process's logical host. A guest keeps its own when it migrates. */
  bootOf(pid: Pid): number {
    const logicalHost = logicalHostOf(pid)
    const isGlobalGroup = isGroup(pid) && !isLocalGroup(pid)
    if (logicalHost === this.logicalHost || isGlobalGroup) return this.incarnation
    return this.guestBoots.get(logicalHost) ?? FIRST_BOOT
  }

  private byEntity(entity: EntityId): Process | undefined {
    for (const process of this.processes.values()) if (process.entity === entity) return process
    return undefined
  }

  /** The station address of a logical host, or the broadcast address if it is unknown. */
  addressOf(logicalHost: number): number {
    // On the 3 Mb Ethernet a host's own number contains its address. A guest's is unreliable, because guests migrate.
    const isAddress = this.network.preset.addressBytes === 1 && logicalHost % 256 === 0
    if (isAddress) return logicalHost >>> 8
    return this.addresses.get(logicalHost) ?? this.network.preset.broadcast
  }
}
