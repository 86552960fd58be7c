/**
 * Codec `p`: a library scenario and its changes, in readable form.
 * `message-exchange@1~clock:8~clients=3!seed=7!do=1.5ms:lose:A.client/send1!t=1234567.2!layer=frame` Parameters follow
 * `~` and other fields follow `!`, so their names cannot collide.
 */
import { quoteValue, Refusal } from '../../scenario/document/refusal.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import { escapeText, unescapeText } from './encoding.ts'
import type { Raw } from './raw.ts'

type Fields = Record<string, unknown>
const NUMBER = /^-?\d+(?:\.\d+)?(?:e-?\d+)?$/

/** `key=3` is a number, `key=on` a word; a word that looks like a number is `key:8`. */
function formatParameter(key: string, value: ParameterValue): string {
  const written = escapeText(String(value).replace('e+', typeof value === 'number' ? 'e' : 'e+'))
  const plain = typeof value !== 'string' || !(NUMBER.test(value) || /^(true|false)$/.test(value))
  return `${key}${plain ? '=' : ':'}${written}`
}

function readParameter(item: string, into: Fields): void {
  const match = /^([^=:]*)([=:])(.*)$/s.exec(item)
  if (!match) throw new Refusal('', `${quoteValue(item)} is not of the form parameter=value`)
  const [, key, mark, written] = match as unknown as [string, string, string, string]
  if (Object.hasOwn(into, key))
    throw new Refusal('', `the parameter ${quoteValue(key)} is given twice`)
  const word = unescapeText(written)
  define(into, key, mark === ':' ? word : valueIn(word))
}

function valueIn(word: string): ParameterValue {
  if (word === 'true' || word === 'false') return word === 'true'
  return NUMBER.test(word) ? Number(word) : word
}

/** Defines an own property even for `__proto__`, so that validation sees the key and refuses it. */
function define(into: Fields, key: string, value: unknown): void {
  Object.defineProperty(into, key, { value, enumerable: true, writable: true, configurable: true })
}

export function formatPreset(raw: Raw): string {
  const {
    scenario,
    switches: parameters,
    main,
    with: changes,
    vs,
    do: interventions,
    ...rest
  } = raw as Raw & {
    scenario: string
    switches?: Record<string, ParameterValue>
    main?: Record<string, ParameterValue>
    with?: Record<string, ParameterValue>
    vs?: { switches?: Record<string, ParameterValue>; do?: readonly string[] }
    do?: readonly string[]
  }
  let text = scenario
  for (const [key, value] of Object.entries(parameters ?? {}))
    text += `~${formatParameter(key, value)}`
  for (const intervention of interventions ?? []) text += `!do=${escapeText(intervention)}`
  for (const [key, value] of Object.entries(rest)) text += `!${key}=${escapeText(String(value))}`
  for (const [key, value] of Object.entries(main ?? {}))
    text += `!main=${formatParameter(key, value)}`
  for (const [key, value] of Object.entries(changes ?? {}))
    text += `!with=${formatParameter(key, value)}`
  if (!vs) return text
  text += '!vs'
  for (const [key, value] of Object.entries(vs.switches ?? {}))
    text += `!as=${formatParameter(key, value)}`
  for (const intervention of vs.do ?? []) text += `!if=${escapeText(intervention)}`
  return text
}

export function parsePreset(text: string): Raw {
  const [first, ...items] = text.split('!') as [string, ...string[]]
  const [scenario, ...parameterItems] = first.split('~') as [string, ...string[]]
  const raw: Fields = { scenario }
  const parameters: Fields = {}
  for (const item of parameterItems) readParameter(item, parameters)
  if (parameterItems.length > 0) raw.switches = parameters
  for (const item of items) readItem(item, raw)
  return raw
}

function readItem(item: string, raw: Fields): void {
  const equals = item.indexOf('=')
  const key = equals < 0 ? item : item.slice(0, equals)
  const value = equals < 0 ? '' : item.slice(equals + 1)
  if (key === 'do') push(raw, 'do', unescapeText(value))
  else if (key === 'main' || key === 'with') readParameter(value, inside(raw, key))
  else if (key === 'vs') raw.vs ??= {}
  else if (key === 'as') readParameter(value, inside(inside(raw, 'vs'), 'switches'))
  else if (key === 'if') push(inside(raw, 'vs'), 'do', unescapeText(value))
  else if (Object.hasOwn(raw, key)) throw new Refusal('', `${quoteValue(key)} is given twice`)
  else {
    const word = unescapeText(value)
    define(
      raw,
      key,
      ['seed', 'mainSeed'].includes(key) && /^\d{1,16}$/.test(word) ? Number(word) : word,
    )
  }
}

function inside(fields: Fields, key: string): Fields {
  if (!Object.hasOwn(fields, key)) fields[key] = {}
  return fields[key] as Fields
}

function push(fields: Fields, key: string, value: string): void {
  if (!Object.hasOwn(fields, key)) fields[key] = []
  ;(fields[key] as string[]).push(value)
}
