/** Joins the entries of each student, and puts the attempts in order. */
import { type Attempt, byPath, type Entry, groupBy, hasAnswer, quoteEntry } from './entry.ts'
import { timeSorter } from './times.ts'

export interface Submission extends Attempt {
  readonly name: string
  /** The student number or mail address, or empty. */
  readonly id: string
  /** The attempts before this one, the first one first. */
  readonly earlier?: readonly Attempt[]
  /** Neither numbers nor times tell which attempt came first, so they are in the order of the file. */
  readonly isUnordered?: boolean
  /** Sentences on what the teacher should look at. */
  readonly doubts?: readonly string[]
}

/** Null unless each attempt has its own number. */
function byNumber(entries: readonly Entry[]): Entry[] | null {
  const numberOf = ({ number = '' }: Entry): number => Number.parseInt(number, 10)
  const numbers = new Set(entries.map(numberOf))
  if (numbers.has(Number.NaN) || numbers.size < entries.length) return null
  return entries.toSorted((a, b) => numberOf(a) - numberOf(b))
}

const plain = (text: string): string => text.toLowerCase().replace(/\s+/g, ' ')

/** Equal for rows that may be one student's. */
export const personOf = ({ name, id }: Pick<Submission, 'name' | 'id'>): string =>
  id ? `id ${plain(id)}` : `name ${plain(name)}`

/** Blackboard's `a_quill` and `b_quill` seem to have one id, and so do two copies of a template's “Name:” line. */
function dividedByFiling(group: Entry[]): Entry[][] {
  const names = [...new Set(group.flatMap(({ filedAs }) => filedAs || []))].sort()
  if (names.length < 2) return [group]
  if (!group[0]?.name)
    return groupBy(
      group.map((entry) => ({ ...entry, name: entry.filedAs ?? '' })),
      ({ name }) => name,
    )
  const doubt = `These state the same name and id, and were taken as one student’s: ${names.map((name) => quoteEntry(name)).join(', ')}.`
  return [group.map((entry) => ({ ...entry, doubts: [...entry.doubts, doubt] }))]
}

/** Entries are one student's only if both id and name agree: a mistyped number must not cost another student's mark. */
export function studentsOf(entries: readonly Entry[]): Submission[] {
  const byTime = timeSorter(entries)
  const groups = groupBy(entries, ({ id, name }, i) => (id ? plain(`${id}\0${name}`) : i))
  const students = groups.flatMap(dividedByFiling).map((group, i): Submission => {
    const answered = group.filter(hasAnswer).sort(byPath)
    const ordered = answered.length > 1 ? (byNumber(answered) ?? byTime(answered)) : answered
    const attempts = (ordered ?? answered).map(({ links, files }) => ({
      links,
      ...(files?.length && { files }),
    }))
    const { name, id } = group[0] as Entry
    const doubts = [...new Set(group.flatMap((entry) => entry.doubts))]
    return {
      ...{ name: name || id || `Entry ${i + 1}`, id, links: [], ...attempts.pop() },
      ...(attempts.length > 0 && { earlier: attempts, isUnordered: !ordered }),
      ...(doubts.length > 0 && { doubts }),
    }
  })
  const twins = new Set(
    groupBy(students, personOf)
      .filter((group) => group.length > 1)
      .flat(),
  )
  return students.map((student) => {
    if (!twins.has(student)) return student
    const doubt = student.id
      ? 'A row with another name has the same id.'
      : 'Another row has the same name, and no id tells whether it is the same student’s.'
    return { ...student, doubts: [...(student.doubts ?? []), doubt] }
  })
}
