/** Ranked search over the library and the glossary. */
import MiniSearch, { type SearchOptions } from 'minisearch'
import { stemmer } from 'stemmer'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'
import type { SearchRecord } from '../../../scenario/registry/catalogue.ts'
import { createNotesSearch, type Quotes } from './search-notes.ts'
import { phraseOf, tokenize } from './search-words.ts'

export interface Found {
  /** Scenario ids, the best first. */
  readonly ids: readonly string[]
  /** No lesson matches the query as typed; these match similar words, or only some of them. */
  readonly approximate: boolean
  readonly definitions: readonly GlossaryEntry[]
  /** For each lesson that matches only in its notes, what it says there. */
  readonly quotes?: Quotes
}

/** Words that say little about the topic, as in "two-phase commit algorithm" or "week 5: replication". */
const GENERIC =
  /\b(algorithm|protocol|problem|semantic|model|system|distributed)s?\b|\b(week|lecture|chapter) \d+|\bworks?\W*$/gi
const TOPIC = ['title', 'terms', 'glossary', 'id']
const BOOST = { title: 8, terms: 6, glossary: 3 }
const APPROXIMATE_MAX = 4

/** Equal for "Time-outs" and "timeout". */
const keyOf = (name: string): string => stemmer(tokenize(name).join(''))
/** `dsm` for "distributed shared memory"; two initials would match too much. */
function initialsOf(name: string): string[] {
  const words = tokenize(name)
  return words.length >= 3 ? [words.map((word) => word[0]).join('')] : []
}
const namesOf = ({ term, aliases = [] }: GlossaryEntry): string[] => [term, ...aliases]

export function createSearch(
  records: readonly SearchRecord[],
  glossary: readonly GlossaryEntry[],
): (query: string) => Found {
  const lessons = records.map((record) => ({
    ...record,
    glossary: glossary.filter((entry) => entry.lessons.includes(record.id)).flatMap(namesOf),
    keys: [record.title, ...record.terms].map(keyOf),
    initials: record.terms.flatMap(initialsOf),
  }))
  const phrases = new Map(records.map(({ id, text }) => [id, phraseOf(text)]))
  const index = new MiniSearch({
    fields: [...TOPIC, 'text'],
    tokenize,
    // Whole words too: a half-typed word may be longer than its stem.
    processTerm: (word) => [word, stemmer(word)],
    searchOptions: { boost: BOOST, combineWith: 'AND', processTerm: (word) => stemmer(word) },
  })
  index.addAll(lessons)
  const find = (query: string, options?: SearchOptions): string[] =>
    index.search(query, options).map(({ id }) => id)
  const findInNotes = createNotesSearch(records)
  const terms = new Set(lessons.flatMap((each) => [...each.keys, ...each.glossary.map(keyOf)]))
  const unstemmed: SearchOptions = { fields: TOPIC, processTerm: (word) => word }

  function exact(query: string): Found {
    const key = keyOf(query)
    const phrase = phraseOf(query)
    const definitions = glossary.filter((entry) => namesOf(entry).map(keyOf).includes(key))
    const named = lessons
      .filter(({ keys }) => keys.includes(key))
      .sort((a, b) => a.keys.indexOf(key) - b.keys.indexOf(key))
    const ids = [
      ...named.map(({ id }) => id),
      ...definitions.flatMap((entry) => entry.lessons),
      ...find(query, { fields: TOPIC }),
    ]
    if (ids.length === 0) {
      const word = tokenize(query).join('')
      ids.push(
        ...find(query, { ...unstemmed, prefix: true }),
        ...lessons.filter(({ initials }) => initials.includes(word)).map(({ id }) => id),
      )
    }
    // A story counts only if it has the words in a row.
    ids.push(...find(query).filter((id) => phrases.get(id)?.includes(phrase)))
    return { ids: [...new Set(ids)], approximate: false, definitions }
  }

  return (query) => {
    const topic = query.replace(GENERIC, '')
    const found = [query, topic].map(exact).find(({ ids }) => ids.length > 0)
    const isTerm = [query, topic].some((each) => terms.has(keyOf(each)))
    const noted = findInNotes(query, isTerm)
    const quotes = new Map(noted.size > 0 ? noted : findInNotes(topic, isTerm))
    for (const id of found?.ids ?? []) quotes.delete(id)
    const all = [...(found?.ids ?? []), ...quotes.keys()]
    if (all.length > 0) return { approximate: false, definitions: [], ...found, ids: all, quotes }
    const fuzzy = (word: string): number => (word.length > 4 ? 0.25 : 0)
    const relaxed: SearchOptions[] = [
      { ...unstemmed, fuzzy, maxFuzzy: 2 },
      {},
      { processTerm: (word) => word, prefix: true },
      { fields: TOPIC, combineWith: 'OR' },
    ]
    const ids = relaxed.map((options) => find(topic, options)).find((each) => each.length > 0) ?? []
    return { ids: ids.slice(0, APPROXIMATE_MAX), approximate: true, definitions: [] }
  }
}
