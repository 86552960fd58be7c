/** Finds the messages and machines that the entries of a text's `hide` lines name. */
import type { Item, LessonModel, LessonNode } from '../../../analysis/lesson/model.ts'
import { wordsOf } from './phrase-words.ts'

export interface Hiding {
  readonly machines: readonly LessonNode[]
  /** The entries that name one of these machines. Such an entry hides no message. */
  entriesOf(machines: readonly LessonNode[]): string[]
  /** The first entry that names this message. */
  entryOf(item: Item): string | undefined
}

export function hidingIn({ cards }: LessonModel, hidden: readonly string[]): Hiding {
  const named = cards.map((card) => ({ card, names: [card.id, card.name].map(wordsOf) }))
  const entries = hidden.map((entry) => {
    const words = wordsOf(entry)
    const its = named.flatMap(({ card, names }) => (names.includes(words) ? card : []))
    return { entry, words, its }
  })
  const ofMessages = entries.filter(({ its }) => its.length === 0)
  // A figure asks about each of its messages many times.
  const byLabel = new Map<string, string | undefined>()
  return {
    machines: entries.flatMap(({ its }) => its),
    entriesOf: (machines) =>
      entries.flatMap(({ entry, its }) =>
        its.some((card) => machines.includes(card)) ? entry : [],
      ),
    entryOf({ type, label }) {
      if (type !== 'message') return undefined
      if (!byLabel.has(label)) {
        const own = wordsOf(label)
        byLabel.set(label, ofMessages.find(({ words }) => own.includes(words))?.entry)
      }
      return byLabel.get(label)
    },
  }
}
