/** The structure of a JSON text with positions. It accepts any text, because a draft is mostly unfinished. */

export interface Range {
  readonly from: number
  readonly to: number
}

export interface Value {
  readonly kind: 'object' | 'array' | 'scalar'
  readonly from: number
  to: number
  /** A scalar's text, without quotes. */
  readonly text: string
  readonly entries: Entry[]
}

/** A field of an object or an item of an array. */
export interface Entry {
  readonly key: string | number
  readonly keyRange?: Range
  value?: Value
}

/** A string ends with its line at the latest. */
export const TOKEN = /"(?:[^"\\\n]|\\.)*"?|[{}[\]:,]|[^\s{}[\]:,"]+/g

function unquoted(token: string): string {
  if (!token.startsWith('"')) return token
  try {
    return JSON.parse(token)
  } catch {
    return token.replace(/^"|"$/g, '')
  }
}

/** The first object or array of the text. */
export function outline(text: string): Value | undefined {
  const tokens = [...text.matchAll(TOKEN)]
  const open: Value[] = []
  let root: Value | undefined
  for (const [i, { 0: token, index: from }] of tokens.entries()) {
    const to = from + token.length
    const parent = open.at(-1)
    if (token === ',' || token === ':') continue
    if (token === '}' || token === ']') {
      if (parent) parent.to = to
      open.pop()
      continue
    }
    const kind = token === '{' ? 'object' : token === '[' ? 'array' : 'scalar'
    const value: Value = { kind, from, to, text: unquoted(token), entries: [] }
    const isKey = kind === 'scalar' && (tokens[i - 1]?.[0] !== ':' || tokens[i + 1]?.[0] === ':')
    if (parent) add(parent, value, isKey)
    if (kind === 'scalar') continue
    value.to = text.length
    root ??= value
    open.push(value)
  }
  return root
}

function add({ kind, entries }: Value, value: Value, isKey: boolean): void {
  const last = entries.at(-1)
  if (kind === 'array') entries.push({ key: entries.length, value })
  else if (isKey) entries.push({ key: value.text, keyRange: { from: value.from, to: value.to } })
  else if (last) last.value ??= value
}

export const entryOf = (value: Value | undefined, key: string | number): Entry | undefined =>
  value?.entries.find((entry) => entry.key === key)

export const fieldOf = (value: Value | undefined, key: string): Value | undefined =>
  entryOf(value, key)?.value

/** Every entry below `value`, the least nested first. */
export function descendants(value: Value | undefined): Entry[] {
  const found = [...(value?.entries ?? [])]
  for (const entry of found) for (const inner of entry.value?.entries ?? []) found.push(inner)
  return found
}
