/** Short forms for the rules of a protocol. */
import type { Evidence, RecordEvidence } from '../../../simulation/trace/run-rules.ts'
import type { Condition } from '../document.ts'
import type { CodeEvidence, Rule, RuleChange } from '../schema/rule-schema.ts'

export function rule(id: string, text: string, rest: Omit<Rule, 'id' | 'text'>): Rule {
  return { id, text, ...rest }
}

/** One condition, or several that must all hold. */
type When = Condition | readonly Condition[]

const change = (when: When, write?: string): RuleChange => ({
  when: [when].flat(),
  ...(write && { write }),
})

/** A faulty variant lacks these words, and may have others in their place. */
export const struck = (when: When, strike: string, write?: string): RuleChange => ({
  ...change(when, write),
  strike,
})

/** A faulty variant lacks the whole rule. */
struck.whole = change

/** Another correct form of the protocol has other words, or none. */
export const reworded = (when: When, strike: string, write?: string): RuleChange => ({
  ...struck(when, strike, write),
  correct: true,
})

/** A correct form of the protocol does not have the rule. */
export const absent = (...when: Condition[]): RuleChange => ({ when, correct: true })

/** A decision that the code states with `because`. */
export const decision = (act: string): Evidence => ({ decides: act })

/** A Python protocol sends the message of this name. */
export const sending = (message: string): RecordEvidence => ({
  kind: 'messageSent',
  where: { message },
})

/** A Python protocol runs the handler of this name. */
export const handling = (handler: string): RecordEvidence => ({
  kind: 'handlerRan',
  where: { handler },
})

/** A Python handler executes these pieces of code in this order. It serves a branch without a message or a decision. */
export const executing = (...executes: string[]): CodeEvidence => ({ executes })

/** It executes them with no other line between them. */
export const inARow = (...executes: string[]): CodeEvidence => ({ executes, inARow: true })
