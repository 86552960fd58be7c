/** Says what a write did, in the words of the node's card and in those of its code. */

import { joinWithAnd } from '../../../base/words.ts'
import { Member } from '../../python/objects.ts'
import { Float, List, PySet, type Value } from '../../python/values.ts'
import type { Write } from '../../trace/dependencies.ts'
import {
  fitValueText,
  withoutNames,
  withoutQuotes,
  withRoundedFloats,
} from '../../trace/value-text.ts'
import { type Change, FieldName } from './changes.ts'
import { isCollection, tableOf, textOf } from './shadow.ts'

const VALUE_MAX = 40
const VALUES_NAMED = 3

function valueWords(value: Value): string {
  const text = withoutQuotes(withRoundedFloats(textOf(value)))
  if (text.length <= VALUE_MAX) return text || 'an empty text'
  return `${text.slice(0, VALUE_MAX).replace(/, [^,]*$/, ', ')}…`
}

const codeWords = (value: Value): string =>
  fitValueText(withRoundedFloats(textOf(value)), VALUE_MAX)

function several(values: readonly Value[], wordsOf = valueWords): string {
  if (values.length > VALUES_NAMED) return `${values.length} entries`
  return joinWithAnd(values.map(wordsOf))
}

const isEmpty = (value: Value): boolean =>
  isCollection(value) && (value instanceof List ? value.items.length : tableOf(value).size) === 0

/** A name of several words, such as “voted for”, would not read as a noun without quotation marks. */
export function nounOf(label: string): string {
  const words = label.replaceAll('_', ' ').trim()
  return words.includes(' ') ? `“${words}”` : words
}

export type Words = Pick<
  Write,
  'sentence' | 'predicate' | 'label' | 'verb' | 'place' | 'value' | 'valueType'
>

const TEXT_MAX = 400

function typeOf(value: Value | undefined): Write['valueType'] {
  if (value === true) return 'true'
  if (typeof value === 'number' || value instanceof Float) return 'number'
  const isWord = typeof value === 'string' && /^[a-z][\w ]*$/.test(value)
  return isWord || value instanceof Member ? 'word' : 'other'
}

function fieldsOf(
  verb: Write['verb'],
  place: string,
  values: readonly Value[],
): Pick<Write, 'verb' | 'place' | 'value' | 'valueType'> {
  const value = values.map(textOf).join(', ').slice(0, TEXT_MAX)
  const isSet = verb === 'sets' || verb === 'loses'
  return { verb, place, value, valueType: isSet ? typeOf(values[0]) : 'other' }
}

const SIGNS = { sets: '=', adds: '+', removes: '−' }
const LABEL_MAX = 20

/** An enum's member needs no class beside the name of its variable. */
const bareWords = (value: Value): string =>
  withoutNames(textOf(value)).replace(value instanceof Member ? /^\w+\./ : /^/, '')

/** A value that does not fit is left out, because half of it would mislead. A word such as `PRECOMMITTED` can stand alone. */
function labelOf(name: string, sign: string, values: readonly Value[]): string {
  const whole = `${name} ${sign} ${values.map(valueWords).join(', ')}`
  const bare = `${name} ${sign} ${values.map(bareWords).join(', ')}`
  const words = sign === '=' && typeOf(values[0]) === 'word' ? values.map(bareWords) : []
  return [whole, bare, ...words].find(({ length }) => length <= LABEL_MAX) ?? `${name} ${sign} …`
}

const pathWords = ({ path }: Change, keyWords: (key: Value) => string): string =>
  path.map((key) => (key instanceof FieldName ? key.name : keyWords(key))).join('')

/** `name` is what the card calls the variable. */
export function changeWords(node: string, variable: string, name: string, change: Change): Words {
  const { verb, values } = change
  const onCard = nounOf(name) + pathWords(change, (key) => ` for ${valueWords(key)}`)
  const inCode = variable + pathWords(change, (key) => `[${codeWords(key)}]`)
  const [value = null] = values
  const isShortSet = verb === 'sets' && value instanceof PySet && value.size <= VALUES_NAMED
  return {
    ...fieldsOf(verb, inCode, values),
    label: labelOf(name + pathWords(change, (key) => `[${valueWords(key)}]`), SIGNS[verb], values),
    sentence: `${node} ${predicateOf(change, onCard, several(isShortSet ? value.values() : values))}.`,
    predicate: predicateOf(change, inCode, several(values, codeWords)),
  }
}

function predicateOf(
  { verb, values: [value = null] }: Change,
  place: string,
  words: string,
): string {
  if (verb === 'adds') return `adds ${words} to its ${place}`
  if (verb === 'removes') return `removes ${words} from its ${place}`
  return isEmpty(value) ? `empties its ${place}` : `sets its ${place} to ${words}`
}

export function restartWords(node: string, variable: string, name: string, value: Value): Words {
  const loses = (noun: string, now: string): string =>
    `loses its ${noun}, which is now ${isEmpty(value) ? 'empty' : now}`
  return {
    ...fieldsOf('loses', variable, [value]),
    label: labelOf(name, '=', [value]),
    sentence: `${node} restarts and ${loses(nounOf(name), valueWords(value))}.`,
    predicate: loses(variable, codeWords(value)),
  }
}

/** `isDrawn` says that the node has a card of its own design, whose readers need not know the code's tuples. */
export function recordWords(node: string, history: string, value: Value, isDrawn: boolean): Words {
  const words = valueWords(value)
  const isPlain = !/.[([{…]/.test(words) && words.split(',').length <= VALUES_NAMED
  const sentence = `${node} records ${isPlain || !isDrawn ? words : 'an entry'} in “${history.replaceAll('_', ' ')}”.`
  const predicate = `records ${codeWords(value)} in “${history}”`
  return {
    ...fieldsOf('records', history, [value]),
    label: labelOf(history, '+', [value]),
    sentence,
    predicate,
  }
}
