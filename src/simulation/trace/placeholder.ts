/**
 * Figures in a story are drawn from the run, never typed: `{metric:exchangeMs}` stands for what this run measures,
 * `{switch:network}` for how a parameter is turned, each with its unit. Other braces, as in `{a: 1}`, are plain text.
 */
export interface Placeholder {
  /** `metric` or `switch`, as written. A capital letter in it is a mistake of the author's. */
  readonly kind: string
  readonly name: string
}

/** Text as it is, and what stands between: `['takes ', { kind: 'metric', name: 'exchangeMs' }, '.']`. */
export function placeholderParts(text: string): readonly (string | Placeholder)[] {
  const parts: (string | Placeholder)[] = []
  let from = 0
  for (const found of text.matchAll(/\{(metric|switch):([^{}]*)\}/gi)) {
    if (found.index > from) parts.push(text.slice(from, found.index))
    parts.push({ kind: found[1] as string, name: found[2] as string })
    from = found.index + found[0].length
  }
  if (from < text.length) parts.push(text.slice(from))
  return parts
}

const VALUE = /\{value:([^{}]*)\}/g

/** The expressions in a script's log or mark, each written `{value:clock + 1}`. */
export function valuePlaceholders(text: string): readonly string[] {
  return [...text.matchAll(VALUE)].map(([, source = '']) => source)
}

export function withValues(text: string, format: (source: string) => string): string {
  return text.replace(VALUE, (_, source: string) => format(source))
}

/** A written case serves all machines of a role. `{machine}` is the machine that a fault strikes, or the sender of a lost message. */
export const CASE_PLACEHOLDERS = ['machine', 'message', 'sender', 'receiver'] as const

export type CaseNames = Readonly<Partial<Record<(typeof CASE_PLACEHOLDERS)[number], string>>>

export const CASE_PLACEHOLDER = /\{(\w+)\}/g

/** Replaces the placeholders in every text of a value. */
export function withNames<Value>(value: Value, names: CaseNames): Value {
  const fill = (written: string, name: string): string => names[name as keyof CaseNames] ?? written
  return JSON.parse(JSON.stringify(value), (_, each) =>
    typeof each === 'string' ? each.replace(CASE_PLACEHOLDER, fill) : each,
  )
}
