/** Turns what a lecturer types into the words that are stored for a page. */

import { dequal } from 'dequal'
import { type Figures, fillKnownSentences } from '../../../analysis/story/placeholders.ts'
import { asPlainText } from '../../../scenario/document/annotation/unfinished-steps.ts'
import { sentencesIn } from '../../../scenario/document/story/ties.ts'
import type { PageWords } from '../../../sharing/links/lecture.ts'
import {
  captionOfPassages,
  checksumOfPage,
  libraryWords,
} from '../../../sharing/links/lecture-words.ts'
import type { Row } from './outline.ts'
import type { RowEdit } from './row-edits.ts'

/** Changes each sentence of a text, and keeps the spaces and the lines between them. */
const mapSentences = (text: string, change: (sentence: string) => string): string =>
  text
    .split('\n')
    .map((line) =>
      sentencesIn(line)
        .map((each) => each.replace(/\S(.*\S)?/, change))
        .join(''),
    )
    .join('\n')

/** A text as the lecturer sees it, with the numbers of this run in place of its placeholders. */
export const withNumbers = (template: string, figures: Figures): string =>
  mapSentences(template, (sentence) =>
    sentence.includes('{') ? fillKnownSentences(sentence, figures) : sentence,
  )

/** A sentence that still reads as one of the library's gets its placeholders back. Any other keeps its numbers as typed. */
export function withPlaceholders(
  typed: string,
  templates: readonly string[],
  figures: Figures,
): string {
  const sentences = templates.flatMap((text) => text.split('\n')).flatMap(sentencesIn)
  const known = new Map(sentences.map((each) => [withNumbers(each.trim(), figures), each.trim()]))
  return mapSentences(typed, (sentence) => known.get(sentence) ?? asPlainText(sentence))
}

type Change = (words: PageWords) => PageWords

/** Only what differs from the library is stored, so its corrections reach the rest. */
function reworded(row: Row, change: Change): Row {
  const [{ page }, document] = [row, row.opening?.document]
  if (page === null || !document) return row
  const usual = libraryWords(document, page)
  const own = row.words.find((each) => each.page === page)
  const { title, passages, note, question, checksum } = change({ ...usual, page, ...own })
  const judged = {
    ...(title !== undefined && title !== usual.title && { title }),
    ...(passages && !dequal(passages, usual.passages) && { passages }),
    ...(question && { question }),
  }
  const words = {
    ...judged,
    ...(note !== undefined && note !== usual.note && { note }),
    ...(Object.keys(judged).length > 0 && { checksum: checksum ?? checksumOfPage(document, page) }),
  }
  const others = row.words.filter((each) => each !== own)
  return { ...row, words: Object.keys(words).length > 0 ? [...others, { page, ...words }] : others }
}

export const rewordRow =
  (key: string, change: Change): RowEdit =>
  (rows) =>
    rows.map((row) => (row.key === key ? reworded(row, change) : row))

export const withLibraryCaption: Change = ({ title, passages, checksum, ...rest }) => rest

/** The lecturer has compared both texts. If the caption now has other ties, theirs appears all at once. */
export const keepOwnWords =
  (ties: number): Change =>
  ({ checksum, passages = [], ...rest }) => ({
    ...rest,
    passages:
      passages.length === ties + 1
        ? passages
        : [captionOfPassages(passages), ...Array<string>(ties).fill('')],
  })

/** An own page keeps the words of its run, so only its name and its note can be changed. */
export const describeOwnPage =
  (key: string, change: { readonly title: string } | { readonly note: string }): RowEdit =>
  (rows) =>
    rows.map((row) => {
      if (row.key !== key) return row
      const { note, title, ...part } = { ...row.part, ...change }
      return { ...row, part: { ...part, title: title || 'Untitled', ...(note && { note }) } }
    })
