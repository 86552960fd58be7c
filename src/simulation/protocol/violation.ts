/** Says why an invariant is false. */
import { HostObject, type Value } from '../python/values.ts'
import type { Invariant } from './model.ts'

/** The result of `violation("text")`: a false value that carries its explanation. */
export class Violation extends HostObject {
  readonly typeName = 'violation'
  override readonly isTrue = false
  readonly text: string
  /** The protocol’s assumption that the run has broken, if that is to blame. */
  readonly assumption: string | null

  constructor(text: string, assumption: string | null = null) {
    super()
    this.text = text
    this.assumption = assumption
  }

  repr(): string {
    return `violation(${JSON.stringify(this.text)})`
  }
  hashKey(): string {
    return this.repr()
  }
}

const TEXT_MAX = 300

/** `event` is what happened last, such as “S1 receives VOTE from S2”. */
export function violationSentence({ kind }: Invariant, result: Value, event: string): string {
  const text = result instanceof Violation ? result.text.trim().replace(/\s+/g, ' ') : ''
  if (text.length > TEXT_MAX) return `${text.slice(0, TEXT_MAX - 1)}…`
  if (text) return /[.!?…]["”)]?$/.test(text) ? text : `${text}.`
  const when = kind === 'safety' ? `becomes false when ${event}` : 'is false when the run ends'
  const hint = result === null ? ' The function returns None, which counts as False.' : ''
  return `The invariant ${when}.${hint}`
}
