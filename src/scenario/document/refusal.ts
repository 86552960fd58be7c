/** Why a document or a choice of parameters cannot be run: one sentence, and the place in the document. */
export class Refusal extends Error {
  readonly place: string
  readonly problem: string
  /** The further errors that were found with this one. */
  readonly others: readonly Refusal[]
  constructor(place: string, problem: string, others: readonly Refusal[] = []) {
    super(place === '' ? problem : `${place}: ${problem}`)
    this.place = place
    this.problem = problem
    this.others = others
  }
}

/** The page looks for an update when a refusal contains these words. */
export const NEWER_VERSION = 'a newer One Machine'

/** A later version may have more fields, scenarios, parameters and challenges. */
export const MAY_BE_NEWER = `It may need ${NEWER_VERSION}.`

export const UNKNOWN_FIELD = 'is not a known field'

export interface Refused {
  readonly ok: false
  readonly sentence: string
  readonly place: string
  /** The further errors, if there are any. */
  readonly others?: readonly Refused[]
}

function asData({ message: sentence, place, others }: Refusal): Refused {
  return { ok: false, sentence, place, ...(others.length > 0 && { others: others.map(asData) }) }
}

/** Returns a caught refusal as data. Any other error is a bug and is rethrown. */
export function asRefused(error: unknown): Refused {
  if (error instanceof Refusal) return asData(error)
  throw error
}

/** Runs `work` and returns a refusal as data. */
export function orRefused<T extends { readonly ok: true }>(work: () => T): T | Refused {
  try {
    return work()
  } catch (error) {
    return asRefused(error)
  }
}

/** `8 or 10`, `a, b or c`. */
export function either(words: readonly string[]): string {
  if (words.length < 2) return words[0] ?? 'nothing'
  return `${words.slice(0, -1).join(', ')} or ${words[words.length - 1]}`
}

/** Formats a value for an error message: quoted if it is text, and shortened. */
export function quoteValue(value: unknown): string {
  if (typeof value === 'string') return `"${value.length > 40 ? `${value.slice(0, 40)}…` : value}"`
  if (value === null || typeof value !== 'object') return String(value)
  return Array.isArray(value) ? 'a list' : 'an object'
}
