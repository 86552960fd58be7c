/** What a system was asked to do, and why it decided as it did. Both lie beside the records, and are no part of the run. */
import { type EntityId, NONE, type RecordIndex } from './record.ts'

/** It reads “`machine` `act`, because `reason`.” */
export interface Decision {
  /** The record that shows it. In a Python protocol, that is its handler's `handlerRan`. */
  readonly at: RecordIndex
  readonly host: EntityId
  /** The process that stated it, if a program did. */
  readonly process?: EntityId | undefined
  /** A few words in the present tense, such as `steps down`. The diagram may use them as a label. */
  readonly act: string
  /** The protocol's rule with this instant's values, without a full stop. */
  readonly reason: string
  /** Identifies the branch of the code, whatever the values. Decisions under one rule are folded. */
  readonly rule: string
  /** Where a Python handler states it: at this line, and before this record. An observer's decision has no such place. */
  readonly stated?: { readonly line: number; readonly before: RecordIndex } | undefined
  /** Earlier records that it needs besides its trigger, such as all the votes of a quorum. */
  readonly restsOn: readonly RecordIndex[]
  /** The machines from which it has heard nothing in time. “Why?” names the crash or partition that keeps them silent. */
  readonly waitsFor?: readonly EntityId[] | undefined
  /** The start of the operation that it is about, where its causes would lead to another. The Sandbox lists it there. */
  readonly about?: RecordIndex | undefined
  /** It refuses a user's call, which leaves no record of its own. */
  readonly isRefusal?: boolean | undefined
  /** It tells how a piece of work has ended, and so is no reason for what its machine does next. */
  readonly isConclusion?: boolean | undefined
  /** A deadline that the program keeps itself sets it off, so whatever the program did just before is no reason for it. */
  readonly isOnTimer?: boolean | undefined
  /** Made by a layer below the lesson's protocol, such as the kernel. The list sets these in quieter type. */
  readonly isShared?: boolean | undefined
  /** A step that every operation takes, and that a later decision sums up. The Sandbox's events leave it out. */
  readonly isRoutine?: boolean | undefined
  /** It changes the stage, so a Sandbox's clock goes on to it even if it repeats an earlier decision. */
  readonly changesStage?: boolean | undefined
  /** It says where one operation's time went, and so is told only for that operation. A shared one is told only if a parameter moves it. */
  readonly isTiming?: boolean | undefined
  /** For such a rule, the name of the metric that measures that time. */
  readonly metric?: string | undefined
}

export interface Fate {
  readonly state: 'done' | 'failed' | 'waiting'
  /** A few words for the table: the value, the error, or what it waits for. Two runs compare it, so it holds no times. */
  readonly result: string
  /** What the Sandbox shows in place of a result that would be unclear by itself, such as a bare number. */
  readonly words?: string | undefined
  /** Those words without the duration, if they have one. */
  readonly untimedWords?: string | undefined
  /** The fate as a headline without a full stop, such as `W2 reads the old version`. It is true without a second run. */
  readonly sentence?: string | undefined
  /** It is done, but with a result that harms its user, such as a stale read. */
  readonly isWrong?: boolean | undefined
  /** What is wrong, in a few words, if the result does not say so: `stale`, `executed twice`. */
  readonly harm?: string | undefined
  /** A call has ended, but neither its code nor an answer says that it has succeeded. */
  readonly isUnconfirmed?: boolean | undefined
  /** It waits only because the run ends, however long it has taken. */
  readonly isUnderWay?: boolean | undefined
  /** It fails because the system means to refuse it, as a firewall or admission control does. */
  readonly isRefused?: boolean | undefined
  /** It has ended, but other machines still wait for its outcome when the run ends. */
  readonly leavesWaiting?: boolean | undefined
  /** The records of the decisions that settle its fate, or that keep it waiting. */
  readonly restsOn?: readonly RecordIndex[] | undefined
}

export interface Wait {
  readonly at: RecordIndex
  readonly words: string
  /** It tells a wait that several operations share, such as a deadlock. It has no full stop. */
  readonly sentence?: string
  /** The operation is at work meanwhile, as when a migration copies memory, so its run is not at rest. */
  readonly isBusy?: boolean
}

export interface Revision {
  readonly at: RecordIndex
  readonly state: 'done' | 'failed'
  readonly words: string
}

/** The first wait of a call that is queued behind another. Its second wait begins when its turn comes. */
export const QUEUED = 'waits its turn'

/** Two runs pair their operations by machine, label and ordinal. */
export interface Operation extends Fate {
  readonly host: EntityId
  /** It follows the machine's name, as in “A’s `write x=1`”. */
  readonly label: string
  /** The label with the picture's names, such as `commit T#2` for the second `commit T`. The Sandbox shows it. */
  readonly shownLabel?: string | undefined
  /** The mark at its start in a sandbox's Diagram, if the text of its call would be unclear there. */
  readonly mark?: string
  /** What qualifies its result, such as `overlaps a write`. */
  readonly remark?: string | undefined
  /** What operations of its kind are called in a count, as in “3 of 52 `jobs`”. */
  readonly plural: string
  readonly start: RecordIndex
  /** NONE while it waits. */
  readonly end: RecordIndex
  /** What it waits for from each record on, in a few words such as `waits for a majority`. The Sandbox shows them. */
  readonly waits?: readonly Wait[] | undefined
  /** The service's own aim, such as an election. It is paired whichever machine begins it. */
  readonly isShared?: boolean | undefined
  /** For a recovery, the record at which the work that it settles began. The Sandbox lists its reasons under that work. */
  readonly settles?: RecordIndex | undefined
  /** What becomes of a provisional result, such as a subtransaction's when its parent ends. The Sandbox and Explain show it from `at` on. */
  readonly revision?: Revision | undefined
  /** Otherwise a crash of its machine makes a waiting operation fail. */
  readonly durable?: boolean | undefined
  /** A call that has returned at its start, without a result. The fate is that of the timers that it has left running. */
  readonly hasReturned?: boolean | undefined
  /** A recovery or a late execution ends it after its machine has had the answer, so its duration is no delay for that machine. */
  readonly endsAfterAnswer?: boolean | undefined
}

/** The record at which an operation's work begins: its start, or its turn if it is queued. NONE if that never comes. */
export const turnOf = ({ start, waits: [first, second] = [] }: Operation): RecordIndex =>
  first?.words === QUEUED ? (second?.at ?? NONE) : start

export interface Work {
  readonly operations: readonly Operation[]
  readonly decisions: readonly Decision[]
}

export const done = (result: string, sentence: string): Fate => ({
  state: 'done',
  result,
  sentence,
})

export const failed = (result: string, sentence: string): Fate => ({
  state: 'failed',
  result,
  sentence,
})

/** Done, but with a result that harms its user. */
export const wrong = (result: string, sentence: string): Fate => ({
  ...done(result, sentence),
  isWrong: true,
})

export const waiting = (result: string, sentence?: string): Fate => ({
  state: 'waiting',
  result,
  sentence,
})
