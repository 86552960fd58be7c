/** What can be written at the cursor: fields and values from the JSON Schema, and names from the draft. */
import type { Vocabulary } from '../../../scenario/runner/vocabulary.ts'
import { builtInSchemas } from './built-in-names.ts'
import { namesFor } from './document-names.ts'
import { type Entry, outline, type Range, TOKEN, type Value } from './outline.ts'
import { alternatives, childSchemas, constantsOf, type JsonSchema } from './schema-walk.ts'

export interface Option {
  readonly label: string
  readonly detail?: string
  readonly info?: string
  /** Required fields are listed first. */
  readonly boost?: number
  readonly insert: string
  /** The offset in `insert` at which the field's value is to be typed. */
  readonly cursor?: number
}

/** An option replaces this range. The text from `typedFrom` to the cursor filters the options. */
export interface Completions extends Range {
  readonly typedFrom: number
  readonly options: readonly Option[]
}

/** The word or string being typed; empty if there is none. */
function tokenAt(text: string, pos: number): Range | null {
  const start = pos === 0 ? 0 : text.lastIndexOf('\n', pos - 1) + 1
  const [line = ''] = text.slice(start).split('\n', 1)
  // An unclosed string would pair with the next opening quote of the line.
  const isUnclosed = (line.replace(/\\./g, '').match(/"/g)?.length ?? 0) % 2 === 1
  for (const { 0: token, index } of line.matchAll(TOKEN)) {
    const [from, to] = [start + index, start + index + token.length]
    if (pos <= from || pos > to || /^[{}[\]:,]$/.test(token)) continue
    if (!token.startsWith('"')) return { from, to }
    if (isUnclosed) return { from, to: pos }
    return pos < to ? { from, to } : null
  }
  return { from: pos, to: pos }
}

interface Step {
  readonly parent: Value
  readonly entry: Entry
}

/** The entries from the root to the key or scalar that begins at `from`. */
function pathTo(root: Value, from: number): readonly Step[] {
  const path: Step[] = []
  for (let parent: Value | undefined = root; parent && parent.kind !== 'scalar';) {
    const entry: Entry | undefined = parent.entries.find(
      ({ keyRange, value }) =>
        keyRange?.from === from || (value && value.from <= from && from < value.to),
    )
    if (!entry) return []
    path.push({ parent, entry })
    parent = entry.keyRange?.from === from ? undefined : entry.value
  }
  return path
}

export function completionsAt(
  text: string,
  pos: number,
  schema: JsonSchema,
  vocabulary: Vocabulary,
): Completions | null {
  const token = tokenAt(text, pos)
  if (!token) return null
  const after = text.slice(token.to)
  // With an empty string in place of the token, the text around it has a definite structure.
  const root = outline(`${text.slice(0, token.from)}""${after}`)
  const path = root ? pathTo(root, token.from) : []
  const last = path.at(-1)
  if (!root || !last) return null
  let own: readonly JsonSchema[] = [schema]
  let parents: readonly JsonSchema[] = []
  let within: string | undefined
  for (const { parent, entry } of path) {
    const except = entry === last.entry ? entry.key : undefined
    parents = alternatives(schema, own, { value: parent, except })
    own = childSchemas(parents, entry.key)
    own = [...own, ...builtInSchemas(vocabulary, own, parent, entry.key, within)]
    if (typeof entry.key === 'string') within = entry.key
  }
  const options =
    last.entry.keyRange?.from === token.from
      ? fieldOptions(schema, parents, last.parent, after)
      : valueOptions(alternatives(schema, own), root, path)
  const unique = options.filter(
    ({ label }, i) => options.findIndex((option) => option.label === label) === i,
  )
  const typedFrom = token.from + (token.from < pos && text[token.from] === '"' ? 1 : 0)
  return unique.length > 0 ? { ...token, typedFrom, options: unique } : null
}

const EMPTY_VALUES: Readonly<Record<string, string>> = { object: '{}', array: '[]', string: '""' }

/** Quotes or brackets, if the field takes only one kind of value apart from a parameter reference. */
function emptyValue(schemas: readonly JsonSchema[]): string {
  const types = schemas.flatMap((schema) =>
    schema.required?.includes('switch')
      ? []
      : (schema.type ?? constantsOf(schema)?.map((constant) => typeof constant) ?? []),
  )
  return new Set(types).size === 1 ? (EMPTY_VALUES[types[0] ?? ''] ?? '') : ''
}

function fieldOptions(
  root: JsonSchema,
  schemas: readonly JsonSchema[],
  object: Value,
  after: string,
): readonly Option[] {
  const present = new Set(object.entries.map(({ key }) => key))
  const objects = schemas.filter(({ properties }) => properties)
  const comma = /^\s*"/.test(after) ? ',' : ''
  const labels = new Set(objects.flatMap(({ properties = {} }) => Object.keys(properties)))
  return [...labels.values()]
    .filter((label) => !present.has(label))
    .map((label) => {
      const values = alternatives(root, childSchemas(objects, label))
      const info = values.find(({ description }) => description)?.description
      const isRequired = objects.every(({ required }) => required?.includes(label))
      const key = JSON.stringify(label)
      const empty = emptyValue(values)
      return {
        label,
        ...(info ? { info } : {}),
        ...(isRequired ? { detail: 'required', boost: 1 } : {}),
        ...(/^\s*:/.test(after)
          ? { insert: key }
          : { insert: `${key}: ${empty}${comma}`, cursor: key.length + 2 + empty.length / 2 }),
      }
    })
}

function valueOptions(
  schemas: readonly JsonSchema[],
  root: Value,
  path: readonly Step[],
): readonly Option[] {
  const constants = schemas.flatMap((schema) => {
    const values =
      constantsOf(schema) ?? schema.examples ?? (schema.type === 'boolean' ? [true, false] : [])
    const info = 'const' in schema ? schema.description : undefined
    return values
      .filter((value) => typeof value !== 'object')
      .map((value) => ({
        label: String(value),
        insert: JSON.stringify(value),
        ...(info ? { info } : {}),
      }))
  })
  const field = path.findLast(({ entry }) => typeof entry.key === 'string')?.entry.key
  const types = schemas.flatMap(({ type }) => type ?? [])
  const takesString = types.length === 0 || types.includes('string')
  const enclosing = path.map(({ parent }) => parent)
  const names = takesString ? namesFor(String(field), root, enclosing) : []
  return [...names.map((name) => ({ ...name, insert: JSON.stringify(name.label) })), ...constants]
}
