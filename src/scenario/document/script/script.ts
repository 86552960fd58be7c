/**
 * The schema of the `script` program: system calls as data, so that a user's scenario needs no code. Each operation is
 * an object with one verb. Values may be bound to parameters and processes are named; binding turns them into
 * ScriptOps (simulation/trace/script.ts).
 */

import * as v from 'valibot'
import { byteLength } from '../../../base/byte-length.ts'
import { GRANT_RIGHTS, MESSAGE_PARTS, SCOPES } from '../../../simulation/trace/script.ts'
import {
  bound,
  camel,
  comparator,
  hasKey,
  isType,
  list,
  milliseconds,
  number,
  objectOf,
  oneOf,
  parameterValue,
  processPath,
  refused,
  required,
  type Schema,
  table,
  text,
  variant,
  wholeNumber,
} from '../schema/base-schemas.ts'
import { assignments, expression, line, messageFields } from '../schema/expression-schema.ts'
import { neverAssigned, neverAssignedProblem, segmentsOf, sizeOf } from './script-contents.ts'
import { unknownOperation } from './unknown-operation.ts'

export const SCRIPT_DEPTH_MAX = 8
export const SCRIPT_OPS_MAX = 2000
/** The bytes of a 32-byte message that are available for text. */
export const MESSAGE_BYTES = 24
/** The kernel's limit on the total size of a process's segments. */
export const SEGMENT_BYTES = 16 * 1024 * 1024

type Loose = Schema<unknown>
const yes = v.literal(true, 'must be true')
const messageText = v.pipe(
  text(MESSAGE_BYTES, 0),
  v.check((words) => byteLength(words) <= MESSAGE_BYTES, `must be at most ${MESSAGE_BYTES} bytes`),
)
const messagePart = oneOf(MESSAGE_PARTS)
const variable = objectOf({ variable: camel })
const reply = objectOf({ reply: messagePart })
const received = objectOf({ received: messagePart })
const computed = objectOf({ expr: expression })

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
const times = operand(bound(wholeNumber(0, 1_000_000)))
const duration: Loose = variant(
  [[hasKey('micros'), objectOf({ micros: operand(bound(number(0, 1e12))) })]],
  objectOf({ ms: operand(bound(number(0, 1e9))) }),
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
    [hasKey('received'), objectOf({ received: v.literal('from', 'must be "from"') })],
  ],
  objectOf({ process: bound(processPath) }),
)

const compared = { is: comparator, value: anyValue }
const condition: Loose = variant(
  [
    [isType('string'), expression],
    [hasKey('reply'), objectOf({ reply: messagePart, ...compared })],
    [hasKey('received'), objectOf({ received: messagePart, ...compared })],
  ],
  objectOf({ variable: camel, ...compared }),
)

const messageContents = { message: v.exactOptional(messageValue), value: v.exactOptional(anyValue) }
const ops: Schema<readonly unknown[]> = list(
  v.lazy(() => operation),
  SCRIPT_OPS_MAX,
)
const bytes = operand(bound(wholeNumber(0, SEGMENT_BYTES)))
const byteRange = {
  segment: camel,
  at: v.exactOptional(operand(bound(wholeNumber(0, 0xffff_ffff)))),
  bytes: v.exactOptional(bytes),
}
const move = objectOf({ with: v.exactOptional(target), ...byteRange })
const grant = objectOf({ segment: camel, rights: oneOf(GRANT_RIGHTS) })
/** The object of a transactional operation, which must fit in a message beside an amount. */
const named = v.pipe(text(12), v.regex(/^\S+$/, 'must be one word'))
const ofTransaction = objectOf({ at: target, transaction: anyValue })
const pidScope = { logicalId: wholeNumber(1, 65_535), scope: oneOf(SCOPES) }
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

/** A new operation needs an entry here, a type in simulation/trace/script.ts and a case in the interpreter. */
export const VERBS = {
  send: objectOf({
    send: required(
      objectOf({ to: target, ...messageContents, grant: v.exactOptional(grant) }),
      'Sends a message and waits for the reply; `as` stores the reply’s value. `grant` lets the receiver `read`, `write` or do `both` with a segment until it replies.',
    ),
    as: v.exactOptional(camel),
  }),
  receive: objectOf({
    receive: required(
      variant(
        [[isTrue, yes]],
        objectOf({ as: v.exactOptional(camel), timeoutMs: v.exactOptional(timeoutMs) }),
      ),
      'Waits for a `send`; `as` stores its value. After `timeoutMs` it runs `timeout` instead. `{ receive: true }` stores nothing.',
    ),
    timeout: v.exactOptional(ops),
  }),
  reply: objectOf({
    reply: required(
      objectOf({ to: v.exactOptional(target), ...messageContents }),
      'Replies to `to`, by default the sender of the last message received.',
    ),
  }),
  post: objectOf({
    post: required(
      objectOf({ to: expression, message: postName, with: v.exactOptional(messageFields) }),
      'Sends a one-way message and continues.',
    ),
  }),
  take: objectOf({
    take: required(
      variant([[isTrue, yes]], objectOf({ timeoutMs })),
      'Waits for a posted message and runs its entry of `on`, or `timeout` after `timeoutMs`. `{ take: true }` waits without limit.',
    ),
    on: v.exactOptional(table(postName, ops)),
    timeout: v.exactOptional(ops),
  }),
  compute: objectOf({ compute: required(duration, 'Uses the processor for `ms` or `micros`.') }),
  sleep: objectOf({
    sleep: required(duration, 'Waits for `ms` or `micros` without using the processor.'),
  }),
  repeat: objectOf({
    repeat: required(
      objectOf({ times, do: ops }),
      'Repeats the operations, at most 1,000,000 times.',
    ),
  }),
  while: objectOf({
    while: required(condition, 'Repeats the operations while the condition holds.'),
    do: ops,
  }),
  when: objectOf({
    when: required(condition, 'Runs `do` if the condition holds, otherwise `else`.'),
    do: ops,
    else: v.exactOptional(ops),
  }),
  for: objectOf({
    for: required(camel, 'Runs `do` with the variable `for` set to each item of the list `in`.'),
    in: expression,
    do: ops,
  }),
  let: objectOf({
    let: required(assignments, 'Assigns expressions in order: `a = 1; list[2] = a`.'),
  }),
  set: objectOf({
    set: required(
      variant(
        [[hasKey('from'), objectOf({ variable: camel, from: anyValue })]],
        objectOf({ variable: camel, value: anyValue }),
      ),
      'Sets a variable to `value`, or copies another value given as `from`.',
    ),
  }),
  add: objectOf({
    add: required(objectOf({ variable: camel, by: amount }), 'Adds to a variable.'),
  }),
  random: objectOf({
    random: required(
      objectOf({ below: operand(bound(wholeNumber(1, 0xffff_ffff))), as: camel }),
      'Stores an integer from 0 to `below` − 1, drawn from the run’s seed.',
    ),
  }),
  save: objectOf({
    save: required(list(camel, 16, 1), 'Writes a list of variables to stable storage.'),
  }),
  setPid: objectOf({
    setPid: required(
      objectOf(pidScope),
      'Registers this process under a number, 1 to 65,535, for its own machine (`local`), for others (`remote`) or for `both`.',
    ),
  }),
  getPid: objectOf({
    getPid: required(
      objectOf({ ...pidScope, as: camel }),
      'Looks up the process registered under a number; with `remote` or `both` it asks the network.',
    ),
  }),
  destroy: objectOf({
    destroy: required(target, 'Kills a process, or the other members of a group.'),
  }),
  suspend: objectOf({
    suspend: required(
      target,
      'Stops a process, or the other members of a group; `as` stores `replied` or the error.',
    ),
    as: v.exactOptional(camel),
  }),
  resume: objectOf({
    resume: required(
      target,
      'Resumes a suspended process or group; `as` stores `replied` or the error.',
    ),
    as: v.exactOptional(camel),
  }),
  createGroup: objectOf({
    createGroup: required(
      objectOf({
        as: camel,
        restricted: v.exactOptional(v.boolean('must be true or false')),
        local: v.exactOptional(v.boolean('must be true or false')),
      }),
      'Creates a group and stores its identifier, or 0 if none is free. `restricted` admits only the same user’s processes, `local` only this machine’s.',
    ),
  }),
  joinGroup: objectOf({
    joinGroup: required(
      objectOf({ group: target, as: v.exactOptional(camel) }),
      'Joins a group; `as` stores `joined` or the error.',
    ),
  }),
  leaveGroup: objectOf({ leaveGroup: required(target, 'Leaves a group.') }),
  queryGroup: objectOf({
    queryGroup: required(
      objectOf({ group: target, as: camel }),
      'Stores 1 if a member of the group answers, otherwise 0.',
    ),
  }),
  getReply: objectOf({
    getReply: required(
      objectOf({ ms: operand(bound(number(0, 1e9))) }),
      'Waits up to `ms` for the next reply to the last group Send; on timeout `result` is `none`.',
    ),
  }),
  allocate: objectOf({
    allocate: required(
      objectOf({ as: camel, bytes, text: v.exactOptional(text(MESSAGE_BYTES)) }),
      'Allocates a named memory segment, filled with zeros or with `text` repeated.',
    ),
  }),
  moveTo: objectOf({
    moveTo: required(
      move,
      'Copies a segment into the one that was granted, starting at offset `at`; by default all that fits, to the last sender. `as` stores `done` or the error.',
    ),
    as: v.exactOptional(camel),
  }),
  moveFrom: objectOf({
    moveFrom: required(move, 'Copies what was granted into a segment of this script.'),
    as: v.exactOptional(camel),
  }),
  receiveWithSegment: objectOf({
    receiveWithSegment: required(
      objectOf({ segment: camel, as: v.exactOptional(camel) }),
      'Waits for a message and takes the data sent with it; `as` stores the number of bytes.',
    ),
  }),
  replyWithSegment: objectOf({
    replyWithSegment: required(
      objectOf({ to: v.exactOptional(target), ...messageContents, ...byteRange }),
      'Replies, and copies data into the segment that was granted.',
    ),
  }),
  forward: objectOf({
    forward: required(
      objectOf({ to: target, of: v.exactOptional(target), ...messageContents }),
      'Forwards a message on behalf of its sender, unchanged unless `message` or `value` is given.',
    ),
  }),
  begin: objectOf({
    begin: required(
      objectOf({ at: target, as: camel }),
      'Begins a transaction at a `transaction-server` and stores its number, or `refused`.',
    ),
  }),
  write: objectOf({
    write: required(
      objectOf({ at: target, transaction: anyValue, label: named, by: amount }),
      'Adds `by` to the value named `label`, within a transaction; `as` stores the new value, or `refused`.',
    ),
    as: v.exactOptional(camel),
  }),
  readLabel: objectOf({
    readLabel: required(
      objectOf({ at: target, label: named }),
      'Reads the value named `label`, outside any transaction.',
    ),
    as: v.exactOptional(camel),
  }),
  commit: objectOf({
    commit: required(
      ofTransaction,
      'Commits; `as` stores `committed`, `aborted`, `refused` (no such transaction) or `unknown` (no answer).',
    ),
    as: v.exactOptional(camel),
  }),
  abort: objectOf({
    abort: required(ofTransaction, 'Aborts the transaction; results as for `commit`.'),
    as: v.exactOptional(camel),
  }),
  show: objectOf({
    show: required(
      objectOf({
        rows: v.exactOptional(list(camel, 8)),
        status: v.exactOptional(camel),
        bars: v.exactOptional(list(text(40), 8)),
        processes: v.exactOptional(list(camel, 16)),
      }),
      'Chooses the variables that the Lesson view displays.',
    ),
  }),
  mark: objectOf({
    mark: required(
      line,
      'Labels this instant in the sequence diagram; `{value:clock}` inserts an expression.',
    ),
  }),
  log: objectOf({
    log: required(
      line,
      'Logs a line in the trace and in the `notes` of `sim run`; `{value:clock}` inserts an expression.',
    ),
  }),
  note: objectOf({
    note: required(text(120), 'Logs a line exactly as it is written; it can serve as a comment.'),
  }),
  executed: objectOf({
    executed: required(yes, 'Marks the request as executed, for the checks that count executions.'),
  }),
  exit: objectOf({ exit: required(yes, 'Ends the process.') }),
} as const satisfies Record<string, Loose>

const verbs = Object.keys(VERBS) as readonly (keyof typeof VERBS)[]
const noVerb: Loose = refused((input) => unknownOperation(input, verbs))
export const operation: Loose = variant(
  verbs.map((verb) => [hasKey(verb), VERBS[verb]] as const),
  noVerb,
)

/** A script's operations in a document. Process names are parsed to `{ process }`. */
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
    (input) => neverAssigned(input) === undefined,
    ({ input }) => neverAssignedProblem(input),
  ),
)
