/** Finds the sentence in which a lesson's notes, answers, rules or readings have the words of a query. */
import { stemmer } from 'stemmer'
import { sentencesOf } from '../../../base/sentences.ts'
import type { Prose } from '../../../scenario/document/story/lesson-prose.ts'
import type { SearchRecord } from '../../../scenario/registry/catalogue.ts'
import { phraseOf, tokenize, wordsOf } from './search-words.ts'

/** By the id of their lesson. The lesson with the most mentions is first. */
export type Quotes = ReadonlyMap<string, Prose>

/** Each word and each stem stands between spaces. */
interface Indexed extends Prose {
  readonly words: string
  readonly stems: string
}
type Matcher = (text: Indexed) => boolean

function matchersOf(query: string): Record<'inRow' | 'inAnyOrder' | 'unfinished', Matcher> {
  const phrase = phraseOf(query)
  const words = wordsOf(query)
  const wanted = tokenize(query).map((word) => ` ${stemmer(word)} `)
  const before = tokenize(words.slice(0, -1).join(' ')).map((word) => ` ${stemmer(word)} `)
  const finished = wanted.filter((stem) => before.includes(stem))
  const begun = ` ${words.at(-1)}`
  return {
    inRow: ({ stems }) => stems.includes(phrase),
    inAnyOrder: ({ stems }) => wanted.every((stem) => stems.includes(stem)),
    unfinished: (text) =>
      text.words.includes(begun) && finished.every((stem) => text.stems.includes(stem)),
  }
}

/** The words of a term, such as “at most once”, mean something else when they are apart. */
export function createNotesSearch(
  records: readonly SearchRecord[],
): (query: string, isTerm: boolean) => Quotes {
  // The notes are long, so each word is stemmed only once.
  const known = new Map<string, string>()
  const stemOf = (word: string): string | undefined =>
    known.get(word) ?? known.set(word, stemmer(word)).get(word)
  const indexed = (prose: Prose): Indexed => ({
    ...prose,
    words: ` ${wordsOf(prose.text).join(' ')} `,
    stems: ` ${tokenize(prose.text).map(stemOf).join(' ')} `,
  })
  const lessons = records.map(({ id, notes }) => ({ id, paragraphs: notes.map(indexed) }))

  /** The fewest adjacent sentences that match, in the first paragraph that needs no more. */
  function quoteOf(paragraphs: readonly Prose[], matches: Matcher): Prose {
    const divided = paragraphs.map(({ text, anchor }) => ({ anchor, sentences: sentencesOf(text) }))
    for (let count = 1; divided.some(({ sentences }) => sentences.length >= count); count++)
      for (const { anchor, sentences } of divided) {
        const text = sentences
          .map((_, i) => sentences.slice(i, i + count).join(' '))
          .find((each) => matches(indexed({ text: each })))
        if (text) return { text, anchor }
      }
    return paragraphs[0] as Prose
  }

  function find(...matchers: Matcher[]): Quotes {
    const quotes = new Map<string, Prose>()
    for (const matches of matchers) {
      const found = lessons
        .map(({ id, paragraphs }) => ({ id, mentions: paragraphs.filter(matches) }))
        .filter(({ id, mentions }) => mentions.length > 0 && !quotes.has(id))
        .sort((a, b) => b.mentions.length - a.mentions.length)
      for (const { id, mentions } of found) quotes.set(id, quoteOf(mentions, matches))
    }
    return quotes
  }

  return (query, isTerm) => {
    if (wordsOf(query).length === 0) return new Map()
    const { inRow, inAnyOrder, unfinished } = matchersOf(query)
    if (isTerm) return find(inRow)
    const whole = find(inRow, inAnyOrder)
    return whole.size > 0 ? whole : find(unfinished)
  }
}
