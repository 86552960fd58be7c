/** Shorthands for program arguments. */
import type { ArgumentSpec, Arguments } from '../../../kernel/api.ts'

/** The first word is the default. */
export const wordArgument = (
  says: string,
  first: string,
  ...others: readonly string[]
): ArgumentSpec => ({ type: 'word', default: first, words: [first, ...others], says })
export const numberArgument = (says: string, usual: number): ArgumentSpec => ({
  type: 'number',
  default: usual,
  says,
})
export const nanos = (args: Arguments, key: string): number => Math.round(args.number(key) * 1e6)
