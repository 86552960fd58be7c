/** What a message says, as data. Its label and the label's short forms are derived here, and nothing takes them apart again. */

export interface MessageFields {
  /** What kind of message it is, such as `READ`. A reply that only carries a value may have ''. */
  readonly name: string
  /** What it is about, such as a file. */
  readonly subject?: string | undefined
  /** Its value could be taken for another subject's, so a chart never shows it alone. */
  readonly keepsSubject?: boolean | undefined
  /** What it carries, such as `90` or `add 100`. Every short form keeps it. */
  readonly value?: string | undefined
  /** The version of its subject. */
  readonly version?: number | undefined
  /** Every short form keeps it, so give it only where a message could be taken for another transaction's. */
  readonly transaction?: string | undefined
  /** What ends the label, with its own space or punctuation, such as ` (#2)` or `: absent`. */
  readonly note?: string | undefined
  /** In a label of a user's code: the values of its named arguments, such as `1, X` for `ACCEPT(ballot=1, value=X)`. */
  readonly argumentValues?: string | undefined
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

/**
 * What events share that differ only in their values: `ACCEPT(11, X)` and `ACCEPT(12, Y)`, but not `READ a` and `READ b`.
 * A name may itself hold a value, as `x = 1` and the label of a mark do.
 */
export const seriesOf = (event: Labelled): string =>
  labelOf({
    name: nameOf(event)
      .replace(/(?<![A-Z\d])[\d.]*\d/g, '')
      .trim(),
    subject: event.subject,
  })

/** `ACCEPT` for `ACCEPT(11, X)`, and `ADD 5` for `ADD 5 (#1)`. */
export const withoutNote = (message: Labelled): string =>
  message.note ? labelOf({ ...message, name: nameOf(message), note: '' }) : message.label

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
    withoutNote(message),
    briefLabel(message),
    isPacketType(name) && value ? briefLabel({ ...message, name: '' }) : '',
  ]
  return [...new Set([label, ...shorter.filter((form) => form && form.length < label.length)])]
}

/** The forms that a chart may show. `WRITE savings = 90` that keeps its subject becomes `WRITE savings`, and never `WRITE 90`. */
function shownForms(message: Labelled): string[] {
  const { label, name, subject, keepsSubject } = message
  if (!keepsSubject || !subject) return labelForms(message)
  return [...new Set([label, withoutNote(message), name ? labelOf({ name, subject }) : label])]
}

/** Those forms, without the ones that one of the `others` in its picture has too, although it differs in one of these `fields`. */
export function distinctForms(
  message: Labelled,
  others: readonly Labelled[],
  fields: readonly ('subject' | 'note')[],
): string[] {
  const forms = shownForms(message)
  if (forms.length === 1) return forms
  const isRival = (other: Labelled): boolean =>
    other.name === message.name && fields.some((key) => (other[key] || '') !== (message[key] || ''))
  const taken = new Set(others.filter(isRival).flatMap(shownForms))
  return forms.filter((form, i) => i === 0 || !taken.has(form))
}

/** A mark or a bar of a user's code may lose its arguments or its detail: `view 1: S1, S2` becomes `view 1`. */
export const shorterWritten = (label: string): string[] =>
  [...new Set([label, label.replace(/\(.*\)/s, ''), label.split(/: | · /)[0] ?? label])].slice(1)

/** The name of an argument. A collection is matched too, so that the texts in it stay whole, as in `[x=1, y=2]`. */
const ARGUMENT_NAME = /\[[^\]]*\]|\{[^}]*\}|(^|, |\()\w+=/g

/**
 * A user's code writes its own labels, so only their custom can tell the fields.
 * `DATA #2 A1` and `DATA(3)` both have the name `DATA`. What is in parentheses is a note.
 */
export function parseLabel(label: string): MessageFields & Labelled {
  const [, name = label] =
    /^([A-Z][A-Z?_ -]*[A-Z?])[ (]/.exec(label) ??
    /^([^(]+)\(.*[)…]$/s.exec(label) ??
    /^(\S+) \d+$/.exec(label) ??
    []
  const rest = label.slice(name.length)
  const [, named] = /^\((\w+=.*?)\)?$/.exec(rest) ?? []
  return {
    name,
    label,
    ...(rest.startsWith(' ') ? { value: rest.trim() } : { note: rest }),
    argumentValues: named?.replace(ARGUMENT_NAME, (all, before?: string) => before ?? all),
  }
}
