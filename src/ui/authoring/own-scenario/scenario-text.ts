import { TEXT_MAX } from '../../../scenario/document/loading/plain.ts'
import { parseText, withEscapedHashes, withoutComments } from '../../../scenario/text/parse.ts'
import type { ResolvedText } from '../../../scenario/text/resolved-text.ts'
import type { OwnScenario, ResolvedScenario } from '../../../sharing/links/state.ts'
import { asVersionOf } from '../../store/own-scenario.ts'

export type Words = Pick<OwnScenario, 'title' | 'instructions'>

/** A comment or a title changes no run. */
export const hasRun = ({ text = '', resolved }: OwnScenario): boolean =>
  withoutComments(text) === resolved?.text && parseText(text).problems.length === 0

const rowsOf = (words: string): string[] => words.split('\n').flatMap((row) => row.trim() || [])

const linesOf = (keyword: string, words: string): string[] =>
  rowsOf(withEscapedHashes(words)).map((row) => `${keyword} ${row}`)

/** Words that are being typed in a field keep their spaces and line breaks, as long as the text says the same. */
function wordsOf(text: string, typed: Words): Words {
  const { title, instruction } = parseText(text)
  const asTyped = (own: string, read: string): string =>
    rowsOf(own).join(' ') === read ? own : read
  return {
    title: asTyped(typed.title, title?.text ?? ''),
    instructions: asTyped(typed.instructions, instruction.slice(0, TEXT_MAX)),
  }
}

/** Replaces the `title` line, or the captions before the first action. Their comments stay. */
export function withWords(text: string, words: Partial<Words>): string {
  const { lines, title, system, set, compare, steps } = parseText(text)
  // The first row is the place above the text, so a line's number is its index.
  const rows = [[], ...lines.map(({ from, to }) => [text.slice(from, to)])]
  const replace = (old: typeof lines, added: string[], below: number): void => {
    for (const { number, comment } of old) rows[number] = comment ? [comment] : []
    rows[old[0]?.number ?? below]?.push(...added)
  }
  if (words.title !== undefined)
    replace(title ? [title.line] : [], linesOf('title', words.title), 0)
  if (words.instructions !== undefined) {
    const above = lines.slice(0, (steps.find((each) => !each.isSetup)?.line.number ?? Infinity) - 1)
    const headings = [title, system, set, compare].flatMap((each) => each?.line ?? [])
    const captions = above.filter((line) => /^caption\b/i.test(line.text))
    const below = above.findLast((line) => headings.includes(line))?.number ?? 0
    replace(captions, linesOf('caption', words.instructions), below)
  }
  return rows.flat().join('\n')
}

/** New words belong to the last run only if every other line is still that run's. Otherwise it keeps its own. */
function afterNewWords(own: Words, resolved: ResolvedScenario, text: string): ResolvedScenario {
  const { words = { title: own.title, instructions: own.instructions }, ...runs } = resolved
  const bare = withoutComments(text)
  const [now, then] = [bare, resolved.text].map((each) =>
    withWords(each, { title: '', instructions: '' }),
  )
  const isSame = now === then && parseText(text).problems.length === 0
  return isSame ? { ...runs, text: bare } : { ...runs, words }
}

/**
 * The same scenario with another text. Without `resolution`, the text is ahead of the run, as it is while a line is wrong or
 * unfinished. Students then get the last text that had a run.
 */
export function withText(own: OwnScenario, text: string, resolution?: ResolvedText): OwnScenario {
  const words = wordsOf(text, own)
  const hasNewWords = words.title !== own.title || words.instructions !== own.instructions
  const resolved = resolution
    ? {
        text: withoutComments(text),
        main: resolution.main,
        ...(resolution.compared && { compared: resolution.compared }),
      }
    : own.resolved && hasNewWords
      ? afterNewWords(own, own.resolved, text)
      : own.resolved
  return asVersionOf(own, { ...own, ...words, text, ...(resolved && { resolved }) })
}

/** The words stay as they are typed, although their lines lose the spaces at either end. */
export function reworded(own: OwnScenario, words: Partial<Words>): OwnScenario {
  return { ...(own.text === undefined ? own : withText(own, withWords(own.text, words))), ...words }
}
