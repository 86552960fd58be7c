/** Declarations of program arguments, used as `arg.number(…)`. An argument without a default is required. */
import type { Pid } from './pid.ts'

/** Rejects a value, with a phrase that completes “the argument must …”. */
type Refuse = (requirement: string) => never

export interface ArgumentSpec<Value = unknown> {
  readonly type: 'number' | 'word' | 'process' | 'processes' | 'operations'
  readonly says: string
  readonly default?: number | string | undefined
  readonly words?: readonly string[]
  /** Checks what the document says, and converts it to what the program reads. */
  readonly read: (written: unknown, refuse: Refuse, pidOf: (identity: string) => Pid) => Value
}

/** Refuses the type `string`, with which a comparison to an impossible word would compile. */
type Literal<Word> = string extends Word ? never : unknown

const readNumber = (value: unknown, refuse: Refuse): number =>
  typeof value === 'number' && value >= 0 && Number.isFinite(value)
    ? value
    : refuse('be a number, 0 or more')

/** Any number from 0 up. */
export function number(says: string, initial?: number): ArgumentSpec<number> {
  return { type: 'number', says, default: initial, read: readNumber }
}

export function whole(
  min: number,
  max: number,
  says: string,
  initial?: number,
): ArgumentSpec<number> {
  const read = (written: unknown, refuse: Refuse) => {
    const value = readNumber(written, refuse)
    return Number.isInteger(value) && value >= min && value <= max
      ? value
      : refuse(`be a whole number from ${min} to ${max}`)
  }
  return { ...number(says, initial), read }
}

export function text(says: string, initial?: string): ArgumentSpec<string> {
  return { type: 'word', says, default: initial, read: String }
}

export function oneOf<const Words extends readonly string[]>(
  words: Words & Literal<Words[number]>,
  says: string,
  initial?: Words[number],
): ArgumentSpec<Words[number]> {
  const read = (written: unknown, refuse: Refuse) =>
    words.find((word) => word === String(written)) ?? refuse(`be one of ${words.join(', ')}`)
  return { ...text(says, initial), words, read }
}

/** One of the keys of a table. */
export function keyOf<Table extends object>(
  table: Table & Literal<keyof Table>,
  says: string,
  initial?: keyof Table & string,
): ArgumentSpec<keyof Table & string> {
  return oneOf(Object.keys(table) as never[], says, initial as never)
}

const OPPOSITE = { on: 'off', off: 'on', yes: 'no', no: 'yes' } as const

/** A document says `on` or `off` (or `yes` or `no`, if the default is one of these); the program reads a boolean. */
export function flag(says: string, initial: keyof typeof OPPOSITE): ArgumentSpec<boolean> {
  const word = oneOf([initial, OPPOSITE[initial]], says, initial)
  return { ...word, read: (...input) => ['on', 'yes'].includes(word.read(...input)) }
}

const isProcess = (value: unknown): value is { readonly process: unknown } =>
  typeof value === 'object' && value !== null && 'process' in value

/** A process or a group. The default `''` marks one that only some modes need. */
export function process(says: string, initial?: ''): ArgumentSpec<Pid> {
  return {
    type: 'process',
    says,
    default: initial,
    read: (value, refuse, pidOf) =>
      isProcess(value) ? pidOf(String(value.process)) : refuse('name a process'),
  }
}

/** The default `''` is the empty list. */
export function processes(says: string, initial?: ''): ArgumentSpec<readonly Pid[]> {
  return {
    type: 'processes',
    says,
    default: initial,
    read(value, refuse, pidOf) {
      if (value === '' && initial === '') return []
      return Array.isArray(value) && value.every(isProcess)
        ? value.map((each) => pidOf(String(each.process)))
        : refuse('be a list of processes')
    },
  }
}

/** A list whose items the program checks itself. The default `''` is the empty list. */
export function list(says: string, initial?: ''): ArgumentSpec<readonly unknown[]> {
  return {
    type: 'operations',
    says,
    default: initial,
    read: (value, refuse) =>
      Array.isArray(value) ? value : value === '' ? [] : refuse('be a list of operations'),
  }
}

export const BY_HAND = flag('whether it does only what a user asks for', 'off')
