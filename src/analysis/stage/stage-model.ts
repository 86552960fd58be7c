/** What the stage shows at one instant, in metres, nanoseconds and text. It has no screen coordinates. */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import type { RunSetup } from '../../trace/setup.ts'
import type { Trace } from '../../trace/trace.ts'
import type { Rack } from '../disks/rack.ts'
import type { Strip } from '../strips.ts'
import type { StageBranch, StageLock } from './branches.ts'
import type { StagePipe } from './pipes.ts'

export interface StageRun {
  readonly trace: Trace
  readonly setup: RunSetup
}

export interface StageModel {
  /** The number of records that have happened. */
  readonly prefix: number
  /** The simulated time, in ns. */
  readonly time: number
  /** The hosts in the order of their taps along the cable. */
  readonly hosts: readonly StageHost[]
  readonly groups: readonly StageGroup[]
  readonly waves: readonly StageWave[]
  readonly meets: readonly StageMeet[]
  /** Frames lost on the wire are marked at the sender's tap. */
  readonly lostOnWire: readonly StageLoss[]
  /** The positions at which the cable is cut, in metres. */
  readonly partitions: readonly number[]
}

export interface StageGroup {
  readonly entity: EntityId
  readonly name: string
  /** For example `09-00-56-FF-00-2A`, or '' if the address is known only at run time. */
  readonly address: string
  /** The member processes, ordered by host. */
  readonly members: readonly EntityId[]
}

/** Requests are blue and replies are green. Other frames have no hue. */
export type WaveHue = 'request' | 'reply' | 'other'

export interface StageWave {
  readonly attempt: EntityId
  readonly frame: EntityId
  readonly open: RecordIndex
  readonly host: EntityId
  readonly hostName: string
  readonly source: number
  readonly hue: WaveHue
  readonly packet: string
  /** Whether the frame is multicast to a group. */
  readonly many: boolean
  /** The strips give its position at any time, and the bands give the stretches that it covers now. */
  readonly strips: readonly Strip[]
  readonly bands: readonly Band[]
  /** The times at which its first and last bits leave the sender. */
  readonly from: number
  readonly to: number
  readonly sending: boolean
  /** For example `SEND from A.client` and `Started 0.60 µs ago, 139 m each way. Its last bit leaves A in 71.4 µs.` */
  readonly title: string
  readonly detail: string
}

/** A stretch of cable that carries a signal. `near` is the end closer to the source. */
export interface Band {
  readonly near: number
  readonly far: number
  /** The direction: 1 is towards the far end of the cable, and -1 is towards metre 0. */
  readonly towards: 1 | -1
  /** Whether the far end is the wavefront, still on the cable. */
  readonly front: boolean
  /** Whether the near end is the tail, which has left the source. */
  readonly tail: boolean
  readonly jam: boolean
}

/** The place where two fronts met. */
export interface StageMeet {
  readonly key: string
  readonly metre: number
  readonly time: number
  readonly says: string
}

export type ChipState =
  | 'running'
  | 'ready'
  | 'send'
  | 'reply'
  | 'receive'
  | 'suspended'
  | 'waiting'
  | 'dead'

export interface StageProcess {
  readonly entity: EntityId
  readonly name: string
  readonly state: ChipState
  readonly word: string
  /** The number of messages that wait for its Receive. */
  readonly queue: number
  /** The process whose request it has Received and not answered, or ''. */
  readonly serves: string
  /** The process it awaits, or ''. */
  readonly asks: string
  /** Whether it is the token site of its list. */
  readonly token: boolean
  /** The fill level, if the process is a pipe. */
  readonly pipe: StagePipe | null
}

export interface StageInterface {
  readonly entity: EntityId
  readonly used: number
  readonly total: number
  readonly queue: number
  readonly word: InterfaceWord
  /** The fraction of an incoming frame for this host that is in a buffer, from 0 to 1. */
  readonly filling: number
  /** The signal at the tap, if any. Overlapping signals are garbled. */
  readonly hears: WaveHue | 'garbled' | null
}

export type InterfaceWord =
  | 'quiet'
  | 'deferring'
  | 'sending'
  | 'receiving'
  | 'both full'
  | 'full'
  | 'not for me'
  | 'garbled'
  | 'jamming'
  | 'backing off'
  | 'off'

export interface StageTimer {
  readonly entity: EntityId
  /** The text shown after the remaining time, such as `to retry`, or '' if the purpose is unknown. */
  readonly purpose: string
  readonly left: number
  readonly duration: number
}

export interface StageVariable {
  readonly entity: EntityId
  readonly name: string
  readonly value: string
  /** The record that set this value, or -1 for the initial value. */
  readonly changedAt: RecordIndex
}

/** An alien is the descriptor that represents a remote sender in a kernel. */
export interface StageAlien {
  readonly entity: EntityId
  readonly name: string
  readonly state: string
  /** The remote process that it represents. */
  readonly stands: string
}

export interface StageDisk {
  readonly entity: EntityId
  /** For example `disk` or `disk 2`. */
  readonly name: string
  /** For example `idle` or `seeking, block 12, 2 waiting`. */
  readonly word: string
}

export interface StageStation {
  /** The number of frames in its interface, including the one being sent. */
  readonly waiting: number
  readonly sent: number
  readonly abandoned: number
  /** Its sent frames relative to the station that has sent most, from 0 to 1. */
  readonly share: number
  /** The frame at the head of the queue; `attempt` counts from 1 and is 0 before the first. */
  readonly frame: {
    readonly entity: EntityId
    readonly name: string
    readonly attempt: number
  } | null
  readonly backoff: StageBackoff | null
}

export interface StageBackoff {
  readonly slots: number
  /** The size of the backoff window, in slots. */
  readonly of: number
  /** The remaining time, in fractional slots. */
  readonly left: number
  /** Whether an intervention replaced the random draw. */
  readonly chosen: boolean
}

export interface StageLoss {
  readonly record: RecordIndex
  readonly frame: EntityId
  readonly metre: number
  readonly says: string
}

export interface StageHost {
  readonly entity: EntityId
  readonly name: string
  readonly role: string
  readonly roleLabel: string
  readonly metre: number
  readonly on: boolean
  /** Whether its processor has failed while its disks still have power. */
  readonly failed: boolean
  /** Percent of full speed. */
  readonly speed: number
  /** Null for a load source, which only sends and has no processor. */
  readonly cpu: { readonly entity: EntityId; readonly owner: string; readonly word: string } | null
  /** Null for a host with a kernel. */
  readonly station: StageStation | null
  readonly interface: StageInterface
  readonly processes: readonly StageProcess[]
  readonly timers: readonly StageTimer[]
  readonly variables: readonly StageVariable[]
  /** In a processor pool: whether this processor is idle, and descriptions of its jobs, longest first. */
  readonly jobs: { readonly isIdle: boolean; readonly words: readonly string[] } | null
  readonly aliens: readonly StageAlien[]
  /** Empty if the host has no disks or is down. */
  readonly disks: readonly StageDisk[]
  /** The contents of memory and disks, if a program has labelled them. */
  readonly rack: Rack | null
  /** The host's latest transaction. While the host is down, this is the state on its disk. */
  readonly branch: StageBranch | null
  readonly locks: readonly StageLock[]
  readonly loss: StageLoss | null
  /** The maximum counts over the run. A card reserves room for them so that its size stays constant. */
  readonly most: {
    readonly processes: number
    readonly variables: number
    readonly aliens: number
    /** The rows of the tallest disk, or 0 if no block has a name. */
    readonly blocks: number
  }
}
