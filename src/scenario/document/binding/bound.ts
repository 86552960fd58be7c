/**
 * A scenario with all parameters resolved, as plain data. The simulation is built from this, the seed and the
 * interventions; it never sees the document.
 */

import type { Locks } from '../../../simulation/protocol/model.ts'
import type { Intervention, ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import type { Assertion, ScriptMetric, ScriptNames } from '../../../simulation/trace/script.ts'
import type { BoundExtraNetwork } from './topology.ts'

export interface BoundScenario {
  readonly id: string
  readonly revision: number
  readonly title: string
  /** All of the document's parameters, defaults filled in, in the document's order. */
  readonly parameters: Readonly<Record<string, ParameterValue>>
  /** Parameters added after a release that are at their defaults, each with the arguments and options it brought. */
  readonly unhashed?: Readonly<Record<string, readonly string[]>>
  readonly network: BoundNetwork
  readonly networks?: readonly BoundExtraNetwork[]
  readonly kernel: BoundKernel
  /** In the document's order, repeated hosts expanded to C1 … Cn. */
  readonly hosts: readonly BoundHost[]
  /** In the document's order, then by host, then by number. */
  readonly processes: readonly BoundProcess[]
  readonly groups: readonly BoundGroup[]
  /** The document's own; the student's come from the inputs. */
  readonly interventions: readonly Intervention[]
  /** The time limit in ns; null for a run that ends when no event is left. */
  readonly untilNs: number | null
  /** The time in ns at which such a run ends even if events are left. */
  readonly atMostNs?: number
  readonly warmUpNs: number
  /** The checks in addition to the common ones. */
  readonly checks: readonly string[]
  /** For each check named in `promisedWhen`: whether these parameters promise it. */
  readonly promised: Readonly<Record<string, boolean>>
  /** The single-run metrics in addition to the common ones. */
  readonly metrics: readonly string[]
  /** A Python protocol, which takes the place of the network, the hosts and the processes. */
  readonly protocol?: string
  readonly protocolDisplay?: string
  readonly exercise?: Locks
  /** The document's own checks and metrics, if it has any. */
  readonly observed?: {
    readonly names: ScriptNames
    readonly assertions: readonly Assertion[]
    readonly metrics: readonly ScriptMetric[]
  }
}

export interface BoundNetwork {
  readonly preset: string
  readonly metres: number
  readonly lossPercent: number
  /** Absent where the cable is one segment. */
  readonly repeaters?: readonly number[]
  readonly options: BoundOptions
}

export interface BoundKernel {
  readonly dialect: string
  readonly options: BoundOptions
}

export type BoundOptions = Readonly<Record<string, ParameterValue>>

export interface BoundHost {
  /** `A`, or `C2` of a repeated one. */
  readonly name: string
  /** The name in the document: `A`, `C`. */
  readonly part: string
  /** 1 … n among repeated hosts; 0 where the document names a single one. */
  readonly number: number
  readonly role: string
  readonly label?: string
  readonly metre: number
  readonly processor: string
  /** By default: the main network, one processor and the kernel's dialect. */
  readonly network?: string
  readonly processors?: number
  readonly dialect?: string
  /** Null for the preset's value. */
  readonly buffers: number | null
  /** Present where the machine has one. */
  readonly disk?: BoundDisk
  /** Absent for the build's default. */
  readonly interface?: string
  readonly promiscuous?: boolean
  /** Present for a station without a kernel. */
  readonly traffic?: BoundTraffic
  readonly options: BoundOptions
}

export interface BoundTraffic {
  readonly arrivals: 'endless' | 'poisson'
  readonly frameBytes: number
  readonly longPercent: number
  readonly longBytes: number
  readonly padTo: number
  readonly turnaroundMicros: number
  /** Of this host alone. */
  readonly offeredPercent: number
  readonly frames: number
  readonly start: 'together' | 'last-moment' | 'random'
  readonly queueFrames: number
  readonly to: string
}

export interface BoundDisk {
  /** Absent: torn. */
  readonly lastSector?: 'finished'
  readonly preset: string
  /** null: the preset decides. */
  readonly accessNs: number | null
  readonly blockBytes: number
  /** Absent: one. */
  readonly count?: number
  /** Absent: none. */
  readonly decayPerDay?: number
  /** Absent for an empty disk. */
  readonly files?: number
  readonly filePages?: number
  /** Absent if checksums are verified. */
  readonly checksums?: 'ignored'
}

export interface BoundProcess {
  /** Local name, `client` or `client2`. */
  readonly name: string
  /** The name in the document. */
  readonly part: string
  /** 1 … n on its host; 0 where there is no count. */
  readonly number: number
  /** Name of its host, `C2`. */
  readonly host: string
  /** Identity in the trace, `C2.client`. */
  readonly identity: string
  readonly program: string
  readonly args: Readonly<Record<string, BoundArgument>>
  readonly startNs: number
  readonly restarts: boolean
  /** Its owner; empty if the document names none. */
  readonly user: string
}

export interface BoundGroup {
  readonly name: string
  readonly number: number
  readonly high: number
}

/** Another process, by its identity; `args` of a process may name one that comes later in the list. */
export interface ProcessReference {
  readonly process: string
}

/** A program's argument. A script's operations are an array of objects (script.ts), with parameters resolved. */
export type BoundArgument =
  | ParameterValue
  | ProcessReference
  | readonly BoundArgument[]
  | { readonly [key: string]: BoundArgument }
