/** Reads the answer and the author's name in a student's files. */
import { looksLikePython } from '../../../scenario/document/loading/input-file.ts'
import { baseName, type Content } from './contents.ts'
import {
  type AnswerFile,
  type Attempt,
  byPath,
  type Entry,
  hasAnswer,
  quoteEntry,
} from './entry.ts'
import { hasLink, linksIn } from './links.ts'
import type { Owner } from './platforms.ts'

const NAME_LINE =
  /^[ \t]*(?:Student |Full )?Name: *([^\s,;|].{0,200}?)(?: \(([^()\s]+)\))?[ \t]*$/im
const FEEDBACK_LINE = /^(?:Instructor |Teacher )?Feedback(?: to Learner| comments)?:/im

/** The parts of a text that each begin with a line “Name: …”, as Blackboard's receipts do; none if it has another form. */
export function receiptsIn(text: string): string[] {
  const first = NAME_LINE.exec(text.slice(0, 1000))
  if (!first || hasLink(first[0]) || /[,;\t]/.test(text.slice(0, first.index))) return []
  return text.slice(first.index).split(/^(?=[ \t]*(?:Student |Full )?Name: )/im, 20_000)
}

/** What the file itself says about its author. */
function statedIn({ path, kind, text, title = '' }: Content, isNamed: boolean): Partial<Owner> {
  // Canvas gives its pages the title “Homework 5: Ada Quill”.
  const titled = /.*[:：] *(.+)/.exec(title.slice(0, 500))?.[1]
  if (titled && (/_(link|text)\.html$/.test(path) || !isNamed)) return { name: titled }
  if (kind === 'unreadable') return {}
  const start = text.slice(0, 2000).replace(/^# */gm, '')
  const [line = '', name, id] = NAME_LINE.exec(start) ?? []
  const time = /^Date Submitted: *(.+)/m.exec(start)?.[1]
  return name && !hasLink(line) ? { name, ...(id && { id }), ...(time && { time }) } : {}
}

export function answerIn(content: Content): Attempt {
  const { path, kind, text, title = '', tables = [] } = content
  if (kind === 'unreadable') return { links: [] }
  const all = kind === 'tables' ? tables.flatMap(({ rows }) => rows.flat()).join('\t') : text
  const links = linksIn(all.split(FEEDBACK_LINE, 1)[0] ?? '')
  const name = baseName(path) || 'the pasted text'
  const files: AnswerFile[] = kind === 'code' || kind === 'scenario' ? [{ name, kind, text }] : []
  // A student may paste code into the platform's text field. Canvas repeats the title above it.
  if (kind === 'page' && looksLikePython(text))
    files.push({ name, kind: 'code', text: text.replace(title, '').trimStart() })
  return { links, files }
}

export function entryOf(files: readonly Content[], owner: Omit<Owner, 'key'>): Entry {
  const contents = files.toSorted(byPath)
  const answers = contents.map(answerIn)
  const stated =
    contents.map((each) => statedIn(each, owner.id !== '')).find(({ name }) => name) ?? {}
  const unread = contents.filter(({ kind }) => kind === 'unreadable')
  // A platform's own record outranks what a student writes into a file.
  const isReceipt = owner.name === '' && contents.some(({ text }) => /^Date Submitted:/m.test(text))
  const isTitled = contents.some(({ path }) => /_(link|text)\.html$/.test(path))
  const isStatedFirst = !owner.id || isReceipt || isTitled
  return {
    name: (isStatedFirst && stated.name) || owner.name || stated.name || '',
    id: (isReceipt && stated.id) || owner.id || stated.id || '',
    filedAs: owner.filedAs ?? (owner.id ? '' : owner.name),
    time: owner.time ?? stated.time ?? '',
    links: [...new Set(answers.flatMap(({ links }) => links))],
    files: answers.flatMap(({ files = [] }) => files),
    doubts: [
      ...unread.map(
        ({ path, text }) =>
          `The file ${quoteEntry(baseName(path))} cannot be read.${text.includes('password') ? ` ${text}` : ''}`,
      ),
      ...(owner.doubt ? [owner.doubt] : []),
    ],
  }
}

/** Brightspace keeps each student's comment in its index, below the name. A comment is no answer, but its link is flagged. */
export function withComments(entries: readonly Entry[], index: string): Entry[] {
  const words = (text: string): string => (text.match(/\p{L}+/gu) ?? []).sort().join()
  const names = new Set(entries.map(({ name }) => words(name)).filter(Boolean))
  const linked = new Set<string | null>()
  let author: string | null = null
  for (const line of index.split('\n')) {
    if (hasLink(line)) linked.add(author)
    else if (names.has(words(line))) author = words(line)
  }
  const doubt = 'A link in “index.html”, which may be this student’s comment, was not marked.'
  return entries.map((entry) =>
    linked.has(words(entry.name)) || (linked.has(null) && !hasAnswer(entry))
      ? { ...entry, doubts: [...entry.doubts, doubt] }
      : entry,
  )
}
