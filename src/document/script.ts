/**
 * The `script` program in a document: system calls as data, so that a teacher's own scenario needs no code. Every
 * operation is an object with one verb. Here any value may still be bound to a parameter, and a process is called by
 * its name; what the program is given in the end is a list of ScriptOps (trace/script.ts).
 */

import * as v from 'valibot'
import { parseAssignments } from '../trace/expression/parse.ts'
import { GRANT_RIGHTS, MESSAGE_PARTS, SCOPES } from '../trace/script.ts'
import { assignments, expression, line, messageFields, syntaxProblem } from './expression-schema.ts'
import { nearest } from './nearest.ts'
import { shown } from './refusal.ts'
import { commentHint } from './repair-hints.ts'
import {
  bound,
  camel,
  comparator,
  hasKey,
  isType,
  list,
  milliseconds,
  number,
  oneOf,
  parameterValue,
  part,
  processPath,
  refused,
  type Schema,
  table,
  text,
  variant,
  whole,
} from './words.ts'

export const SCRIPT_DEPTH_MAX = 8
export const SCRIPT_OPS_MAX = 2000
/** What a 32-byte message has left for words. */
export const MESSAGE_BYTES = 24
/** What a process may have in all, bytes; as the kernel has it. */
export const SEGMENT_BYTES = 16 * 1024 * 1024

/** UTF-8 length; a script's message has room for few bytes, and text is not always one byte a letter. */
export function byteLength(words: string): number {
  let bytes = 0
  for (const letter of words) {
    const code = letter.codePointAt(0) as number
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4
  }
  return bytes
}

type Loose = Schema<unknown>
const yes = v.literal(true, 'must be true')
const messageText = v.pipe(
  text(MESSAGE_BYTES, 0),
  v.check((words) => byteLength(words) <= MESSAGE_BYTES, `must be at most ${MESSAGE_BYTES} bytes`),
)
const messagePart = oneOf(MESSAGE_PARTS)
const variable = part({ variable: camel })
const reply = part({ reply: messagePart })
const received = part({ received: messagePart })
const computed = part({ expr: expression })

function operand(constant: Loose): Loose {
  return variant(
    [
      [hasKey('variable'), variable],
      [hasKey('reply'), reply],
      [hasKey('received'), received],
      [hasKey('expr'), computed],
    ],
    constant,
  )
}
export const anyValue = operand(bound(parameterValue))
const messageValue = operand(variant([[isType('string'), messageText]], bound(parameterValue)))
const amount = operand(bound(number(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)))
const times = operand(bound(whole(0, 1_000_000)))
const duration: Loose = variant(
  [[hasKey('micros'), part({ micros: operand(bound(number(0, 1e12))) })]],
  part({ ms: operand(bound(number(0, 1e9))) }),
)

/** A name in quotes says the same as `{ process: name }`. */
const byName = v.pipe(
  processPath,
  v.transform((process) => ({ process })),
)
export const target: Loose = variant(
  [
    [isType('string'), byName],
    [hasKey('expr'), computed],
    [hasKey('variable'), variable],
    [hasKey('received'), part({ received: v.literal('from', 'must be "from"') })],
  ],
  part({ process: bound(processPath) }),
)

const compared = { is: comparator, value: anyValue }
const condition: Loose = variant(
  [
    [isType('string'), expression],
    [hasKey('reply'), part({ reply: messagePart, ...compared })],
    [hasKey('received'), part({ received: messagePart, ...compared })],
  ],
  part({ variable: camel, ...compared }),
)

const letter = { message: v.exactOptional(messageValue), value: v.exactOptional(anyValue) }
const ops: Schema<readonly unknown[]> = list(
  v.lazy(() => operation),
  SCRIPT_OPS_MAX,
)
const bytes = operand(bound(whole(0, SEGMENT_BYTES)))
const stretch = {
  segment: camel,
  at: v.exactOptional(operand(bound(whole(0, 0xffff_ffff)))),
  bytes: v.exactOptional(bytes),
}
const move = part({ with: v.exactOptional(target), ...stretch })
const grant = part({ segment: camel, rights: oneOf(GRANT_RIGHTS) })
/** What an operation of a transaction is on, in a message of 24 bytes beside an amount. */
const named = v.pipe(text(12), v.regex(/^\S+$/, 'must be one word'))
const ofTransaction = part({ at: target, transaction: anyValue })
const pidScope = { logicalId: whole(1, 65_535), scope: oneOf(SCOPES) }
/** It does not end in a digit, because messages are numbered: `P1.node/REQUEST2`. */
const postName = v.pipe(
  v.string('must be text in quotes'),
  v.regex(
    /^[A-Z](?:[A-Z0-9-]{0,22}[A-Z])?$/,
    'must be at most 24 capital letters, digits and hyphens, with a letter first and last',
  ),
)
const timeoutMs = variant([[isType('string'), expression]], bound(milliseconds))
const isTrue = (input: unknown): boolean => input === true

/** One row a verb: a later operation is a row here, a type above and a case of the interpreter. */
export const VERBS = {
  send: part({
    send: part({ to: target, ...letter, grant: v.exactOptional(grant) }),
    as: v.exactOptional(camel),
  }),
  receive: part({
    receive: variant(
      [[isTrue, yes]],
      part({ as: v.exactOptional(camel), timeoutMs: v.exactOptional(timeoutMs) }),
    ),
    timeout: v.exactOptional(ops),
  }),
  reply: part({ reply: part({ to: v.exactOptional(target), ...letter }) }),
  post: part({
    post: part({ to: expression, message: postName, with: v.exactOptional(messageFields) }),
  }),
  take: part({
    take: variant([[isTrue, yes]], part({ timeoutMs })),
    on: v.exactOptional(table(postName, ops)),
    timeout: v.exactOptional(ops),
  }),
  compute: part({ compute: duration }),
  sleep: part({ sleep: duration }),
  repeat: part({ repeat: part({ times, do: ops }) }),
  while: part({ while: condition, do: ops }),
  when: part({ when: condition, do: ops, else: v.exactOptional(ops) }),
  for: part({ for: camel, in: expression, do: ops }),
  let: part({ let: assignments }),
  set: part({
    set: variant(
      [[hasKey('from'), part({ variable: camel, from: anyValue })]],
      part({ variable: camel, value: anyValue }),
    ),
  }),
  add: part({ add: part({ variable: camel, by: amount }) }),
  random: part({ random: part({ below: operand(bound(whole(1, 0xffff_ffff))), as: camel }) }),
  save: part({ save: list(camel, 16, 1) }),
  setPid: part({ setPid: part(pidScope) }),
  getPid: part({ getPid: part({ ...pidScope, as: camel }) }),
  destroy: part({ destroy: target }),
  suspend: part({ suspend: target, as: v.exactOptional(camel) }),
  resume: part({ resume: target, as: v.exactOptional(camel) }),
  createGroup: part({
    createGroup: part({
      as: camel,
      restricted: v.exactOptional(v.boolean('must be true or false')),
      local: v.exactOptional(v.boolean('must be true or false')),
    }),
  }),
  joinGroup: part({ joinGroup: part({ group: target, as: v.exactOptional(camel) }) }),
  leaveGroup: part({ leaveGroup: target }),
  queryGroup: part({ queryGroup: part({ group: target, as: camel }) }),
  getReply: part({ getReply: part({ ms: operand(bound(number(0, 1e9))) }) }),
  allocate: part({
    allocate: part({ as: camel, bytes, text: v.exactOptional(text(MESSAGE_BYTES)) }),
  }),
  moveTo: part({ moveTo: move, as: v.exactOptional(camel) }),
  moveFrom: part({ moveFrom: move, as: v.exactOptional(camel) }),
  receiveWithSegment: part({
    receiveWithSegment: part({ segment: camel, as: v.exactOptional(camel) }),
  }),
  replyWithSegment: part({
    replyWithSegment: part({ to: v.exactOptional(target), ...letter, ...stretch }),
  }),
  forward: part({ forward: part({ to: target, of: v.exactOptional(target), ...letter }) }),
  begin: part({ begin: part({ at: target, as: camel }) }),
  write: part({
    write: part({ at: target, transaction: anyValue, label: named, by: amount }),
    as: v.exactOptional(camel),
  }),
  readLabel: part({ readLabel: part({ at: target, label: named }), as: v.exactOptional(camel) }),
  commit: part({ commit: ofTransaction, as: v.exactOptional(camel) }),
  abort: part({ abort: ofTransaction, as: v.exactOptional(camel) }),
  show: part({
    show: part({
      rows: v.exactOptional(list(camel, 8)),
      status: v.exactOptional(camel),
      bars: v.exactOptional(list(text(40), 8)),
      processes: v.exactOptional(list(camel, 16)),
    }),
  }),
  mark: part({ mark: line }),
  log: part({ log: line }),
  note: part({ note: text(120) }),
  executed: part({ executed: yes }),
  exit: part({ exit: yes }),
} as const satisfies Record<string, Loose>

const verbs = Object.keys(VERBS) as readonly (keyof typeof VERBS)[]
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
const noVerb: Loose = refused((input) => {
  const [word = ''] = typeof input === 'object' && input !== null ? Object.keys(input) : []
  const advice = commentHint(word) ?? INSTEAD.find(([pattern]) => pattern.test(word))?.[1]
  const near = advice ? `; ${advice}` : nearest(word, verbs)
  return near === ''
    ? `must be an operation: one of ${verbs.join(', ')}`
    : `must be an operation, not ${shown(word)}${near}`
})
export const operation: Loose = variant(
  verbs.map((verb) => [hasKey(verb), VERBS[verb]] as const),
  noVerb,
)

/** Operations in all, and how deep they nest. */
export function sizeOf(input: unknown): { count: number; depth: number } {
  if (!Array.isArray(input)) return { count: 0, depth: 0 }
  let count = 0
  let depth = 0
  for (const item of input) {
    count++
    for (const inner of innerOps(item)) {
      const size = sizeOf(inner)
      count += size.count
      depth = Math.max(depth, size.depth)
    }
  }
  return { count, depth: depth + 1 }
}

function innerOps(item: unknown): readonly unknown[] {
  if (typeof item !== 'object' || item === null) return []
  const { do: body, else: other, repeat, on, timeout } = item as Record<string, unknown>
  const repeated =
    typeof repeat === 'object' && repeat !== null ? (repeat as { do?: unknown }).do : undefined
  const handlers = typeof on === 'object' && on !== null ? Object.values(on) : []
  return [body, other, repeated, timeout, ...handlers]
}

/** Segments by name: those that a script allocates, or those that it works with. */
function segmentsOf(input: unknown, which: 'had' | 'used'): readonly string[] {
  if (typeof input !== 'object' || input === null) return []
  return Object.entries(input).flatMap(([key, value]) => {
    if (key === 'allocate') return which === 'had' ? [(value as { as: string }).as] : []
    if (key === 'segment') return which === 'used' ? [value as string] : []
    return segmentsOf(value, which)
  })
}

function assignedBy(source: unknown): readonly string[] {
  const isValid = typeof source === 'string' && syntaxProblem(parseAssignments, source) === null
  return isValid ? parseAssignments(source).map(({ name }) => name) : []
}

/** Variables by name: those that some operation fills, or those that are read. */
export function variablesOf(input: unknown, which: 'filled' | 'read'): readonly string[] {
  if (typeof input !== 'object' || input === null) return []
  return Object.entries(input).flatMap(([key, value]) => {
    if (key === 'as' || key === 'for') return which === 'filled' ? [value as string] : []
    if (key === 'let') return which === 'filled' ? assignedBy(value) : []
    if (['save', 'rows', 'status', 'processes'].includes(key))
      return which === 'read' ? [value as string].flat() : []
    if (key === 'map') return []
    if (key === 'variable') return which === 'read' ? [value as string] : []
    if (key !== 'set' && key !== 'add') return variablesOf(value, which)
    const { variable: name, ...from } = value as { variable: string }
    return [...(which === 'filled' ? [name] : []), ...variablesOf(from, which)]
  })
}

/** A variable that nothing fills is 0 for ever, which nobody means: its name has a slip in it. */
function neverFilled(input: unknown): string | undefined {
  const filled = new Set(variablesOf(input, 'filled'))
  return variablesOf(input, 'read').find((name) => !filled.has(name))
}

function neverFilledProblem(input: unknown): string {
  const name = neverFilled(input) ?? ''
  return `reads the variable ${shown(name)}, which it never sets${nearest(name, variablesOf(input, 'filled'))}`
}

/** The operations of a script as a document holds them; names of processes come out as `{ process }`. */
export const scriptSchema: Schema<readonly unknown[]> = v.pipe(
  v.unknown(),
  v.check(Array.isArray, 'must be a list of operations'),
  v.check(
    (input) => sizeOf(input).count <= SCRIPT_OPS_MAX,
    `must have at most ${SCRIPT_OPS_MAX} operations in all`,
  ),
  v.check(
    (input) => sizeOf(input).depth <= SCRIPT_DEPTH_MAX,
    `must not nest operations deeper than ${SCRIPT_DEPTH_MAX}`,
  ),
  ops,
  v.check(
    (input) => segmentsOf(input, 'used').every((name) => segmentsOf(input, 'had').includes(name)),
    'must allocate each segment that it names',
  ),
  v.check(
    (input) => neverFilled(input) === undefined,
    ({ input }) => neverFilledProblem(input),
  ),
)
