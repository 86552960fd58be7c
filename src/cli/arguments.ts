/** Command-line parsing shared by all commands: `parseArgs` with one-line errors that show the usage. */
import { type ParseArgsConfig, parseArgs } from 'node:util'
import { BadInput } from '../simulation/engine/assert.ts'

type Options = NonNullable<ParseArgsConfig['options']>
export type Parsed<T extends Options> = ReturnType<
  typeof parseArgs<{ options: T; allowPositionals: true }>
>

export function parseArguments<const T extends Options>(
  argv: readonly string[],
  options: T,
  usage: string,
): Parsed<T> {
  // Strict mode would reject `--seed -1` as ambiguous, instead of saying what a seed is.
  const parsed = parseArgs({ args: [...argv], options, strict: false, tokens: true })
  const refuse = (problem: string): never => {
    throw new BadInput(`${problem}. Usage: ${usage}`)
  }
  for (const token of parsed.tokens) {
    // Word processors turn two hyphens into a dash.
    if (token.kind === 'positional' && /^[–—]/.test(token.value))
      refuse(`“${token.value}” begins with a dash; write --${token.value.replace(/^[–—-]+/, '')}`)
    if (token.kind !== 'option') continue
    const { name, rawName, value, inlineValue } = token
    const type = options[name]?.type
    if (!type) refuse(`There is no option ${rawName}`)
    if (
      ['link', 'file'].includes(name) &&
      !options[name]?.multiple &&
      parsed.values[name] !== value
    )
      refuse(`${rawName} can be given only once`)
    if (type === 'boolean' && value !== undefined) refuse(`${rawName} takes no value`)
    if (type === 'string' && (value === undefined || (!inlineValue && value.startsWith('--'))))
      refuse(`${rawName} needs a value`)
  }
  return parsed as unknown as Parsed<T>
}

export function wholeNumber(option: string, value: string): number {
  const number = Number(value)
  if (value.trim() !== '' && Number.isSafeInteger(number) && number >= 0) return number
  throw new BadInput(`${option} takes a whole number from 0 to 2^53 − 1, not “${value}”.`)
}
