/** Reads what one line does: an operation, a fault or a wait. */
import { ACTION_TABLE, actsOn } from '../../simulation/trace/actions.ts'
import { trimmedLine } from '../../simulation/trace/terminal.ts'
import { FAULT_EXAMPLES, type FaultName, faultNamed, ORDINALS } from './keywords.ts'
import { type LineReader, readDuration, TIME_UNIT } from './line-reader.ts'
import type { Act, Phrase } from './parsed-text.ts'

const ORDINAL = `(${ORDINALS.join('|')}|[1-9]\\d*(?:st|nd|rd|th))`
const ORDINAL_FIRST = new RegExp(`^(the\\s+)?${ORDINAL}\\s+(?!(?:from|to)\\s)`)
const ORDINAL_WITHIN = new RegExp(`\\sthe\\s+${ORDINAL}(?=\\s)`, 'i')
const ORDINAL_LAST = new RegExp(`\\s((?:for\\s+)?(?:the|a))\\s+${ORDINAL}\\s+(time)$`)
const PARTY = /\s(from|to)\s+(\p{L}[\p{L}\d_-]*(?: \d+)?)$/u

function readPhrase(reader: LineReader): Phrase {
  const first = (reader.take(ORDINAL_LAST, 'keyword', 'keyword', 'keyword') ??
    reader.take(ORDINAL_FIRST, 'keyword', 'keyword'))?.[2]
  if (!first) reader.take(/^(the)\s/, 'keyword')
  const within = first ? null : ORDINAL_WITHIN.exec(reader.rest)
  const ordinal = (first ?? within?.[1] ?? 'first').toLowerCase()
  const rest = (): string => reader.rest.replace(within?.[0] ?? '', '')
  // “The first” may be a sentence's own words, as in “P1 takes the first job”.
  const whole = ordinal === 'first' ? reader.rest : rest()
  const parties: { from?: string; to?: string } = {}
  for (let i = 0; i < 2; i++) {
    const [, side, name = ''] = reader.take(PARTY, 'keyword', 'machine') ?? []
    if (side) parties[side.toLowerCase() as 'from' | 'to'] = name
  }
  const nth = ORDINALS.indexOf(ordinal) + 1 || Number.parseInt(ordinal, 10)
  return { nth, words: rest(), ...parties, whole }
}

const NUMBER = '[+−–-]?[\\d.][\\d.,]*'
const LENGTH = new RegExp(
  `(?:^|\\s)(?:(by|for)\\s+(${NUMBER}\\s*\\p{L}*)|(${NUMBER}\\s*${TIME_UNIT}))$`,
  'u',
)
const QUANTITY = new RegExp(
  `(?:^|\\s)(?:((?:down\\s+)?to|by|at|block)\\s+)?(${NUMBER})\\s*(%|m|metres?|meters?|slots?|ppm)?$`,
)

/** Takes the amount from the line's end, and writes it as a link does. */
function readAmount(reader: LineReader, action: FaultName): { amount?: string } | string {
  const { unit } = ACTION_TABLE[action].amount ?? {}
  // In a label such as `x=1`, the sign is no amount's.
  const isLabel = actsOn(action, 'message') && !/^[^\s=]*[/*][^=]*=/.test(reader.rest)
  const exact = isLabel ? null : reader.take(/=\s*([^=]*)$/, 'number')
  if (exact) return { amount: exact[1] ?? '' }
  if (!unit) return {}
  const match = reader.take(unit === 'us' ? LENGTH : QUANTITY, 'keyword', 'number', 'number')
  if (!match) return {}
  const written = (match[2] ?? match[3] ?? '').replace(/^[−–]/, '-')
  if (unit !== 'us') return { amount: `${written}${match[3] === '%' ? '%' : ''}` }
  const ns = readDuration(written.replace(/^[+-]/, ''))
  return typeof ns === 'string' ? ns : { amount: `${written.startsWith('-') ? '-' : ''}${ns}ns` }
}

const incomplete = (action: FaultName): string =>
  `this line is incomplete; write it as in “${FAULT_EXAMPLES[action]}”`

function readFault(reader: LineReader, action: FaultName): Act | string {
  const read = readAmount(reader, action)
  if (typeof read === 'string') return read
  const { amount } = ACTION_TABLE[action]
  const isBeforeSending = action === 'pause' && /\sbefore\s+it\s+sends\b/i.test(reader.rest)
  if (((amount && !amount.optional) || isBeforeSending) && !read.amount) return incomplete(action)
  if (isBeforeSending) {
    const [, from = ''] = reader.take(/^(.*?)\s+(before\s+it\s+sends)/, 'machine', 'keyword') ?? []
    return reader.rest
      ? { kind: 'strike', action: 'stall', message: { ...readPhrase(reader), from }, ...read }
      : { kind: 'fault', action: 'stall', target: from, ...read }
  }
  if (!reader.rest && !actsOn(action, 'network')) return incomplete(action)
  if (actsOn(action, 'message'))
    return { kind: 'strike', action, message: readPhrase(reader), ...read }
  return { kind: 'fault', action, target: reader.take(/^(.*)/, 'machine')?.[1] ?? '', ...read }
}

function readWait(reader: LineReader): Act | string {
  const isUntil = reader.take(/^(until|till|for)(?:\s|$)/, 'keyword') !== null
  if (!reader.rest) return 'write how long to wait, as in “wait 20 ms” or “wait until S executes”'
  if (!/^[\d.-][\d., ]*\S*$/.test(reader.rest) && (isUntil || /^\D.* /.test(reader.rest)))
    return { kind: 'until', event: readPhrase(reader) }
  const ns = readDuration(reader.take(/^(.*)/, 'number')?.[1] ?? '')
  return typeof ns === 'string' ? ns : { kind: 'wait', ns }
}

/** `isMachine` says that the first word is a machine's name, whatever else it could mean. A string says what is wrong. */
export function readAct(reader: LineReader, isMachine: boolean): Act | string {
  const { word } = reader
  const action = faultNamed(word)
  if (isMachine || !(action || word === 'wait' || word === 'release')) {
    const machine = reader.take(/^([^\s:$]*):?\s*(?:\$(?=\s))?/, 'machine')?.[1] ?? ''
    return { kind: 'operation', machine, text: trimmedLine(reader.rest) }
  }
  reader.takeWord('keyword')
  reader.take(/[\s.;]+$/)
  if (action) return readFault(reader, action)
  return word === 'wait' ? readWait(reader) : { kind: 'release', message: readPhrase(reader) }
}
