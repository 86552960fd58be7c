/** Sorts the files of an export into lists of the class, students' submissions, and what is left out. */
import { headerIndex, type Task } from './columns.ts'
import type { Content, Reading } from './contents.ts'
import { type Entry, groupBy, hasAnswer } from './entry.ts'
import { commentDoubts, isComment, isFeedback } from './feedback.ts'
import {
  answersAmong,
  type Layout,
  type Placed,
  plainLayout,
  platformOf,
  sharedLevels,
  soleDownload,
} from './layout.ts'
import type { Budget } from './limits.ts'
import { hasLink } from './links.ts'
import { distinctiveOwner, type Owner, platformOwner } from './platforms.ts'
import { linesWithLinks } from './rows.ts'
import { answerIn, entryOf, receiptsIn, withComments } from './submitted-files.ts'
import { filledCells, readTable, type Table } from './table.ts'

interface ExportFile extends Placed {
  readonly content: Content
  /** Null unless the file looks like a list of the class. */
  readonly tables: readonly Table[] | null
}

export interface Sorted {
  readonly lists: { readonly label: string; readonly path: string; readonly table: Table }[]
  readonly entries: readonly Entry[]
  readonly leftOut: { readonly label: string; readonly reason: string }[]
  /** How the files were read, if they could be read otherwise. */
  readonly guesses: readonly string[]
}

const isLinked = ({ rows }: Table): boolean => rows.some((row) => row.some(hasLink))

function tablesOf(
  content: Content,
  isAlone: boolean,
  task: Task,
  budget: Budget,
): readonly Table[] | null {
  const { path, kind, text, tables = [] } = content
  const hasHeader = ({ rows }: Table): boolean => (rows[headerIndex(rows, task)]?.length ?? 0) > 1
  // A student may hand in a spreadsheet with nothing but the link.
  const unlessBare = (all: readonly Table[]): readonly Table[] | null => {
    const [row, ...others] = all.flatMap(({ rows }) => rows.filter((each) => each.some(hasLink)))
    return isAlone || !row || others.length > 0 || all.flatMap(linesWithLinks)[0]?.name ? all : null
  }
  if (kind === 'tables') return unlessBare(tables)
  if (kind === 'page')
    return tables.some((each) => isLinked(each) && hasHeader(each)) ? tables : null
  if (kind !== 'text' || receiptsIn(text).length > 0) return null
  const isTable = isAlone || /\.[ct]sv$/i.test(path)
  if (!hasLink(text)) return isTable ? [] : null
  const table = readTable(text, budget)
  return isTable || hasHeader(table) ? unlessBare([table]) : null
}

/** Each of several chosen archives or lists is an export, whatever it is called. */
const isExport = ({ names, tables }: ExportFile): boolean =>
  names.length === 1 ? tables !== null : /\.zip$/i.test(names[0] ?? '')

const linksOf = ({ tables }: ExportFile): number =>
  (tables ?? []).flatMap(({ rows }) => rows).filter((row) => row.some(hasLink)).length

/** The chosen name can say whose a sole submission is, but cannot make a list into one. */
function soleOwner({ content, tables }: ExportFile, layout?: Layout): Owner | null {
  if (layout && layout !== 'single' && layout !== 'platform') return null
  const isList = tables?.some((table) => table.rows.length > 1 || linesWithLinks(table)[0]?.name)
  if (isList || receiptsIn(content.text).length > 1) return null
  return platformOwner(content.path.split('/').reverse())
}

/** Null for a file that no platform has named. */
function namedOwners(
  files: readonly ExportFile[],
  root: string,
  layout?: Layout,
): Map<ExportFile, Owner | null> {
  const byPlatform = platformOf(
    files.filter((file) => linksOf(file) < 2),
    layout,
  )
  const isOfClass = (file: ExportFile): boolean => byPlatform(file) !== null || linksOf(file) > 1
  const sole = files.length > 1 && !files.some(isOfClass) && soleDownload(files, root, layout)
  const ownerOf = (file: ExportFile): Owner | null =>
    byPlatform(file) ?? (files.length === 1 ? soleOwner(file, layout) : null)
  if (!sole) return new Map(files.map((file) => [file, ownerOf(file)]))
  const isCertain = layout !== undefined || distinctiveOwner([root]) !== null
  return new Map(
    groupBy(files, (file) => sole(file)?.key).flatMap((own) => {
      const answers = answersAmong(own)
      const doubt = `These ${answers} answers were taken as one student’s, because of their name.`
      const owner = { ...(!isCertain && answers > 1 && { doubt }), ...sole(own[0] as ExportFile) }
      return own.map((file) => [file, owner as Owner] as const)
    }),
  )
}

/** A student whose uploads are all called like feedback keeps a row. */
function withOnlyFeedback(
  named: ReadonlyMap<ExportFile, Owner | null>,
  submitted: readonly ExportFile[],
): Entry[] {
  const keys = new Set(submitted.map((file) => named.get(file)?.key))
  const doubt = 'This student’s files are called “feedback”, so they were not marked.'
  return [...named].flatMap(([{ names }, owner]) => {
    if (!owner || keys.has(owner.key) || names.join().includes('_assignfeedback_')) return []
    keys.add(owner.key)
    return entryOf([], { ...owner, doubt })
  })
}

export function sortFiles(
  contents: readonly Content[],
  { root, budget }: Reading,
  task: Task,
  layout?: Layout,
): Sorted {
  const isAlone = contents.length === 1
  const files = contents.map((content): ExportFile => {
    const names = content.path.split('/').slice(root || !content.path ? 1 : 0)
    const isOwned = layout === 'single' || distinctiveOwner(names)
    const tables = isOwned ? null : tablesOf(content, isAlone, task, budget)
    return { content, names, tables, hasAnswer: hasAnswer(answerIn(content)) }
  })
  const named = namedOwners(files, root, layout)
  const isDownload = [...named.values()].some(Boolean)
  const top = sharedLevels(files)
  const lists: Sorted['lists'] = []
  const leftOut: Sorted['leftOut'] = []
  const submitted: ExportFile[] = []
  let index = ''
  for (const file of files) {
    const { content, names } = file
    const path = names.slice(top).join('/') || root
    const labelOf = ({ sheet = '' }: Table): string => filledCells([path, sheet]).join(', ')
    for (const table of content.tables ?? [])
      if (table.isHidden) leftOut.push({ label: labelOf(table), reason: 'Hidden sheets' })
    if (!isAlone && isFeedback(names, top, !root && isExport(file)))
      leftOut.push({ label: path, reason: 'Feedback files' })
    else if (isDownload && !named.get(file) && names.at(-1) === 'index.html') {
      leftOut.push({ label: path, reason: 'The platform’s own files' })
      index += content.text
    } else if (named.get(file) || !file.tables) submitted.push(file)
    else if (!file.tables.some(isLinked))
      leftOut.push({ label: path, reason: 'Tables without links' })
    else
      for (const table of file.tables) {
        if (isLinked(table)) lists.push({ label: labelOf(table), path, table })
        else if (table.rows.length > 0)
          leftOut.push({ label: labelOf(table), reason: 'Tables without links' })
      }
  }
  const comments = submitted.filter((file) => !isAlone && !named.get(file) && isComment(file, top))
  for (const { names } of comments)
    leftOut.push({ label: names.slice(top).join('/'), reason: 'Comments' })
  const { entries, guesses } = entriesOf(submitted, new Set(comments), named, root, layout)
  entries.push(...withOnlyFeedback(named, submitted))
  return { lists, entries: withComments(entries, index), leftOut, guesses }
}

/** One entry for each attempt. A comment is no answer, but it keeps its student's row. */
function entriesOf(
  submitted: readonly ExportFile[],
  comments: ReadonlySet<ExportFile>,
  named: ReadonlyMap<ExportFile, Owner | null>,
  root: string,
  layout?: Layout,
): { entries: Entry[]; guesses: string[] } {
  const files = submitted.map((file) => (comments.has(file) ? { ...file, hasAnswer: false } : file))
  const unnamed = files.filter((file) => !named.get(file))
  const plain = plainLayout(unnamed, root, layout)
  const guesses = new Set(plain.guesses)
  const owners = new Map(
    files.map((file, i) => [submitted[i], (named.get(file) ?? plain.owners.get(file)) as Owner]),
  )
  const top = sharedLevels(files)
  const entries = groupBy(submitted, (file) => owners.get(file)?.key).flatMap((group) => {
    const [first] = group as [ExportFile]
    const own = group.filter((file) => !comments.has(file))
    if (own.length === 0 && first.names.length <= top + 1) return []
    const isNamed = Boolean(named.get(first))
    const receipts = !isNamed && group.length === 1 && own[0] ? receiptsIn(first.content.text) : []
    if (receipts.length > 1)
      return receipts.map((text) => entryOf([{ ...first.content, text }], { name: '', id: '' }))
    const isByCanvas = !layout && isNamed && !distinctiveOwner([root, ...first.names])
    if (isByCanvas && answersAmong(group) > 1)
      guesses.add(
        'answers that begin with the same name and number were read as one student’s, as in Canvas',
      )
    const entry = entryOf(
      own.map(({ content }) => content),
      (group.map((file) => owners.get(file)).find((each) => each?.doubt) ??
        owners.get(first)) as Owner,
    )
    const doubts = [...entry.doubts, ...(isNamed ? [] : commentDoubts(group, comments, root))]
    return { ...entry, doubts, path: root && first.content.path }
  })
  return { entries, guesses: [...guesses] }
}
