/** The names that learning platforms give to students' files and folders. */
import { groupBy, quoteEntry } from './entry.ts'

export interface Owner {
  /** Equal for the files of one attempt. */
  readonly key: string
  readonly name: string
  readonly id: string
  readonly time?: string
  /** The text that ends with the id, if it is uncertain where the id begins. */
  readonly filedAs?: string
  /** Why these files may not be exactly one student's. */
  readonly doubt?: string
  /** Its numbers are such as people put into names themselves: a date, or the number of a lab. */
  readonly mayBeAccident?: boolean
}

type Pattern = readonly [RegExp, (...parts: string[]) => Owner | null]

/** More answers under a name that only resembles Canvas's are a class. */
const OWN_ANSWERS_MAX = 3

const person = (name: string, id: string): Owner => ({ key: `${id} ${name}`, name, id })

/** Nobody names a file like this by accident. */
const DISTINCTIVE: readonly Pattern[] = [
  // Moodle: `Ada Quill_71_assignsubmission_file`, whom its worksheet calls “Participant 71”. The default group has no number.
  [
    /^(.*?)(?:_(\d*))?_assign(?:submission|feedback)_/,
    (name, id) => person(name, id && `Participant ${id}`),
  ],
  // Blackboard: `Homework_aquill_attempt_2026-10-05-10-00-00_answer.py`.
  [
    /^(.*_([^_]+))_attempt_(\d{4}(?:-\d\d){5})/,
    (start, id, time) => ({ key: start + time, name: '', id, time, filedAs: start }),
  ],
  // Brightspace: `41-9001 - Ada Quill - Oct 5, 2026 1000 AM`.
  [
    /^(\d+)-\d+ - (.+?) ?- (.+? \d{1,2})(\d\d(?: [\p{L}.\s]{1,10}?)?)(?: - |(?:\.zip)?$)/u,
    (id, name, hour, minute) => ({
      key: id + name + hour + minute,
      name,
      id,
      time: `${hour}:${minute}`,
    }),
  ],
]

/** Not a date, a year, or a number with fewer digits. */
const isId = (number: string, digits: number): boolean =>
  number.length >= digits && !/^0|^(19|20)\d\d([01]\d[0-3]\d)?$/.test(number)

/** Canvas removes what it cannot use from a name, and may leave only separators. */
const canvasPerson = (name: string, id: string): Owner =>
  person(/[\p{L}\d]/u.test(name) ? name : '', id)

/** `rest` follows the id: `link.html`, or the file's own id and name. */
function canvasUpload(name: string, id: string, rest: string): Owner | null {
  const [, file = '', tail = ''] = /^(\d+)_(.*)/.exec(rest) ?? []
  const endsName = /^(link|text)\.html$/.test(tail) || isId(/^(\d+)_./.exec(tail)?.[1] ?? '', 3)
  // In `team_1_4101_9001_a.txt`, the first number is a group's if it is short.
  if (endsName && id.length <= 3 && file.length > id.length && isId(file, 3)) {
    const [short, long] = [canvasPerson(name, id), canvasPerson(`${name}_${id}`, file)]
    if (id.length === 1) return long
    const [owner, other] = id.length === 2 ? [long, short] : [short, long]
    return {
      ...owner,
      doubt: `The file’s name may also mean ${quoteEntry(other.name)} with the id ${other.id}.`,
    }
  }
  const mayBeAccident = file !== '' && !(isId(id, 2) && isId(file, 3))
  return mayBeAccident && !/^\p{L}/u.test(name)
    ? null
    : { ...canvasPerson(name, id), mayBeAccident }
}

/** A date in a name fits these too. */
const CANVAS: readonly Pattern[] = [
  [
    /^(?:LATE_)?(anon_[^_]+)_(?:(?:link|text)\.html$|(?:question_\d+_)?\d+_.)/,
    (id) => person('', id),
  ],
  // An upload to a quiz: `quill_ada41_question_7_9001_answer.py`.
  [/^((?:(?!_\d+_)[^ .])*?)_?(?:LATE_|late_)?(\d+)_question_\d+_\d+_./u, canvasPerson],
  // `quillada_LATE_41_link.html`, or `team_red_41_9001_answer.py` for an upload.
  [/^([^ .]*?)_(?:LATE_|late_)?(\d+)_((?:link|text)\.html$|\d+_.+)/u, canvasUpload],
]

/** The outermost name decides, because a student chooses those within it. */
function ownerBy(patterns: readonly Pattern[], names: readonly string[]): Owner | null {
  for (const name of names)
    for (const [pattern, owner] of patterns) {
      const found = pattern.exec(name.slice(0, 500))
      const its = found && owner(...found.slice(1).map((part) => part ?? ''))
      if (its) return its
    }
  return null
}

export const distinctiveOwner = (names: readonly string[]): Owner | null =>
  ownerBy(DISTINCTIVE, names)
export const canvasOwner = (names: readonly string[]): Owner | null => ownerBy(CANVAS, names)
export const platformOwner = (names: readonly string[]): Owner | null =>
  distinctiveOwner(names) ?? canvasOwner(names)

/** Whether Canvas has named the entries of one folder: most fit, there are several students, and each id has one name. */
export function isCanvasFolder(names: readonly string[]): boolean {
  const owners = names.flatMap((name) => canvasOwner([name]) ?? [])
  const distinct = (keyOf: (owner: Owner) => string): number => groupBy(owners, keyOf).length
  return (
    2 * owners.length >= names.length &&
    distinct(({ name, id }) => name || id) > 1 &&
    distinct(({ id }) => id) === distinct(({ key }) => key)
  )
}

/** Whether files are one student's, although no other name in the export confirms that this name is Canvas's. */
export const isCredible = (owner: Owner | null, answers: number): boolean =>
  owner !== null && !owner.mayBeAccident && answers <= OWN_ANSWERS_MAX
