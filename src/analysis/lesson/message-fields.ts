/** What a message says, as data. Its label and the label's short forms are derived here, and nothing takes them apart again. */

export interface MessageFields {
  /** What kind of message it is, such as `READ`. A reply that only carries a value may have ''. */
  readonly name: string
  /** What it is about, such as a file. */
  readonly subject?: string | undefined
  /** What it carries, such as `90` or `add 100`. Every short form keeps it. */
  readonly value?: string | undefined
  /** The version of its subject. */
  readonly version?: number | undefined
  /** Every short form keeps it, so give it only where a message could be taken for another transaction's. */
  readonly transaction?: string | undefined
  /** What ends the label, with its own space or punctuation, such as ` (#2)` or `: absent`. */
  readonly note?: string | undefined
}

/** A message, a mark or a bar. Only a message has fields. */
type Labelled = Partial<MessageFields> & { readonly label: string }

/** `READ savings`, `WRITE savings = 90`, `savings v2`, `COMMIT T1`, `ADD 100 (#1)`. */
export function labelOf(fields: MessageFields): string {
  const { name, subject, value, version, transaction, note = '' } = fields
  const about = [subject, value].filter(Boolean).join(' = ')
  const words = [name, about, version === undefined ? '' : `v${version}`, transaction]
  return words.filter(Boolean).join(' ') + note
}

/** What the messages of one kind share. A mark or a bar has only its label. */
export const nameOf = ({ name, label }: Labelled): string => name ?? label

/** The label without its subject: `READ` for `READ savings v2`, but `WRITE 90` for `WRITE savings = 90`. */
export function briefLabel(message: Labelled): string {
  const { label, name = label, subject, value, transaction } = message
  const version = name && subject ? undefined : message.version
  return labelOf({ name, value, version, transaction }) || label
}

/** Whether a name says only that there is a message, and in which direction. */
export const isPacketType = (name: string | undefined): boolean =>
  name === 'SEND' || name === 'REPLY'

/** The label, and then ever shorter forms of it. `SEND add 100` becomes `add 100`, and never `SEND`. */
export function labelForms(message: Labelled): string[] {
  const { label, name = label, value } = message
  const shorter = [
    labelOf({ ...message, name, note: '' }),
    briefLabel(message),
    isPacketType(name) && value ? briefLabel({ ...message, name: '' }) : '',
  ]
  return [...new Set([label, ...shorter.filter((form) => form && form.length < label.length)])]
}

/** The same forms, but a message keeps its subject if only that tells it from one of the `others` in its picture. */
export function distinctForms(message: Labelled, others: readonly Labelled[]): string[] {
  const { name, subject } = message
  const brief = briefLabel(message)
  const isRival = (other: Labelled): boolean =>
    other.name === name && other.subject !== subject && briefLabel(other) === brief
  if (!subject || !others.some(isRival)) return labelForms(message)
  return [...new Set([message.label, ...labelForms(message).filter((form) => form !== brief)])]
}

/**
 * A user's code writes its own labels, so only their custom can tell the fields.
 * `DATA #2 A1` and `DATA(3)` both have the name `DATA`. What is in parentheses is a note.
 */
export function parseLabel(label: string): MessageFields & Labelled {
  const [, name = label] =
    /^([A-Z][A-Z?_ -]*[A-Z?])[ (]/.exec(label) ?? /^([^(]+)\(.*\)$/s.exec(label) ?? []
  const rest = label.slice(name.length)
  return { name, label, ...(rest.startsWith(' ') ? { value: rest.trim() } : { note: rest }) }
}
