/** Explains why an item of a script is not an operation, and what to write instead. */
import { nearest } from '../../../base/nearest.ts'
import { quoteValue } from '../refusal.ts'
import { commentHint } from '../validate/repair-hints.ts'

/** Words of other languages, and fields that were taken for operations. */
const INSTEAD: readonly (readonly [word: RegExp, advice: string])[] = [
  [
    /^(?:if|unless|then|elif|elseif|switch|case)$/i,
    'write { "when": "…", "do": […], "else": […] }',
  ],
  [/^else$/, 'put else beside the when that it belongs to'],
  [/^(?:on|timeout)$/, 'put it beside the take that it belongs to'],
  [/^(?:loop|forever|until|foreach|each)$/i, 'use while, for or repeat'],
  [/^(?:wait|delay|pause)$/i, 'use sleep'],
  [/^(?:print|echo|say)$/i, 'use log'],
  [/^(?:broadcast|multicast|emit)$/i, 'use post'],
  [/^(?:return|stop|halt|break|end)$/i, 'use exit to end the script, or a condition to end a loop'],
  [/^(?:assign|var|const)$/i, 'use let'],
  [/^(?:assert|invariant)$/i, 'put it in the assertions of the document'],
]

export function unknownOperation(input: unknown, verbs: readonly string[]): string {
  const [word = ''] = typeof input === 'object' && input !== null ? Object.keys(input) : []
  const advice = commentHint(word) ?? INSTEAD.find(([pattern]) => pattern.test(word))?.[1]
  const near = advice ? `; ${advice}` : nearest(word, verbs)
  return near === ''
    ? `must be an operation: one of ${verbs.join(', ')}`
    : `must be an operation, not ${quoteValue(word)}${near}`
}
