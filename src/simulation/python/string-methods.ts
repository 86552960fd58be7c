/** The methods of strings. */
import { asInt } from './arithmetic.ts'
import { MANY, type Native, natives } from './calls.ts'
import { fail, raise } from './errors.ts'
import { format, pad, substitute } from './format.ts'
import { characters, itemsOf } from './iteration.ts'
import { charge, chargeItems, chargeSearch, chargeText } from './limits.ts'
import { brief, reprOf, strOf } from './text.ts'
import { aType, type Keywords, List, Tuple, type Value } from './values.ts'

type Method = Native<string>['call']

export const asText = (value: Value | undefined): string =>
  typeof value === 'string'
    ? value
    : raise('TypeError', `A string is needed here, not ${aType(value ?? null)}.`)

const SPACES =
  ' \t\n\v\f\r\x1c\x1d\x1e\x1f\x85\xa0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u2028\u2029\u202f\u205f\u3000'
const WORD = new RegExp(`[^${SPACES}]+`, 'g')

const stripping =
  (left: boolean, right: boolean): Method =>
  (self, [given = null]) => {
    const removed = new Set(itemsOf(given === null ? SPACES : asText(given)))
    const text = characters(self)
    let [from, to] = [0, text.length]
    while (left && from < to && removed.has(text[from]!)) from++
    while (right && from < to && removed.has(text[to - 1]!)) to--
    return typeof text === 'string' ? text.slice(from, to) : text.slice(from, to).join('')
  }

function sought(self: string, part: Value | undefined): string {
  chargeSearch(self, asText(part))
  return asText(part)
}

function separator(self: string, value: Value | undefined): string {
  return sought(self, value) || raise('ValueError', 'The separator cannot be empty.')
}

function split(self: string, [given = null, limit = -1]: Value[]): Value {
  const most = asInt(limit, 'The number of splits')
  let parts: string[] = []
  if (given === null) {
    for (const word of self.matchAll(WORD)) {
      const isLast = parts.length === most
      parts.push(isLast ? self.slice(word.index) : word[0])
      if (isLast) break
    }
  } else {
    parts = self.split(separator(self, given))
    if (most >= 0 && parts.length > most) parts.push(parts.splice(most).join(asText(given)))
  }
  chargeItems(parts.length)
  return new List(parts)
}

const LINE_END = new RegExp(`\r\n|[${'\n\r\v\f\x1c\x1d\x1e\x85\u2028\u2029'}]`)

function splitLines(self: string): List {
  const lines = self.split(LINE_END)
  if (lines.at(-1) === '') lines.pop()
  chargeItems(lines.length)
  return new List(lines)
}

/** The pieces between the occurrences of a part. The empty string occurs around every character. */
function pieces(self: string, part: string): string[] {
  const found = part ? self.split(sought(self, part)) : ['', ...self, '']
  charge(found.length)
  return found
}

function joined(parts: string[], between: string): string {
  chargeText(
    parts.reduce((sum, part) => sum + part.length + between.length, 0) -
      (parts.length ? between.length : 0),
  )
  return parts.join(between)
}

function replace(self: string, [old, by, limit = -1]: Value[]): string {
  const parts = pieces(self, asText(old))
  const most = asInt(limit, 'The number of replacements')
  if (most >= 0 && parts.length > most) parts.push(parts.splice(most).join(asText(old)))
  return joined(parts, asText(by))
}

const indexAt = (self: string, offset: number): number =>
  offset < 0 ? -1 : characters(self.slice(0, offset)).length

const affix =
  (test: (self: string, part: string) => boolean): Method =>
  (self, [given]) =>
    (given instanceof Tuple ? itemsOf(given) : [given]).some((part) => test(self, asText(part)))

const padding =
  (align: string): Method =>
  (self, [given, fill = ' ']) => {
    const width = asInt(given, 'The width')
    if (characters(asText(fill)).length !== 1) raise('TypeError', 'The fill must be one character.')
    // For an odd width, center() puts the extra character first.
    const isLate =
      align === '^' &&
      width % 2 === 1 &&
      characters(self).length < width &&
      characters(self).length % 2 === 0
    return pad(isLate ? asText(fill) + self : self, width, asText(fill), align)
  }

function formatFields(self: string, args: Value[], keywords: Keywords | null): string {
  let next = 0
  let isNumbered = false
  return substitute(self, /\{\{|\}\}|\{(\w*)(?:!([rs]))?(?::([^{}]*))?\}|[{}]/g, (match) => {
    const [field, name, conversion, spec = ''] = match
    if (field === '{{' || field === '}}') return field[0]!
    if (name === undefined) fail('format() takes only simple fields. Use an f-string.')
    const isNumber = /^\d+$/.test(name)
    isNumbered ||= isNumber
    const value =
      name === ''
        ? args[next++]
        : isNumber
          ? args[Number(name)]
          : keywords?.values[keywords.names.indexOf(name)]
    if (value === undefined) fail(`format() has no value for the field ${field}.`)
    if (isNumbered && next > 0) fail('Number all fields of format(), or none.')
    return format(conversion === 'r' ? reprOf(value) : conversion ? strOf(value) : value, spec)
  })
}

function checked(text: string): string {
  chargeText(text.length)
  return text
}

const capitalize = (text: string): string =>
  checked(text.toLowerCase().replace(/^./su, (first) => first.toUpperCase()))

export const STRING_METHODS = natives<string>({
  join: [1, 1, (self, [items]) => joined(itemsOf(items!).map(asText), self)],
  split: [0, 2, split],
  rsplit: [
    0,
    2,
    (self, [given = null, limit = -1]) => {
      const back = (text: Value): string => [...asText(text)].reverse().join('')
      const parts = split(back(self), [given === null ? null : back(given), limit]) as List
      return new List(parts.items.map(back).reverse())
    },
  ],
  partition: [
    1,
    1,
    (self, [given]) => {
      const part = separator(self, given)
      const at = self.indexOf(part)
      return new Tuple(
        at < 0 ? [self, '', ''] : [self.slice(0, at), part, self.slice(at + part.length)],
      )
    },
  ],
  strip: [0, 1, stripping(true, true)],
  lstrip: [0, 1, stripping(true, false)],
  rstrip: [0, 1, stripping(false, true)],
  upper: [0, 0, (self) => checked(self.toUpperCase())],
  lower: [0, 0, (self) => checked(self.toLowerCase())],
  capitalize: [0, 0, capitalize],
  title: [0, 0, (self) => checked(self.replace(/\p{Cased}+/gu, capitalize))],
  startswith: [1, 1, affix((self, part) => self.startsWith(part))],
  endswith: [1, 1, affix((self, part) => self.endsWith(part))],
  removeprefix: [
    1,
    1,
    (self, [part]) => (self.startsWith(asText(part)) ? self.slice(asText(part).length) : self),
  ],
  removesuffix: [
    1,
    1,
    (self, [part]) =>
      self.endsWith(asText(part)) ? self.slice(0, self.length - asText(part).length) : self,
  ],
  replace: [2, 3, replace],
  count: [1, 1, (self, [part]) => pieces(self, asText(part)).length - 1],
  find: [1, 1, (self, [part]) => indexAt(self, self.indexOf(sought(self, part)))],
  rfind: [1, 1, (self, [part]) => indexAt(self, self.lastIndexOf(sought(self, part)))],
  index: [
    1,
    1,
    (self, [part]) =>
      self.includes(sought(self, part))
        ? indexAt(self, self.indexOf(sought(self, part)))
        : raise('ValueError', `The string does not contain ${brief(part!)}.`),
  ],
  splitlines: [0, 0, splitLines],
  isspace: [0, 0, (self) => self !== '' && self.match(WORD) === null],
  isdecimal: [0, 0, (self) => /^\p{Nd}+$/u.test(self)],
  isdigit: [0, 0, (self) => /^\p{Nd}+$/u.test(self)],
  isalpha: [0, 0, (self) => /^\p{L}+$/u.test(self)],
  isalnum: [0, 0, (self) => /^[\p{L}\p{N}]+$/u.test(self)],
  isupper: [0, 0, (self) => /\p{Lu}/u.test(self) && !/\p{Ll}/u.test(self)],
  islower: [0, 0, (self) => /\p{Ll}/u.test(self) && !/\p{Lu}/u.test(self)],
  ljust: [1, 2, padding('<')],
  rjust: [1, 2, padding('>')],
  center: [1, 2, padding('^')],
  zfill: [
    1,
    1,
    (self, [width]) => {
      const sign = /^[-+]?/.exec(self)![0]
      return sign + pad(self.slice(sign.length), asInt(width, 'The width') - sign.length, '0', '>')
    },
  ],
  format: [0, MANY, formatFields],
})
