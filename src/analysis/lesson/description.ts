/** How a system describes its protocol to the Lesson view. See docs/writing-a-system.md. */

import type { Parts } from '../../base/parts.ts'
import type { MessageCode } from '../../scenario/registry/protocols.ts'
import type { RecordName, RecordOf } from '../../simulation/trace/named-record.ts'
import type { EntityId, RecordHead, RecordIndex } from '../../simulation/trace/record.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { StagePlan } from '../../simulation/trace/stage-plan.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { SystemLevels } from '../inside/level.ts'
import type { DeclaredBar, Phase } from './declared-bar.ts'
import type { Chip, FigureSource, Tone } from './figure.ts'
import type { MessageFields } from './message-fields.ts'
import type { Item, Phrases } from './model.ts'
import type { ProcessGroup } from './process-groups.ts'
import type { SessionValues } from './session-values.ts'
import type { WorkDescription } from './work.ts'

/** Called once for a finished run. Calls on `lesson` may come in any order. A slow one may yield between its parts. */
export type LessonDescription = ((lesson: Lesson) => void) | ((lesson: Lesson) => Parts<void>)

/** An entity or its full name. It is drawn on the nearest node that contains it, usually its host. */
export type Where = EntityId | string
/** A record, or its index; 0 is the start of the run. */
export type When = RecordIndex | { readonly index: RecordIndex }

interface Located {
  /** The entity's local name. */
  readonly name: string
  /** The name of the entity's host. */
  readonly host: string
}
/** A record of one of these kinds; without a kind, only what all records have. */
export type LessonRecord<K extends RecordName = never> = Located &
  ([K] extends [never] ? RecordHead & { readonly type: RecordName } : RecordOf<K>)

/** The label of a message's code in its system's protocol, or '' if it has none. */
export type CodeLabel = MessageCode | ''

export type ByCode<Value> = Readonly<Partial<Record<CodeLabel, Value>>>

/** A frame, or a Send or Reply within one machine. */
export interface Packet {
  /** The frame; the exchange for a local message. */
  readonly entity: EntityId
  readonly exchange: EntityId
  readonly sent: RecordIndex
  /** `SEND`, `REPLY`, `DATA`, `REPLY-PENDING`, … */
  readonly type: string
  /** The message's code as the inspector shows it (`prepare`, `ok`), or ''. */
  readonly code: CodeLabel
  /** The code of the request that began the exchange. */
  readonly request: CodeLabel
  /** The program of the process that began the exchange. */
  readonly program: string
  readonly value: number
  readonly text: string
  readonly isReply: boolean
  readonly isMulticast: boolean
  readonly isRetransmission: boolean
  /** The sending process if known, otherwise its host. */
  readonly from: EntityId
  readonly arrivals: readonly Arrival<EntityId>[]
  /** A numeric field by its name in the inspector; `field('data', n)` is word n of a datagram. */
  field(name: string, word?: number): number
}

export interface Arrival<Place> {
  readonly to: Place
  readonly at: RecordIndex
  /** Why it was not delivered: `lost`, `overrun`, … */
  readonly lost?: string | undefined
  /** Its sender has crashed before sending all of it, so the pictures end it beside the sender. */
  readonly isLostAtSender?: boolean
  /**
   * When the kernel takes a frame that its interface had accepted before a partition began. Its arrow ends at the acceptance, and
   * waits beside the lane, so that it does not seem to cross the partition.
   */
  readonly delivered?: RecordIndex
  /** In a summary, when the request to this receiver is sent. */
  readonly sent?: RecordIndex
  /** The receiving process. Among the bars of its machine, the arrow ends at this one's. */
  readonly process?: EntityId
}

export interface MessageStyle extends MessageFields {
  /** It replaces the label that is derived from the fields. */
  readonly label?: string
  readonly tone?: Tone
  /** Where a packet ends, if a gateway carries it on. */
  readonly arrivals?: readonly Arrival<Where>[]
  /** Drawn dashed, as retransmissions are by default. */
  readonly dashed?: boolean
  /** Lets differently labelled messages collapse: `DATA #1` … `DATA #64` become `DATA × 64`. */
  readonly train?: string
  /** A more general name by which steps find it too, such as `DATA` for `DATA, wrong address`. */
  readonly alias?: string
  /** Keeps it with its request even if its tone is not `reply`. Reply packets have this by default. */
  readonly isReply?: boolean
  /** The receivers that it has not reached when the run ends. */
  readonly underWayTo?: readonly Where[]
  /** The losses of a multicast that the trace lacks, because the interface of a crashed machine listens to no group. */
  readonly missed?: readonly Arrival<Where>[]
  /** If hidden frames carry its data: the last of them for a request, and the first for a reply. */
  readonly outerFrame?: { readonly sent: RecordIndex; readonly at: RecordIndex }
  /** How a stage with a cable shows it during playback, in a system that has too many messages to label each. */
  readonly onStage?: {
    readonly label: string
    /** Messages with the same value share one label if they follow each other closely. */
    readonly round: string
    /** It only lights the cable, unless a step names it or it is the first that a fault stops. */
    readonly isQuiet: boolean
    /** It belongs to a simulated user's command, and so is quiet unless that command is open. */
    readonly isSimulated: boolean
  }
}

/** From its record on, a stage replaces the label and the tone of a span or a summary. */
export interface Stage {
  readonly at: RecordIndex
  /** It labels the whole bar or arrow, and so must also be true of the time before `at`. */
  readonly text: string
  readonly tone: Tone
  /** For a transaction's bar: the facts from which the Timeline words a label that fits. */
  readonly phase?: Phase | undefined
  /** A former text, by which stored steps still find it. */
  readonly alias?: string
}

export interface SummaryStyle extends MessageStyle {
  /** Other receivers, which are dots on the one arrow. */
  readonly via?: readonly Where[]
  /** For a reply: when the summary of its request was sent. */
  readonly request?: RecordIndex
  readonly stages?: readonly Stage[] | undefined
}

export interface NodeOptions {
  readonly name?: string
  readonly role?: string
  /** Whether it has a lane in the diagram. Default: yes, if anything happens on it. */
  readonly lane?: boolean
  /** Whether it has a card on the network. Default: hosts only. */
  readonly card?: boolean
  /** A narrow lane for bars alone, above the machines. It needs `section`. */
  readonly track?: boolean
  /** Lower comes first. Default: the index of its host. */
  readonly order?: number
}

export interface GroupOptions {
  /** Small tiles with a name and a status, as for a processor pool. */
  readonly pool?: boolean
  /** A pool whose members stay tiles even if they have chips. */
  readonly tiles?: boolean
  /** One shared lane, even if there is room for more. */
  readonly fold?: boolean
}

/** A crash clears a row and ends a span unless it is durable. */
export interface Durability {
  readonly durable?: boolean
}

/** The words of a mark or a bar, alone or with the shorter forms that the Timeline may write instead. */
export type Label = string | readonly [label: string, ...shorter: string[]]

export type SpanOptions = Durability &
  Pick<SummaryStyle, 'tone' | 'stages' | 'alias'> &
  Pick<Item, 'forms' | 'opens' | 'isProgram' | 'worksFor'>

export interface RowOptions extends Durability {
  /** It is on no card, and its changes are no events. Only a declared stage draws it. */
  readonly stageOnly?: boolean
  /** It only names what the stage draws below it, so Details leave it out. */
  readonly isHeading?: boolean
  /** How many chips the row can ever hold. The stage's cells then account for exactly that many. */
  readonly capacity?: number
  /** For a timer or a progress bar on the stage: the ns at which it begins and ends. */
  readonly during?: readonly [from: number, to: number]
}

export type DefaultLayer =
  | 'variables'
  | 'script variables'
  | 'groups'
  | 'timeouts'
  | 'duplicates'
  | 'states'
  | 'repeats'
  | 'housekeeping'

export type ChipLayer = 'processes' | 'groups' | 'transactions'

export interface LessonRun {
  readonly trace: Trace
  readonly setup: RunSetup
  /** Messages and events before this record are left out, so that a long session stays quick. */
  readonly since?: RecordIndex
  readonly inputs?: { readonly interventions?: readonly Intervention[] }
}

export interface Lesson extends LessonRun {
  /** Records of these kinds, in trace order. */
  records<K extends RecordName>(...types: readonly K[]): readonly LessonRecord<K>[]
  /** The same from `since` on. A run has very many records about its packets, and needs only those of `packets`. */
  recentRecords<K extends RecordName>(...types: readonly K[]): readonly LessonRecord<K>[]
  /** Processes that run one of these programs, restarts included. */
  processes(...programs: readonly string[]): readonly EntityId[]
  readonly packets: readonly Packet[]

  /** Configures a host, or makes a node of a process, a disk or any new name. */
  node(where: Where, options?: NodeOptions): void
  role(where: Where, role: string, from?: When): void
  group(label: string, members: readonly Where[], options?: GroupOptions): void
  /** Declares a group that the lesson is about. Its members decide its bars, its outline and whom a multicast misses. */
  processGroup(group: ProcessGroup): void
  /** What Details call the transaction with an id, if the system counts them in its own way. */
  transactionName(id: string, name: string): void
  /** The node's state in a few words; '' clears it. A step may also call it `alias`. */
  status(at: When, where: Where, text: string, tone?: Tone, alias?: string): void
  /**
   * From then on, the page offers only these of the machine's operations. A name that is followed by one of the machine's
   * processes, as in `join b1`, is offered in that process's menu.
   */
  offered(at: When, where: Where, names: readonly string[]): void
  /** A labelled row on the node's card. The chips are copied; the last ones that fit are shown. */
  row(at: When, where: Where, label: string, chips: readonly Chip[], options?: RowOptions): void
  /**
   * A chip in a machine, for a process, a file or a transaction's state. If `where` is a process, the chip can be
   * selected, carries the marks of the process's groups, and ends with it. A crash ends it unless it is durable.
   */
  chip(
    from: When,
    to: When | undefined,
    where: Where,
    label: string,
    options?: Durability & { readonly tone?: Tone; readonly state?: string | undefined },
  ): void
  /**
   * Marks a member of a group or transaction: on its chip if it has one, otherwise on its machine. Returns the mark,
   * such as ①, for use in other labels. Marks are numbered in the order of the first call for each group, unless
   * `number` is given.
   */
  member(from: When, to: When | undefined, where: Where, group: string, number?: number): string
  /** Adds chips and marks for all processes, process groups or open transactions, as the detailed model has them. */
  include(...layers: readonly ChipLayer[]): void

  /** Return null to hide a packet, undefined to leave it to earlier rules and the default. */
  nameMessages(rule: (packet: Packet) => string | MessageStyle | null | undefined): void
  /** An arrow from the system's own records. */
  message(
    sent: When,
    from: Where,
    arrivals: readonly Arrival<Where>[],
    style: string | MessageStyle,
  ): void
  /**
   * An arrow that stands for several messages. If there are any, the diagram draws them in place of all messages, until
   * a topic or messages are chosen. Selecting one chooses the last topic of its record.
   */
  summary(sent: When, from: Where, arrivals: readonly Arrival<Where>[], style: SummaryStyle): void
  /** The receiver takes the exchange's message, which may have arrived earlier. A Receive counts by default. */
  taken(at: When, exchange: EntityId, by: Where): void
  /** `train` is a longer name, which labels its repeats and which a step may use for it. A step may also call it `alias`. */
  mark(at: When, where: Where, label: Label, tone?: Tone, train?: string, alias?: string): void
  /** A bar on a lane. Without an end (undefined or NONE) it lasts until a crash or the end of the run. */
  span(from: When, to: When | undefined, where: Where, label: Label, options?: SpanOptions): void
  /** Words the marks and bars with these labels or trains for the list of events. */
  phrases(byLabel: Readonly<Record<string, Phrases>>): void
  /** Begins a part of a session, such as a command. With sections, rows are compact and stay in place within each. */
  section(from: When, figure?: string): void
  /** Names what the items that begin at a record belong to, so that a step or the user can show that alone. */
  topic(at: When, ...topics: readonly string[]): void
  /** Declares the system's own things that the user can look inside. */
  levels(levels: SystemLevels): void
  /** Declares a session's values. The function is called only when they are needed. */
  values(declare: () => SessionValues): void
  /** A heading over all lanes until the next phase; '' ends it. */
  phase(from: When, label: string): void
  /** A stop for stepping and playback where only a figure changes. */
  event(at: When, sentence: string): void

  /** Declares transactions or groups for the Timeline. The function is called only when they are needed. */
  bars(declare: () => readonly DeclaredBar[]): void
  /** Declares operations and the reasons of decisions. The function is called only when they are needed. */
  work(describe: WorkDescription): void

  /** The stage of all the system's runs, unless a scenario's `view` has its own and this one does not override it. */
  stage(plan: StagePlan, options?: { readonly overrides?: boolean }): void
  figure(name: string, source: FigureSource): void
  /** The figure for steps that name none. Built in: `sequence`, `gantt`, `space-time`. */
  defaultFigure(name: string): void
  /** Turns off layers that are drawn by default. */
  omit(...layers: readonly DefaultLayer[]): void
}
