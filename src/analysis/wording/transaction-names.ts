/**
 * What the page calls a distributed transaction. Its id, such as `T50`, comes from its start time. The page shows the
 * user's name for it instead, or else counts from `T1`.
 */

import { cached } from '../../base/cached.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { isWholeTransaction } from '../../systems/transactions/records.ts'
import { indexesOf, recordsOf } from '../lesson/records.ts'

const idsOf = cached(
  (trace: Trace): ReadonlySet<string> =>
    new Set(recordsOf(trace, ['change:branchState']).map(({ name }) => name)),
)

/** The transactions of a scenario's setup are `T0`, `T0#2` and so on, so that its figure begins with `T1`. */
export const OF_SETUP = 'T0'

/** The first few of `T1`, `T2` and so on that are not taken. */
function freeNumbers(count: number, isTaken: (name: string) => boolean): string[] {
  const names: string[] = []
  for (let n = 1; names.length < count; n++) if (!isTaken(`T${n}`)) names.push(`T${n}`)
  return names
}

/**
 * By the process that runs it. A whole transaction is numbered when the user asks for it, and so before it has an id.
 * The lesson's transactions that began before the user's first request keep the first numbers.
 */
export const wholeTransactionNames = cached((trace: Trace): ReadonlyMap<EntityId, string> => {
  const requests = recordsOf(trace, ['userAsked'])
  const asked = requests.filter(({ request }) => isWholeTransaction(request))
  const earlier = new Set(
    recordsOf(trace, ['change:branchState'])
      .filter(({ index }) => index < (requests[0]?.index ?? 0))
      .map(({ name }) => name),
  ).size
  const names = freeNumbers(earlier + asked.length, (name) => idsOf(trace).has(name))
  const inSetup = asked.filter(({ time }) => time < trace.setupEndNs).length
  return new Map(
    asked.map(({ entity }, i) => [
      entity,
      i < inSetup ? OF_SETUP : (names[earlier + i - inSetup] as string),
    ]),
  )
})

/** By id. A name that is used again becomes `T#2`. */
const userNamesOf = cached((trace: Trace): ReadonlyMap<string, string> => {
  const names = new Map<string, string>()
  const uses = new Map<string, number>()
  for (const { transaction, entity, label: given } of recordsOf(trace, ['userBegan'])) {
    const label = wholeTransactionNames(trace).get(entity) ?? given
    const nth = (uses.get(label) ?? 0) + 1
    uses.set(label, nth)
    names.set(`T${transaction}`, nth > 1 ? `${label}#${nth}` : label)
  }
  return names
})

/** An id, and the path of a child below it. An entity's name, such as `P1/T50`, does not match. */
const PATH = /(?<![\w/])(T\d+)((?:\.\d+)*)\b/g

/** The user calls the first child of `T` `T1`. */
const userPath = (trace: Trace, id: string, below: string): string | undefined =>
  userNamesOf(trace)
    .get(id)
    ?.replace(/^\w+/, (top) => top + below.replaceAll('.', ''))

/** Replaces ids such as `T50` and `T50.1` in a text by the user's names, `T` and `T1`. */
export function userNames({ trace }: { readonly trace: Trace }): (text: string) => string {
  return (text) => text.replace(PATH, (path, id, below) => userPath(trace, id, below) ?? path)
}

/** By id. The user's T and U are not counted, so that they do not change the number of the lesson's own transaction. */
const namesOf = cached((trace: Trace): ReadonlyMap<string, string> => {
  // A shell's transactions have names already.
  if (indexesOf(trace, 'changeProposed').length > 0) return new Map()
  const users = userNamesOf(trace)
  const children = recordsOf(trace, ['treeNodeBegun']).flatMap(({ label }) => {
    const name = userNames({ trace })(label)
    return name === label ? [] : name
  })
  const ids = [...idsOf(trace)].filter((id) => !users.has(id))
  const wholes = new Set(wholeTransactionNames(trace).values())
  const free = freeNumbers(ids.length, (name) => wholes.has(name))
  const numbers = ids.map((id, i) => [id, free[i] as string] as const)
  // Ids stay if a number is also the name of a user's child, or if a name could be taken for an id.
  const isTaken = numbers.some(([, name]) => children.includes(name))
  const names = new Map([...(isTaken ? [] : numbers), ...users])
  return [...names.values(), ...children].some((name) => names.has(name)) ? new Map() : names
})

function nameOfPath(trace: Trace, id: string, below: string): string {
  return userPath(trace, id, below) ?? (namesOf(trace).get(id) ?? id) + below
}

export const hasNumbers = (trace: Trace): boolean => trace.isWhole && namesOf(trace).size > 0

/** Replaces the ids in a text, or in all texts of plain data. */
export function replaceTransactionIds<T>(trace: Trace, value: T): T {
  if (!hasNumbers(trace)) return value
  if (typeof value === 'string')
    return value.replace(PATH, (_, id, below) => nameOfPath(trace, id, below)) as T
  if (Array.isArray(value)) return value.map((each) => replaceTransactionIds(trace, each)) as T
  if (value?.constructor !== Object) return value
  const entries = Object.entries(value).map(([key, each]) => [
    key,
    replaceTransactionIds(trace, each),
  ])
  return Object.fromEntries(entries)
}

const idsByName = cached(
  (trace: Trace): ReadonlyMap<string, string> =>
    new Map([...namesOf(trace), ...userNamesOf(trace)].map(([id, name]) => [name, id])),
)

/** Whether a teacher's pattern has an id or its beginning. `T1*` has a name, and must not find the id `T150`. */
export const mentionsId = (trace: Trace, pattern: string): boolean =>
  pattern.match(/\bT\d+/g)?.some((word) => !idsByName(trace).has(word)) ?? false

/** A label with ids in place of names, as stored steps may quote it. */
export const withIds = (trace: Trace, label: string): string =>
  label.replace(/\w+(?:#\d+)?/g, (word) => idsByName(trace).get(word) ?? word)

/** `UPDATE` for `UPDATE T1`, and `voting` for `voting on T1`. Stored steps may quote a label from before it had the name. */
export function withoutName(trace: Trace, label: string): string {
  const ids = idsByName(trace)
  if (ids.size === 0) return label
  return label.replace(/(?: on)? (\S+)$/, (ending, word) => (ids.has(word) ? '' : ending))
}

/** `T1`, `T1 retry`, `T1 retry 2`. The spaces do not break, so a label that is cut to its first word keeps the whole name. */
export const withRetry = (name: string, retries: number): string =>
  [name, 'retry', retries].slice(0, retries + 1).join('\u00a0')

/** Stored steps know a retry by the name of its first attempt. */
export const withoutRetry = (label: string): string => label.replace(/\u00a0retry(\u00a0\d+)?/, '')
