/** Suggests how to correct a refused document, by undoing common mistakes and validating again. */
import { quoteValue } from '../refusal.ts'

export type Path = readonly (string | number)[]
/** The paths at which a schema refuses an input, and whether that is for an unknown field. */
type Refusals = (input: unknown) => readonly { readonly path: Path; readonly isUnknown: boolean }[]
type Fields = Readonly<Record<string, unknown>>

const COMMENTS = /^[_$]*(?:comments?|remark|todo|description)$|^(?:\/\/|#|\/\*)/i
export const commentHint = (key: string): string | null =>
  COMMENTS.test(key)
    ? 'JSON has no comments; in a script, write { "note": "…" } as an operation of its own'
    : null

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const begins = (path: Path, start: Path): boolean => start.every((key, i) => path[i] === key)
const valueAt = (input: unknown, path: Path): unknown =>
  path.reduce<unknown>((at, key) => (at as Fields | undefined)?.[key], input)

/** A copy. An undefined value removes the field, and `true` stands for an object without fields, as in `take`. */
export function withValue(input: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value
  const inner = withValue(valueAt(input, [key]), rest, value)
  if (Array.isArray(input)) return input.map((item, i) => (i === key ? inner : item))
  const fields = Object.entries({ ...(isFields(input) ? input : {}), [key]: inner })
  const kept = fields.filter(([, each]) => each !== undefined)
  return kept.length > 0 ? Object.fromEntries(kept) : true
}

/** For the refusal at `path`; empty if no repair helps. */
export function repairHint(input: unknown, path: Path, refusals: Refusals): string {
  /** The refusal is gone, and nothing at or above `changed` is refused. */
  const helps = (repaired: unknown, changed: Path): boolean =>
    !refusals(repaired).some(
      (each) => begins(changed, each.path) || each.path.join() === path.join(),
    )
  const value = valueAt(input, path)
  const rewritten = rewritings(value).find(
    ([other]) => !refusals(withValue(input, path, other)).some((each) => begins(each.path, path)),
  )
  if (rewritten) return `; ${rewritten[1]}`
  const unknown = refusals(input).filter(
    (each) => each.isUnknown && begins(path, each.path.slice(0, -1)),
  )
  for (const { path: from } of unknown) {
    const key = String(from.at(-1))
    const comment = commentHint(key)
    if (comment) return `; ${comment}`
    const without = withValue(input, from, undefined)
    const fits = (holder: Path, name: string): boolean =>
      helps(withValue(without, [...holder, name], valueAt(input, from)), [...holder, name])
    // A table accepts any name, so it proves nothing.
    const found = holders(input, from).find(([at]) => fits(at, key) && !fits(at, 'noSuchField'))
    if (found) return `; put ${key} ${found[1]}`
  }
  return ''
}

function rewritings(value: unknown): readonly (readonly [value: unknown, hint: string])[] {
  if (value === undefined || value === null) return []
  const literal = typeof value === 'string' && /^(?:-?\d+(?:\.\d+)?|true|false)$/.test(value.trim())
  if (literal) {
    const word = value.trim()
    return [[/\d/.test(word) ? Number(word) : word === 'true', `write ${word} without quotes`]]
  }
  return [
    [{ expr: value }, `write an expression as { "expr": ${quoteValue(value)} }`],
    [{ ms: value }, `write { "ms": ${quoteValue(value)} }`],
    [typeof value === 'object' ? value : String(value), `write "${String(value)}"`],
    [[value], 'put it in [ ]'],
  ]
}

/** The objects next to a field's own, one level up or down. */
function holders(input: unknown, field: Path): readonly (readonly [path: Path, words: string])[] {
  const holder = field.slice(0, -1)
  const inner = Object.entries(valueAt(input, holder) as Fields).flatMap(([key, value]) =>
    key !== field.at(-1) && (isFields(value) || value === true) ? key : [],
  )
  const name = holder.at(-1)
  return [
    ...(typeof name === 'string' ? [[holder.slice(0, -1), `beside ${name}`] as const] : []),
    ...[...new Set([...inner, 'args'])].map((key) => [[...holder, key], `inside ${key}`] as const),
  ]
}
