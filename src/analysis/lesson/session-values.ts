/** The values of a shell session. Sandboxes and scenarios draw them, whereas lessons and stored steps keep their labels. */
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Tone } from './figure.ts'
import { labelOf, type MessageFields } from './message-fields.ts'
import type { Item, LessonModel } from './model.ts'
import type { Timed } from './sorted.ts'

/** What a machine has from a record on: a file's contents, a text that it has taken, or a command's result. */
export interface HeldValue extends Timed {
  readonly host: string
  /** From the longest form to the shortest. */
  readonly forms: readonly string[]
  readonly tone: Tone
  /** For a file's contents: its path, and the record at which the machine replaces or loses them, or NONE. */
  readonly file?: { readonly path: string; readonly until: RecordIndex }
}

export interface SessionValues {
  /** By the record at which a message is sent: the fields that say what it carries. */
  readonly carried: ReadonlyMap<RecordIndex, Partial<MessageFields>>
  /** The same for the reply to each read, by the record of its request. */
  readonly answers: ReadonlyMap<RecordIndex, Partial<MessageFields>>
  /** The paths of the files that each message carries. */
  readonly paths: ReadonlyMap<RecordIndex, readonly string[]>
  /** The messages that only prepare or confirm others, each with the name of its kind, such as `lookups`. */
  readonly routine: ReadonlyMap<RecordIndex, string>
  /** In order. */
  readonly held: readonly HeldValue[]
}

/** The message with other fields. Its former label still finds it. */
export function withFields(item: Item, fields: Partial<MessageFields>): Item {
  const changed = { name: '', ...item, ...fields }
  return { ...changed, label: labelOf(changed), alias: item.alias ?? item.label }
}

export function withValue({ values }: LessonModel, item: Item): Item {
  if (!values || item.type !== 'message') return item
  const { carried, answers } = values()
  // One arrow stands for a whole quorum read, and names the version that was read.
  const answer = item.isSummary && item.version ? answers.get(item.at) : undefined
  const isAnswered = answer && answer.subject === item.subject
  const fields = carried.get(item.at) ?? (isAnswered ? answer : undefined)
  return fields ? withFields(item, { ...fields, version: undefined }) : item
}
