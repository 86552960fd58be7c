/**
 * What stands still during a run: the machine room as it was built, sent once before the first chunk. The views
 * draw from this and the trace, and never ask the kernel anything.
 */

import type { Offers, RefusedCall } from './calls.ts'
import type { NetworkSetup } from './networks.ts'
import type { EntityId } from './record.ts'
import type { ParameterValue } from './run-inputs.ts'
import type { RunRules } from './run-rules.ts'
import type { ScriptDisplay } from './script-display.ts'
import type { StagePlan } from './stage-plan.ts'
import type { Touch } from './touch.ts'

/** Where Check may crash a protocol's node between its sends. The lists have names of nodes. */
export interface BetweenSends {
  readonly crash: readonly string[]
  readonly reboot: readonly string[]
  /** These get their copies in any case. */
  readonly reliable: readonly string[]
  /** The code asks for the states of crashed nodes. */
  readonly readsCrashed: boolean
}

export interface RunSetup {
  readonly scenario: { readonly id: string; readonly revision: number; readonly title: string }
  /** Hash of scenario, parameters and seed: the fingerprint's first part, four hex digits. */
  readonly setupFingerprint: string
  readonly cable: CableSetup
  /** Absent if the only network is an Ethernet; `networksOf` covers both cases. */
  readonly networks?: readonly NetworkSetup[]
  readonly hosts: readonly HostSetup[]
  readonly formats: readonly ByteFormat[]
  /** Every cost that the processors charge, with where it comes from: the inspector's cost card. */
  readonly costs: readonly CostRow[]
  /** Groups that the document names, in its order. */
  readonly groups: readonly GroupSetup[]
  /** Checkers that watch this run, common ones first. */
  readonly checks: readonly CheckSetup[]
  /** The document's processes, by identity. */
  readonly programs?: Readonly<Record<string, ProgramSetup>>
  /** The value of every parameter. The inputs do not suffice, because a teacher's lesson has other defaults. */
  readonly parameters?: Readonly<Record<string, ParameterValue>>
  /** Present if a user can ask machines for operations. */
  readonly offers?: Offers
  /** Present if simulated users type into some of the shells. */
  readonly otherUsers?: OtherUsers
  /** Present if the run has scripts. */
  readonly scripts?: ScriptDisplay
  /** Present if the machines are a Python protocol. `lanes` lists those that come first, and `hasCards` says that it calls `show` or `stage`. */
  readonly protocol?: {
    readonly lanes: readonly string[]
    readonly hasCards?: boolean
    readonly betweenSends?: BetweenSends
  }
  /** Present if the scenario or its protocol declares a stage. */
  readonly stage?: StagePlan
  /** Present if the scenario declares rules. */
  readonly rules?: RunRules
  /** Bound by the document: `time` ns or null for a run that ends when nothing is left to happen. */
  readonly until: number | null
}

export interface OtherUsers {
  /** Their workstations: every one but the first. */
  readonly hosts: readonly string[]
  /** They type nothing after this instant. */
  readonly untilNs: number
}

export interface ProgramSetup {
  readonly program: string
  /** Numbers and words as given. A process, or the first of a list of processes, is its identity. */
  readonly args: Readonly<Record<string, number | string>>
}

/** Safety: nothing bad happens. Liveness: something good eventually does. */
export type CheckKind = 'safety' | 'liveness'

export interface CheckSetup {
  readonly id: string
  readonly label: string
  readonly says: string
  readonly kind: CheckKind
}

/** A check whose assumption failed, with the name of the known limit. */
export interface LimitReached {
  readonly check: string
  readonly limit: string
  readonly time: number
  readonly says: string
}

export interface GroupSetup {
  readonly entity: EntityId
  readonly name: string
  /** The station address that a message to it is sent to: a multicast, or the broadcast where there is none. */
  readonly address: string
}

export interface CableSetup {
  readonly entity: EntityId
  readonly preset: string
  readonly label: string
  readonly metres: number
  readonly bitNs: number
  /** Signal speed, ns for each metre. */
  readonly nsPerMetre: number
  readonly gapBits: number
  readonly slotBits: number
  readonly preambleBits: number
  readonly jamBits: number
  /** Metres of the repeaters that join its segments; absent, as what follows, where there is none. */
  readonly repeaters?: readonly number[]
  /** What each adds, ns, and what to a frame that begins within two gaps of another's end. */
  readonly repeaterNs?: number
  readonly repeaterShrunkNs?: number
}

export interface HostSetup {
  readonly entity: EntityId
  readonly name: string
  /** workstation, file-server, pool, gateway, server: decides the glyph and the word. */
  readonly role: string
  readonly roleLabel: string
  readonly metre: number
  readonly processor: EntityId
  /** All of them, on a multiprocessor. */
  readonly processors?: readonly EntityId[]
  /** Absent for V. */
  readonly dialect?: string
  readonly processorLabel: string
  /** The `preset` of its rows among the run's costs; a bare station has none. */
  readonly preset?: string
  readonly interface: EntityId
  readonly buffers: number
  readonly address: string
  /** A load source sends through its interface; it has no kernel, no processor and no program. */
  readonly station?: { readonly frames: number }
  /** Where the machine has any. */
  readonly disks?: readonly DiskSetup[]
  /** Local names of the processes cast here, in the document's order. */
  readonly processes: readonly string[]
}

export interface DiskSetup {
  readonly entity: EntityId
  /** `disk`, or `disk 2` of several. */
  readonly name: string
  readonly label: string
  readonly blockBytes: number
  readonly blocks: number
  /** Its first so many blocks hold something when the run begins; 0: none. */
  readonly installed: number
  /** The source of its timings, and its provenance code. */
  readonly source: string
  readonly tag: string
}

/** How to read bytes: fields in order, each `bytes` long. Value names turn numbers into words. */
export interface ByteFormat {
  readonly name: string
  readonly fields: readonly ByteField[]
}
export interface ByteField {
  readonly name: string
  /** Negative: whatever there is but for so many bytes at the end. */
  readonly bytes: number
  /** The part of the strip it belongs to: sync, Ethernet, V packet, message, check. */
  readonly part: string
  readonly as: 'address' | 'number' | 'pid' | 'text' | 'hex' | 'enum'
  readonly values?: Readonly<Record<number, string>>
}

export interface CostRow {
  readonly stage: string
  readonly owner: 'kernel' | 'user' | 'interface' | 'wire'
  readonly nanos: number
  /** ns for each byte on top, 0 where the cost does not grow. */
  readonly nanosPerByte: number
  readonly onPath: boolean
  readonly preset: string
  readonly source: string
  /** Provenance code (see analysis/wording/provenance.ts); a dagger marks calibration. */
  readonly tag: string
}

/** What a finished run reports; the headless command prints the same numbers. */
export interface PrintedLine {
  readonly time: number
  readonly node: string
  readonly text: string
  /** Its mark in the trace, if one is kept. */
  readonly record: number
}

export interface RunSummary {
  readonly refusedCalls?: readonly RefusedCall[]
  readonly fingerprint: string
  readonly simulatedNs: number
  readonly events: number
  readonly records: number
  readonly endReason: string
  readonly metrics: Readonly<Record<string, number | string | null>>
  readonly violations: readonly {
    readonly check: string
    readonly time: number
    readonly says: string
  }[]
  /** Absent when no assumption failed. */
  readonly limits?: readonly LimitReached[]
  /** A sentence, if the time limit may have cut the user's last call short. */
  readonly cutShort?: string
  /** The checks on which the end of the run allows no verdict. Absent if there are none. */
  readonly notJudged?: readonly LimitReached[]
  /** The error in a Python protocol that ended the run. */
  readonly error?: ProtocolError
  /** Present if a Python protocol has called `print`. */
  readonly printed?: readonly PrintedLine[]
  /** Present if the run has scripts, or a protocol whose display cannot be loaded. */
  readonly warnings?: readonly Warning[]
  /** Checks whose situation has arisen; the others had nothing to watch. */
  readonly exercised: readonly string[]
  /** Interventions that matched nothing in this run, as written. */
  readonly didNotApply: readonly string[]
  /**
   * Present where the run was ended at its latest end, although something was left to happen: the processes whose Send
   * had no answer by then.
   */
  readonly unanswered?: readonly string[]
  /** Present where they were asked for. */
  readonly touches?: readonly Touch[]
}

/** An author's error during a run. It is not a violation. */
export interface ProtocolError {
  readonly line: number
  readonly message: string
  readonly variables: readonly { readonly name: string; readonly value: string }[]
  /** The calls that led to it, the outermost first, each with the line that it was executing. */
  readonly calls: readonly { readonly name: string; readonly line: number }[]
  /** The node or the invariant whose code failed. */
  readonly where: string
  readonly time: number
}

/** A likely mistake of a scenario's author. `place` is written as in a refusal. */
export interface Warning {
  readonly place: string
  readonly says: string
}
