/** Finds the text that an error of the loader or the simulator refers to. */
import { descendants, type Entry, entryOf, fieldOf, outline, type Range } from './outline.ts'

/** Steps of a place such as `hosts[1] "Bob": disk.preset`: an index, a quoted name, or a key. */
const STEP = /\[(\d+)\]|"([^"]*)"|([^\s.:["]+)/g
const QUOTED = /"([^"]+)"|“([^”]+)”/g
const NAMING_FIELDS = ['name', 'id', 'key']

/** `problem` refines `place` where it names a field or quotes a value. */
export function locate(text: string, place: string, problem: string): Range {
  const [, line, column] = /^line (\d+), column (\d+)$/.exec(place) ?? []
  if (line) return characterAt(text, Number(line), Number(column))
  const root = outline(text)
  if (!root) return { from: 0, to: Math.min(1, text.length) }
  const entry = follow({ key: '', value: root }, place)
  return inExpression(text, mentioned(entry, problem) ?? headOf(entry), problem)
}

/** An error in an expression names a character of its string. Escapes and placeholders would shift that. */
function inExpression(text: string, range: Range, problem: string): Range {
  const from = range.from + Number(/\(character (\d+)\)/.exec(problem)?.[1])
  const isPlain = /^"[^\\{]*"$/.test(text.slice(range.from, range.to))
  return isPlain && from < range.to ? wordAt(text, from, /^(?:\w+|.)/) : range
}

function wordAt(text: string, from: number, word: RegExp): Range {
  return { from, to: from + (word.exec(text.slice(from))?.[0].length ?? 0) }
}

function characterAt(text: string, line: number, column: number): Range {
  const above = text.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, 0)
  const from = Math.min(text.length, above + column - 1)
  return wordAt(text, from, /^(?:"[^"\n]*"|\w+|.)/)
}

/** Stops at the last step that exists: the field at fault may be a default that the text omits. */
function follow(root: Entry, place: string): Entry {
  let at = root
  for (const [, index, name, key] of place.matchAll(STEP)) {
    // After an index, the name only repeats which item is meant.
    if (name !== undefined && at.value?.kind !== 'array') continue
    const next = name === undefined ? entryOf(at.value, key ?? Number(index)) : itemNamed(at, name)
    if (!next) break
    at = next
  }
  return at
}

/** Copies of a repeated host or process have a number after the name. */
function itemNamed({ value: list }: Entry, name: string): Entry | undefined {
  const find = (wanted: string): Entry | undefined =>
    list?.entries.find(({ value }) =>
      NAMING_FIELDS.some((field) => fieldOf(value, field)?.text === wanted),
    )
  return find(name) ?? find(name.replace(/\d+$/, ''))
}

function mentioned({ value }: Entry, problem: string): Range | undefined {
  const [, unknown] = /(\S+) is not a known field/.exec(problem) ?? []
  if (unknown !== undefined) return entryOf(value, unknown)?.keyRange
  const field = entryOf(value, /^(?:its )?(\S+)/.exec(problem)?.[1] ?? '')
  const inner = field ? [field, ...descendants(field.value)] : descendants(value)
  const words = [...problem.matchAll(QUOTED)].map(([, straight, curly]) => straight ?? curly)
  for (const word of words) {
    const matches = inner.filter(({ value }) => value?.kind === 'scalar' && value.text === word)
    // In `there is no program "x"`, the process may be named x too.
    const match = matches.find(({ key }) => problem.includes(`${key} `)) ?? matches[0]
    const range = match ? headOf(match) : inner.find(({ key }) => key === word)?.keyRange
    if (range) return range
  }
  return field && headOf(field)
}

/** Marking a whole object would underline pages, so its key, its name or its bracket stands for it. */
function headOf({ keyRange, value }: Entry): Range {
  if (!value) return keyRange ?? { from: 0, to: 0 }
  if (value.kind === 'scalar') return { from: value.from, to: value.to }
  return keyRange ?? value.entries[0]?.keyRange ?? { from: value.from, to: value.from + 1 }
}
