/** A whole run as the Lesson view draws it, without any geometry. */

import type { EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import type { StagePlan } from '../../simulation/trace/stage-plan.ts'
import type { Work } from '../../simulation/trace/work.ts'
import type { SystemLevels } from '../inside/level.ts'
import type { DeclaredBar } from './declared-bar.ts'
import type {
  Arrival,
  GroupOptions,
  LessonRun,
  MessageStyle,
  Packet,
  Stage,
} from './description.ts'
import type { Chip, FigureSource, Tone } from './figure.ts'
import type { MessageFields } from './message-fields.ts'
import type { ProcessGroup } from './process-groups.ts'
import type { SessionValues } from './session-values.ts'
import type { Intervals, Timed } from './sorted.ts'

interface OfPower {
  /** If it shows a machine's crash or restart, the kind of that record. */
  readonly power?: 'crash' | 'reboot'
}

export interface Status extends Timed, OfPower {
  readonly text: string
  readonly tone: Tone
  /** Another text by which a step may highlight it. */
  readonly alias?: string
}
export interface RowState extends Timed {
  /** The last few of `total`. */
  readonly chips: readonly Chip[]
  readonly total: number
  readonly isHeading?: boolean
  /** The ns between which a timer drains or a task progresses. */
  readonly during?: readonly [from: number, to: number]
}
export interface Row {
  readonly label: string
  readonly durable: boolean
  readonly capacity?: number | undefined
  readonly history: RowState[]
}

export interface CardChip extends Timed {
  readonly end: RecordIndex
  readonly text: string
  readonly tone: Tone
  /** The process or other part of the machine that it stands for, or NONE. */
  readonly entity: EntityId
  /** A state that changes too often for a chip each time. Its tone replaces the chip's. */
  readonly stateAt?: (prefix: number) => readonly [text: string, tone: Tone]
}

export interface Membership extends Timed {
  readonly end: RecordIndex
  readonly group: string
  readonly mark: string
  /** The member, or NONE if it is the machine as a whole. */
  readonly entity: EntityId
  /** Present if the kernel knows the group. */
  readonly groupEntity?: EntityId | undefined
}

export interface LessonNode {
  /** The entity's full name. */
  readonly id: string
  readonly name: string
  readonly host: EntityId
  readonly metre: number
  readonly isTrack?: boolean | undefined
  readonly roles: Status[]
  readonly statuses: Status[]
  readonly rows: Row[]
  /** State that only a declared stage draws. */
  stageRows?: Row[]
  /** The names of the operations that make sense from each record on. Without any, all do. */
  offered?: (Timed & { readonly names: readonly string[] })[]
  /** `most` is the highest number at one time. */
  chips?: { readonly all: Intervals<CardChip>; readonly most: number }
  memberships?: Intervals<Membership>
}

export interface Group extends GroupOptions {
  readonly label: string
  readonly members: readonly LessonNode[]
  /** Outlined only to save space. */
  readonly isAlike?: boolean
  /** For a process group: the hosts that have a member, over time. */
  readonly membership?: readonly (Timed & { readonly hosts: readonly EntityId[] })[]
}

/** A message, a mark or a span. Only a message has a name and the other fields. */
export interface Item extends Timed, OfPower, Partial<MessageFields> {
  readonly type: 'message' | 'mark' | 'span'
  /** NONE if it never ends. */
  readonly end: RecordIndex
  readonly node: LessonNode
  readonly label: string
  readonly tone: Tone
  readonly entity: EntityId
  readonly arrivals: readonly (Arrival<LessonNode> & {
    /** It is set if the message waits while something else happens on its receiver's lane. */
    readonly taken?: RecordIndex
    /** It arrives while an earlier message waits, and is never taken. */
    readonly staysOffLane?: boolean
    /** Only a multicast's arrow that a fault makes late has a label of its own. */
    readonly label?: string | undefined
  })[]
  readonly dashed?: boolean
  /** The Timeline writes nothing beside its arrow. */
  readonly isUnlabelled?: boolean
  /** It is withheld while a question is open. */
  readonly isOutcome?: boolean
  readonly train?: string
  /** Another name by which steps find it. */
  readonly alias?: string
  readonly isReply?: boolean
  /** All the items that this one stands for, if it is a collapsed repeat. */
  readonly repeats?: readonly Item[]
  /** Shared by the items of a folded round. */
  readonly cycle?: Cycle | undefined
  /** For a reply: when its request was sent. */
  readonly request?: RecordIndex
  /** From its record on, each replaces the label and the tone. */
  readonly stages?: readonly Stage[] | undefined
  /** It stands for several messages, which its topic shows. */
  readonly isSummary?: boolean
  /** If the requests of a summarised round are sent one after another: when the first is sent. */
  readonly round?: RecordIndex
  /** The other receivers of a summary that is drawn as one arrow. */
  readonly via?: readonly LessonNode[]
  /** The receivers that a message has not reached when the run ends. */
  readonly underWayTo?: readonly LessonNode[] | undefined
  /** The name of the level that a click on its bar opens. */
  readonly opens?: string
  /** What the Timeline writes on its bar, from the longest form to the shortest. */
  readonly forms?: readonly string[]
  /** What the Timeline writes where the label of a mark or a bar has no room. */
  readonly shorter?: readonly string[]
  /** It is a mark for a value that its machine has, which the Timeline writes on the lane. */
  readonly isValue?: boolean
  /** It is the bar of one of the programs that a machine may run at once. */
  readonly isProgram?: boolean
  /** The workstation for which a program runs, where several share the machines. */
  readonly worksFor?: string
  /** The colours of several workstations that share its bar, from the top down. */
  readonly bands?: readonly Tone[]
  readonly outerFrame?: MessageStyle['outerFrame']
  readonly onStage?: MessageStyle['onStage']
}

/** What a machine does at a mark, or at the start and the end of a bar, such as `starts the job`. */
export type Phrases = readonly [start: string, end?: string]

export interface Cycle {
  /** Where each round begins. */
  readonly rounds: readonly RecordIndex[]
}

export interface Partition extends Timed {
  readonly network: EntityId
  readonly end: RecordIndex
  /** NaN for an isolation, which has no position. */
  readonly metre: number
  /** The hosts that an isolation separates from the others. It has an entry for each network that it divides. */
  readonly isolated?: readonly EntityId[]
  /** On a stage with two sites, the hosts behind the cut. Their metres are on different cables. */
  readonly beyond?: readonly EntityId[]
}

/** A time during which a machine is down. `end` is NONE if it never restarts. */
export interface Outage extends Timed {
  readonly host: EntityId
  readonly end: RecordIndex
}

/** A part of a session, such as a command, and the figure that suits it. */
export interface Section extends Timed {
  readonly figure: string
}

export interface LessonModel extends LessonRun {
  readonly cards: readonly LessonNode[]
  readonly lanes: readonly LessonNode[]
  readonly groups: readonly Group[]
  readonly processGroups: readonly ProcessGroup[]
  /** By id, where the system names its transactions itself. */
  readonly transactionNames: ReadonlyMap<string, string>
  /** What the sequence diagram draws, with repeats collapsed. */
  readonly items: Intervals<Item>
  readonly unfolded: Intervals<Item>
  /** Every message that has bytes, whether or not the lesson draws it. */
  readonly packets: () => readonly Packet[]
  /** The messages that the lesson hides although a decision sends them, such as resends to a machine that is down. */
  readonly decidedMessages: () => readonly Item[]
  /** The same marks and spans, with the summaries in place of the messages. */
  readonly overview?: Intervals<Item> | undefined
  /** If there are any, the diagram's rows change only at these records. */
  readonly sections: readonly Section[]
  /** What a step's subject leaves out: lanes, and whether any items on the other lanes. */
  readonly hidden?: { readonly lanes: readonly LessonNode[]; readonly items: boolean }
  /** The model before a step's subject reduced it. */
  readonly whole?: LessonModel
  /** Messages between cards. */
  readonly traffic: Intervals<Item>
  readonly phases: readonly Status[]
  readonly partitions: readonly Partition[]
  readonly outages: readonly Outage[]
  /** The records at which the picture changes, in order. */
  readonly events: readonly RecordIndex[]
  readonly sentences: ReadonlyMap<RecordIndex, string>
  /** The sentences of events that only a figure shows. */
  readonly notes: ReadonlyMap<RecordIndex, string>
  /** By the record at which an item begins. */
  readonly topics: ReadonlyMap<RecordIndex, readonly string[]>
  readonly levels?: SystemLevels | undefined
  /** They are collected at the first call. */
  readonly values?: (() => SessionValues) | undefined
  /** The declared transactions and groups. They are collected at the first call. */
  readonly bars: () => readonly DeclaredBar[]
  /** Operations and decisions, each in order. They are collected at the first call. */
  readonly work: () => Work
  /** Every figure besides `sequence`. */
  readonly figures: ReadonlyMap<string, FigureSource>
  readonly stage?: StagePlan | undefined
  readonly defaultFigure: string
  readonly phrases: ReadonlyMap<string, Phrases>
  /** The detailed model: every signal is drawn, and each frame exactly where it is. */
  readonly isDetailed?: boolean
}
