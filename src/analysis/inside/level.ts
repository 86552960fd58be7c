/** A level is one thing of a run that the user can look inside: a command, a transaction, a message or a frame. */
import type { EntityId } from '../../simulation/trace/record.ts'
import type { Table, Tone } from '../lesson/figure.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import type { Timed } from '../lesson/sorted.ts'
import type { TimeMap } from '../sandbox/time-map.ts'
import type { TimeRange } from '../timeline/track.ts'

export type LevelKind = 'command' | 'transaction' | 'message' | 'frame'

/** A sentence about this run. It is shown once the cursor has passed its record. */
export interface LevelEvent extends Timed {
  readonly text: string
  /** From then on, the column links to this lesson instead of the level's. */
  readonly lesson?: string | undefined
}

/** What each machine has, from a record on. */
export interface LevelTable extends Timed, Required<Pick<Table, 'columns' | 'rows'>> {}

/** One part of a message's time. */
export interface TimeShare {
  readonly label: string
  readonly ns: number
  readonly tone: Tone
}

/** It lasts from `from` to `to`. If it has not ended when the run does, `to` is the last instant worth watching. */
export interface Level extends TimeRange {
  readonly kind: LevelKind
  /** Links and steps store it, so it is built from an entity's name. See `levelName`. */
  readonly name: string
  /** Its place in the path, which also completes “Look inside …” and “Back to …”, as “PREPARE to F1” does. */
  readonly label: string
  /** The heading of the column. Like the label, it does not give the outcome away. */
  readonly title: string
  /** A sentence or two on what such a level is. */
  readonly about: string
  /** The id of the lesson that teaches it. */
  readonly lesson?: string | undefined
  /** The topic of its messages in the sequence diagram. A level without one has only its own chart. */
  readonly topic?: string
  readonly hasEnded: boolean
  /** The machines that take part. The others recede. */
  readonly hosts: readonly EntityId[]
  /** The name of the level that contains it. */
  readonly outer?: string | undefined
  readonly events: readonly LevelEvent[]
  /** The long waits, in order. The chart's axis folds them, so that they do not squeeze the rest. */
  readonly waits?: readonly TimeRange[] | undefined
  /** They add up to its duration, and are shown at its end. */
  readonly shares?: readonly TimeShare[] | undefined
  /** In order. The column shows the one that holds at the cursor. */
  readonly tables?: readonly LevelTable[] | undefined
  readonly fields?: readonly (readonly [label: string, value: string])[] | undefined
  /** The name of the one level that the column offers after `prefix` records. */
  inner(prefix: number): string | undefined
  /** What the Timeline draws of it. */
  chart(): LessonModel
  /** The messages that travel between the machines meanwhile. */
  traffic(): readonly Item[]
  pace(): TimeMap
}

export interface MovedData {
  /** It names the whole message, where the data matters more than the request or the reply. */
  readonly label?: string
  readonly about: string
}

/** The levels of a system's own, such as the shell's commands and transactions. */
export interface SystemLevels {
  named(model: LessonModel, kind: LevelKind, entity: string): Level | undefined
  /** The name of the level that a topic stands for. */
  ofTopic(topic: string): string | undefined
  /** The name of the innermost of these levels that a packet belongs to. */
  ofPacket(packet: EntityId): string | undefined
  /** What a move copies, given one of its frames. */
  dataOf(frame: EntityId): MovedData | undefined
  /** The name of the level that the column offers after `prefix` records, while none is open. */
  offered(prefix: number): string | undefined
}

export const levelName = (kind: LevelKind, entity: string): string => `${kind}:${entity}`
