/** Reads what a teacher has collected: tables with a row for each student, or files for each student. */
import { Refusal } from '../../scenario/document/refusal.ts'
import { decodeLink, encodeLink } from '../../sharing/links/link.ts'
import { intactLink } from '../../sharing/links/link-text.ts'
import { challengeForStudents } from '../../sharing/links/students-challenge.ts'
import { type ColumnChoice, type Columns, columnsSentence, type Task } from './intake/columns.ts'
import {
  baseName,
  type Content,
  contentsOf,
  emptyFolders,
  type Reading,
} from './intake/contents.ts'
import { Decoder, type Encoding } from './intake/encodings.ts'
import { type Entry, groupBy, hasAnswer, quoteEntry } from './intake/entry.ts'
import type { Layout } from './intake/layout.ts'
import {
  Budget,
  FILE_BYTES_MAX,
  OverLimit,
  STUDENTS_MAX,
  TOO_LARGE,
  TOO_MANY_ROWS,
} from './intake/limits.ts'
import { withoutFilters } from './intake/mail-filters.ts'
import { linesWithLinks, readRows } from './intake/rows.ts'
import { sortFiles } from './intake/sorting.ts'
import { type Submission, studentsOf } from './intake/students.ts'
import { entryOf } from './intake/submitted-files.ts'
import { filledCells, readTable } from './intake/table.ts'
import type { ListFile } from './intake/zip.ts'

const NAMED_MAX = 20
const LABEL_MAX = 150
const NO_ANSWER = 'The list has no link to a run. Such a link contains “#s=”.'

export interface ClassList {
  readonly submissions: readonly Submission[]
  /** The columns of the first table, if there is one. */
  readonly columns: Columns | null
  /** Says where the names, ids and links were taken from. */
  readonly source: string
  /** Sentences on what was left out or is uncertain. */
  readonly notes: readonly string[]
  /** There are several files, so the layout can be chosen. */
  readonly hasLayout: boolean
  /** Some text is not Unicode, so the encoding can be chosen. */
  readonly hasEncoding: boolean
}

export interface ReadOptions {
  /** The teacher's link. */
  readonly task?: string
  readonly columns?: ColumnChoice
  readonly layout?: Layout | undefined
  /** Of text that is not Unicode. */
  readonly encoding?: Encoding | undefined
}

function taskOf(link = ''): Task {
  const handedOut = intactLink(withoutFilters(link))
  const subjectOf = (text: string): string | null => {
    const decoded = decodeLink(text)
    return decoded.ok ? `${decoded.state.inputs.scenario} ${decoded.state.challenge}` : null
  }
  const subject = handedOut && subjectOf(handedOut)
  // The teacher may have given their own copy, whose students' copy is what the class received.
  const own = decodeLink(handedOut ?? '')
  const forStudents = own.ok && encodeLink(challengeForStudents(own.state))
  return {
    isHandedOut: (each) => each === handedOut || each === forStudents,
    fits: (each) => !subject || subjectOf(each) === subject,
  }
}

function listed(intro: string, texts: readonly string[], most = texts.length): string[] {
  const all = [...new Set(texts)]
  const rest = all.length > most ? ` and ${all.length - most} more` : ''
  const named = all.slice(0, most).map((text) => quoteEntry(text, LABEL_MAX))
  return all.length > 0 ? [`${intro}: ${named.join(', ')}${rest}.`] : []
}

interface Opened extends Reading {
  readonly contents: readonly Content[]
  readonly litter: readonly string[]
  readonly empty: readonly string[]
}

async function open(input: string | readonly ListFile[], encoding?: Encoding): Promise<Opened> {
  if (typeof input === 'string' && input.length > FILE_BYTES_MAX) throw new OverLimit(TOO_LARGE)
  const files =
    typeof input === 'string' ? [{ path: '', read: () => new TextEncoder().encode(input) }] : input
  const [first = '', ...others] = new Set(files.map(({ path }) => path.split('/')[0]))
  const root = others.length > 0 ? '' : first
  const reading = { budget: new Budget(), decoder: new Decoder(encoding), root }
  reading.budget.spend('files', files.length)
  const all = await contentsOf(files, reading)
  const contents = all.filter(({ kind }) => kind !== 'litter')
  if (contents.length > 0 && contents.every(({ kind }) => kind === 'unreadable'))
    throw new Refusal('', (contents[0] as Content).text)
  return {
    ...reading,
    contents,
    litter: all.flatMap(({ kind, text }) => (kind === 'litter' && text) || []),
    empty: emptyFolders(all, root),
  }
}

/** `input` is pasted text or files. */
export async function readClassList(
  input: string | readonly ListFile[],
  options: ReadOptions = {},
): Promise<ClassList> {
  const task = taskOf(options.task)
  const opened = await open(input, options.encoding)
  const { contents, litter, decoder, root } = opened
  const {
    lists,
    entries: submitted,
    leftOut,
    guesses,
  } = sortFiles(contents, opened, task, options.layout)
  const omissions = groupBy(leftOut, ({ reason }) => reason).flatMap((group) =>
    listed(`${group[0]?.reason} were not marked`, group.map(({ label }) => label).filter(Boolean)),
  )
  const read = lists.map(({ table, path }) => ({
    ...readRows(table, options.columns ?? {}, task),
    path,
  }))
  const entries = [
    ...read.flatMap(({ entries, path }) =>
      entries.map((entry) => ({ ...entry, path: root && path })),
    ),
    ...submitted,
  ]
  if (entries.length > STUDENTS_MAX) throw new OverLimit(TOO_MANY_ROWS)
  if (lists.length === 0 && !entries.some(hasAnswer))
    throw new Refusal('', [NO_ANSWER, ...omissions].join(' '))
  const sources = read.map(
    ({ columns }, i) => (read.length > 1 ? `${lists[i]?.label}: ` : '') + columnsSentence(columns),
  )
  if (submitted.length > 0)
    sources.push('Each submission is named after its folder, file name, title or “Name:” line.')
  const submissions = studentsOf(entries)
  const others = read.flatMap((each) => each.others.map((row) => filledCells(row).join(', ')))
  const withoutId = submissions.filter(({ id }) => !id).map(({ name }) => name)
  return {
    submissions,
    columns: read[0]?.columns ?? null,
    source: sources.join(' '),
    hasLayout: contents.length > 1,
    hasEncoding: decoder.used.size > 0,
    notes: [
      ...guesses.map(
        (guess) => `The layout is ambiguous: ${guess}. If that is wrong, choose another layout.`,
      ),
      ...decoder.notes(),
      ...new Set(read.flatMap(({ doubts }) => doubts)),
      ...listed('Rows that were not counted as students', others),
      ...omissions,
      ...listed('Empty folders were not marked', opened.empty),
      ...listed('Hidden and system files were not marked', litter, NAMED_MAX),
      ...listed(
        'Students without an id',
        withoutId.length < submissions.length ? withoutId : [],
        NAMED_MAX,
      ),
    ],
  }
}

/** The answers in one student's files: each line of a text that has a link, and each other file. No column is left out. */
export async function readOwnAnswers(
  input: readonly ListFile[],
  encoding?: Encoding,
): Promise<Submission[]> {
  const { contents, budget } = await open(input, encoding)
  const entries = contents.flatMap((content): Entry[] => {
    if (content.kind !== 'text')
      return [entryOf([content], { name: baseName(content.path), id: '' })]
    return linesWithLinks(readTable(content.text, budget))
  })
  if (entries.length > STUDENTS_MAX) throw new OverLimit(TOO_MANY_ROWS)
  if (!entries.some(hasAnswer)) throw new Refusal('', NO_ANSWER)
  return entries.filter(hasAnswer).map(({ name, links, files = [] }, i) => ({
    name: name || `Entry ${i + 1}`,
    id: '',
    links,
    files,
  }))
}
