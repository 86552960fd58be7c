/** Says what the crash of a node erases, or else what its disk keeps. */

import { joinWithAnd } from '../../base/words.ts'
import type { Decision } from '../trace/work.ts'
import { nounOf } from './dependencies/sentences.ts'
import type { Display, NodeClass } from './model.ts'

const NAMED_MAX = 2
const NOTHING = /^(None|''|\[\]|\{\}|\(\)|set\(\))$/

type Texts = ReadonlyMap<string, string>

/**
 * `values` and `initial` hold the `repr` of each variable, now and after the first boot. A variable that is empty or as
 * it began is no loss. Without the display's own words, those that the node's card shows are named first.
 */
export function erasedBy(
  kind: NodeClass,
  { cards, crashWords }: Display,
  values: Texts,
  initial: Texts,
): Pick<Decision, 'act' | 'reason'> | null {
  const isShown = (name: string): number =>
    Number(!!cards.get(kind)?.some((row) => row.includes(name)))
  const variables = [...values.keys()].sort((a, b) => isShown(b) - isShown(a))
  const own = crashWords.get(kind)
  const words = own ?? variables.map((name) => [name, nounOf(name)] as const)
  const changed = words.flatMap(([name, phrase]) => {
    const text = values.get(name)
    if (text === undefined || text === initial.get(name) || NOTHING.test(text)) return []
    return { name, phrase: phrase.replace('{}', () => text.replaceAll("'", '')) }
  })
  if (changed.length === 0) return null
  const lost = changed.filter(({ name }) => !kind.durable.includes(name))
  const phrases = new Set((lost.length > 0 ? lost : changed).map(({ phrase }) => phrase))
  const named = [...phrases].slice(0, NAMED_MAX)
  if (!own && phrases.size > NAMED_MAX) named.push(`${phrases.size - NAMED_MAX} more`)
  const what = `${own ? '' : `its variable${phrases.size > 1 ? 's' : ''} `}${joinWithAnd(named)}`
  return lost.length > 0
    ? { act: `loses ${what}`, reason: 'a crash erases its memory' }
    : { act: `keeps ${what}`, reason: 'its disk survives a crash' }
}
