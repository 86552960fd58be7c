import type { Program } from '../../engine/program.ts'
import { type EventHandle, NO_EVENT, type Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field, PROCESS_STATES, type ProcessState } from '../../trace/fields.ts'
import type { SendResultName } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Served } from '../../trace/script.ts'
import type { GroupTransaction } from '../groups/group-transaction.ts'
import type { Message } from '../message.ts'
import type { Environment } from '../migration/environments.ts'
import type { Doubt } from '../migration/overdue.ts'
import { recordResults } from '../migration/replay.ts'
import type { Responder } from '../network/transport.ts'
import type { Arrival } from '../v/arrival.ts'
import type { Queued } from '../v/datagrams.ts'
import type { Exchange } from '../v/exchange.ts'
import type { Move } from '../v/move.ts'
import type { Carried, Packet } from '../v/packets.ts'
import type { RequestId } from '../v/request-id.ts'
import type { Timeout } from '../v/timeout.ts'
import type { Train } from '../v/train.ts'
import type { ControlOp } from './control-calls.ts'
import { Memory } from './memory.ts'
import type { Pid } from './pid.ts'
import type { GroupKnown } from './system-calls.ts'
import type { Operations } from './user-calls.ts'

/** A process that a host starts at boot, always under the same local identifier. */
export interface ProcessSpec {
  readonly name: string
  readonly local: number
  readonly program: string
  readonly create: (self: Pid) => Program
  readonly startNs: number
  readonly restarts: boolean
  /** The owning user, which restricted groups check, or 0 for none. */
  readonly user: number
  readonly operations?: Operations | undefined
  readonly served?: Served | undefined
  /** Called when the process ends, but not when one of its threads does. */
  readonly onExit?: () => void
}

/** A request that awaits Receive or Reply. If it is remote, `alienOf` finds its alien. */
export interface Pending extends RequestId {
  readonly message: Message
  readonly exchange: Exchange
  /** How many times it has been forwarded. */
  readonly hops: number
  /** Which copy of the request it is, if duplicates are not filtered. Otherwise 0. */
  copy: number
  /** Set if the sender is on this host, and is answered without packets. */
  sender: Process | null
  /** Set if it came by a transport other than V. */
  readonly responder?: Responder
  /** Set if it was sent to a group. */
  readonly group?: Pid
  readonly queuedRecord: RecordIndex
  /** A program has received it, so it may have been executed. */
  taken: boolean
  /** Its sender crashed, and the orphaned work was aborted. */
  abandoned: boolean
  /** A full pool has reclaimed its alien, although its sender may still wait. */
  hasLostAlien?: boolean
  /** The piggybacked start of the sender's readable segment. */
  readonly firstPart: Uint8Array | null
}

/** The result of a Send that completed while the sender was frozen. */
export interface KeptAnswer {
  readonly result: SendResultName
  readonly message: Message | null
  readonly from: Pid
  readonly segment: Carried | null
}

/** The client kernel's state for one outstanding request. */
export interface Awaiting {
  readonly kind: 'send' | 'getPid' | 'destroy' | 'group'
  /** Set for a process control request. `returns` selects the call's result: the whole answer or a boolean. */
  readonly control?: { readonly op: ControlOp; readonly returns: 'answer' | 'boolean' }
  readonly sequence: number
  /** The receiver, the message and the number of Forwards so far. A Forward changes all three. */
  to: Pid
  message: Message | null
  hops: number
  readonly argument: number
  readonly exchange: Exchange
  /** For a group request, delivers to the local members. It runs again at each retransmission. */
  deliverToMembers?: () => void
  /** Called when the last retransmission times out. */
  readonly giveUp: () => void
  /** The server's boot number as known when the request was addressed to it, or 0 if unknown. */
  serverBoot: number
  /** If bindings are checked, the only boot of the server that may receive it, or 0 until one is known. */
  boundTo: number
  /** The latest receiver that has moved data, and the number of Forwards behind it. */
  mover: Pick<Packet, 'from' | 'boot' | 'hops'> | null
  /** Set while a migration may have kept an answer from it. */
  doubt: Doubt | null
  /** The number of transmissions and probes so far. */
  transmissions: number
  readonly beganNs: number
  /** When the server's host last answered, or else when the request was first sent. */
  heardNs: number
  /** The interval until the next probe. */
  intervalNs: number
  /** The outgoing transfer, while the server reads the segment with MoveFrom. */
  train: Train | null
  retries: number
  /** Created at the first transmission. */
  timeout: Timeout | null
}

/** The last numbers that a process has given to its requests, moves and datagrams. */
export type Counts = Pick<Process, 'sequence' | 'queries' | 'destroys' | 'moves' | 'transmitted'>

export function countsOf({ sequence, queries, destroys, moves, transmitted }: Process): Counts {
  return { sequence, queries, destroys, moves, transmitted }
}

export class Process {
  readonly entity: EntityId
  readonly pid: Pid
  readonly spec: ProcessSpec
  readonly program: Program
  /** Suspending or freezing leaves this unchanged, although the trace shows `suspended` or `frozen`. */
  state: ProcessState = 'none'
  suspended = false
  /** Linked into the kernel, so that running it needs no context switch. */
  isInKernel = false
  /** Its environment is migrating, so it does not run and incoming requests are deferred. */
  frozen = false
  /** The result of a Send that completed while it was frozen. */
  kept: KeptAnswer | null = null
  /** When its Delay ends, ns. */
  wakesAt = 0
  /** When its ReceiveWithin gives up, ns. Null in any other call. */
  receivesUntil: number | null = null
  /** The remaining time of its Compute or Delay while it is frozen. */
  leftNs = 0
  /** For a guest, the log of system call results that migration replays. */
  readonly results: unknown[] = []
  /** The continuation of a suspended process whose awaited event has occurred. */
  held: (() => void) | null = null
  sequence = 0
  queries = 0
  destroys = 0
  /** How many spans of each name it has opened. */
  readonly spans = new Map<string, number>()
  /** Whether it is in a Compute, which may be interrupted. */
  computing = false
  awaiting: Awaiting | null = null
  /** Called when its group query is answered or times out. */
  onGroupAnswer: ((known: GroupKnown) => void) | null = null
  /** Its last Send, if that went to a group. It stays open for GetReply until the next Send. */
  transaction: GroupTransaction | null = null
  /** The entities of its present and past group memberships. */
  readonly memberships = new Map<Pid, EntityId>()
  /** The exchange whose span is open, from the call until the program has the result. */
  exchange: Exchange | null = null
  /** The request that the kernel is processing in a Receive, Reply or Forward. */
  inHand: Pending | null = null
  wakeUp: EventHandle = NO_EVENT
  /** Datagrams that have arrived and not been taken. */
  readonly datagrams: Queued[] = []
  takesDatagram = false
  transmitted = 0
  readonly memory: Memory
  /** For a thread, the process that it belongs to. */
  readonly leader: Process | null
  readonly threads = new Set<Process>()
  /** Clean-up actions that run when it ends, even in a crash. `at` is the crash or the end. */
  readonly onExit: ((reason: number, at: RecordIndex) => void)[] = []
  /** A guest's environment, or null for one of the host's own processes. */
  readonly environment: Environment | null
  /** The buffer of a ReceiveWithSegment in progress. */
  inbox: { readonly start: number; readonly size: number } | null = null
  /** Its MoveTo or MoveFrom in progress. */
  move: Move | null = null
  moves = 0
  /** Each receiver's latest remote MoveTo into its segment. The members of a group may move data at the same time. */
  arrivals: Map<Pid, Arrival> | null = null
  /** The last answered request of each sender. It is kept only when grant checks are off. */
  readonly answered = new Map<Pid, Pending>()
  readonly queue: Pending[] = []
  /** Requests that it has received and not answered, by sender. */
  readonly received = new Map<Pid, Pending>()
  /** The exchange that it received last and has not answered. */
  private serving: EntityId = -1
  readonly variables = new Map<string, Variable>()
  private readonly sim: Simulation

  constructor(
    sim: Simulation,
    host: EntityId,
    spec: ProcessSpec,
    pid: Pid,
    incarnation: number,
    environment: Environment | null = null,
    leader: Process | null = null,
  ) {
    this.sim = sim
    this.environment = environment
    this.leader = leader
    this.memory = (leader ?? environment)?.memory ?? new Memory()
    this.spec = spec
    this.pid = pid
    this.entity =
      incarnation > 1
        ? sim.entity(EntityType.process, host, `${spec.name}#`, incarnation)
        : sim.entity(EntityType.process, host, spec.name)
    const program = spec.create(pid)
    this.program = environment ? recordResults(program, this.results) : program
  }

  /** Returns the record of the state change, or NONE if a suspension or freeze hides it. */
  become(state: ProcessState, because: RecordIndex = NONE): RecordIndex {
    const before = this.state
    this.state = state
    if (!this.suspended && !this.frozen) return this.show(before, state, because)
    if (state !== 'dead') return NONE
    return this.show(this.frozen ? 'frozen' : 'suspended', state, because)
  }

  suspend(): void {
    this.show(this.state, 'suspended', NONE)
    this.suspended = true
  }
  resume(): void {
    this.suspended = false
    this.show('suspended', this.state, NONE)
  }

  freeze(): void {
    this.show(this.state, 'frozen', NONE)
    this.frozen = true
  }
  thaw(): void {
    this.frozen = false
    this.show('frozen', this.state, NONE)
  }

  private show(before: ProcessState, after: ProcessState, because: RecordIndex): RecordIndex {
    const index = (state: ProcessState) => PROCESS_STATES.indexOf(state)
    return this.sim.change(this.entity, Field.state, index(before), index(after), because)
  }

  get dead(): boolean {
    return this.state === 'dead'
  }

  isServing(exchange: EntityId): boolean {
    return exchange === this.serving
  }
  serves(exchange: EntityId): void {
    if (exchange === this.serving) return
    this.sim.change(this.entity, Field.serving, this.serving, exchange)
    this.serving = exchange
  }
  /** Clears `serving`, unless the process has since received another request. */
  isDoneWith(exchange: EntityId): void {
    if (exchange === this.serving) this.serves(-1)
  }

  queueChanged(before: number): void {
    this.sim.change(this.entity, Field.queueLength, before, this.queue.length)
  }
}

/** A program variable that is shown in the trace. */
interface Variable {
  readonly entity: EntityId
  /** The numeric or the text field, whichever was set last. */
  field: number
  /** The last value of each field. */
  readonly values: Map<number, number>
}
