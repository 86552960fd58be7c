/** A user's nested transactions, named as in textbooks: T12 is the second child of T1, the first child of T. */

import type { Call, Fate, Operations, Step, Turn } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  done,
  Emit,
  failed,
  joinWithAnd,
  Refuse,
  Settle,
  SharedMemory,
} from '../../../../simulation/kernel/api.ts'
import { beginAt, endAt } from '../commitment/client-calls.ts'
import { Attempt, type TripOptions } from './trip-client.ts'

const NAMES = 'T T1 T2 T3 T11 T12 T21 T22 T211 U U1 U2'.split(' ')
/** Each digit of a name stands for one level. */
const CHILDREN = [...'123456789'].map((digit) => `T${digit}`)
const POLL_NS = 10e6
const PROVISIONAL = 'has committed provisionally'
const ANCESTORS_DECIDE = 'a child’s commit counts only if all its ancestors commit'

interface Node {
  readonly name: string
  readonly tid: number
  readonly path: string
  readonly tree: Attempt
  /** How it has ended, as a predicate. */
  ending?: string
}

interface Context extends TripOptions, ReturnType<typeof memory> {
  readonly call: Call
  readonly turn: Turn
  /** The machines of the servers. */
  readonly places: readonly string[]
}

/** `calls` are those under way. */
const memory = () => ({ nodes: new Map<string, Node>(), calls: new Set<Call>() })
const nameIn = ({ args: [name = ''] }: Call): string => name
const lineageOf = (name: string): string[] => [...name].map((_, i) => name.slice(0, i + 1))
const descendants = ({ nodes }: Context, name: string): Node[] =>
  [...nodes.values()].filter((each) => each.name !== name && each.name.startsWith(name))

/** Frees the names of a top level and its descendants for a new transaction. */
function forgetIfEnded({ nodes }: Context, top: string): void {
  if (!nodes.get(top)?.ending) return
  for (const name of [...nodes.keys()]) if (name.startsWith(top)) nodes.delete(name)
}

/** A transaction's calls run in turn, and it ends only after those of its descendants. */
function* awaitTurn({ calls, call, turn }: Context, isEnd: boolean): Step {
  const name = nameIn(call)
  const isAhead = (other: Call, i: number, all: readonly Call[]): boolean =>
    nameIn(other) === name ? i < all.indexOf(call) : isEnd && nameIn(other).startsWith(name)
  const first = [...calls].find(isAhead)
  if (!first) return
  yield* Because(`postpones “${call.text}”`, `“${first.text}” is still under way`, 'postpones')
  turn.stepAside()
  while ([...calls].some(isAhead)) yield* Delay(POLL_NS)
}

function* perform(context: Context): Step<Fate | undefined> {
  const { call, nodes, nesting } = context
  const name = nameIn(call)
  const [parent, isEnd] = [name.slice(0, -1), call.name === 'commit' || call.name === 'abort']
  if (parent && !nesting) return yield* Refuse(call, 'a flat transaction has no children')
  yield* awaitTurn(context, isEnd)
  if (call.name === 'begin' && !parent) forgetIfEnded(context, name)
  const ended = lineageOf(name)
    .map((each) => nodes.get(each))
    .find((each) => each?.ending)
  if (ended)
    return yield* Refuse(
      call,
      `${ended.name} ${ended.ending}`,
      'a transaction that has ended can do nothing more',
    )
  const known = nodes.get(name)
  if (isEnd && !known) return yield* Refuse(call, `${name} is not open`)
  if (known && call.name === 'begin') return yield* Refuse(call, `${name} is open already`)
  const node = known ?? (yield* begin(context, name))
  if (!node)
    return yield* Settle(
      failed('not begun', `${name} cannot begin`),
      `cannot begin ${name}`,
      'its coordinator does not answer',
    )
  if (call.name === 'write') return yield* write(context, node)
  if (call.name === 'begin')
    return yield* Settle(
      done('begun', `${name} begins${parent && ` as a child of ${parent}`}`),
      `takes no lock for ${name}`,
      'a transaction locks an item only when it first writes it',
    )
  const child = descendants(context, name).find((each) => !each.ending)
  if (child && call.name === 'commit')
    return yield* Refuse(
      call,
      `${child.name} is still open`,
      'a parent commits only after all its children have ended',
    )
  return yield* end(context, node, call.name === 'commit')
}

/** It also begins the missing ancestors. */
function* begin(context: Context, name: string): Step<Node | undefined> {
  const above = name.slice(0, -1)
  const parent = above ? (context.nodes.get(above) ?? (yield* begin(context, above))) : undefined
  const tid = above ? parent?.tid : yield* beginAt(context.coordinator)
  if (!tid) return undefined
  if (!parent) yield* Emit('userBegan', { transaction: tid, label: name })
  const path = parent ? `${parent.path}.${name.at(-1)}` : `T${tid}`
  const node = { name, tid, path, tree: parent?.tree ?? new Attempt(context, tid, new Set()) }
  context.nodes.set(name, node)
  yield* Emit('treeNodeBegun', { depth: above.length, label: path })
  return node
}

function* write(context: Context, node: Node): Step<Fate> {
  const { call, calls, turn, places, self } = context
  const [{ name, path, tree }, place = ''] = [node, call.args[1]]
  const isDoomed = (): boolean =>
    [...calls].some((each) => each.name === 'abort' && name.startsWith(nameIn(each)))
  let hasWaited = false
  const value = yield* tree.write(path, places.indexOf(place), () => {
    hasWaited = true
    turn.stepAside()
    return !isDoomed()
  })
  if (typeof value === 'number') {
    yield* Emit('bookingMade', { client: self, label: `${path} ${place}` })
    return yield* Settle(
      done(
        `${value}`,
        `${name} books at ${place}${hasWaited ? ' after a wait' : ''}, and the tentative count is ${value}`,
      ),
      `gets ${place}’s lock for ${name}`,
      `no other transaction holds it${name[1] ? ', apart from ancestors' : ''}`,
    )
  }
  if (value === 'locked')
    return yield* Settle(
      { ...failed('locked', `${name} does not get the lock at ${place}`), isRefused: isDoomed() },
      `stops ${name}’s wait`,
      isDoomed()
        ? 'an abort has been asked for'
        : 'it retries a locked item only for a limited time',
    )
  const cause = `${place} ${value === 'silent' ? 'does not answer' : 'has aborted or forgotten the transaction'}`
  const ground = yield* Because(`aborts ${name}`, cause)
  yield* close(context, node, false)
  const sentence = `${name} cannot write at ${place}, and aborts${name[1] ? ' without its parent' : ''}`
  return { ...failed('aborted', sentence), restsOn: [ground] }
}

/** True if it commits. */
function* close(context: Context, node: Node, wantsCommit: boolean): Step<boolean> {
  const { name, tid, path, tree } = node
  node.ending = 'is ending'
  if (name[1]) {
    const commits = yield* tree.endChild(path, wantsCommit)
    node.ending = commits ? PROVISIONAL : 'has aborted'
  } else {
    const outcome = yield* endAt(context.coordinator, tid, wantsCommit, tree.sites)
    node.ending = `has ${outcome === 'unknown' ? 'ended' : outcome}`
  }
  if (node.ending.includes('committed')) return true
  for (const each of descendants(context, name)) each.ending = node.ending
  return false
}

/** The records tell the fate of a top level. */
function* end(context: Context, node: Node, wantsCommit: boolean): Step<Fate | undefined> {
  const { name, tid, tree } = node
  const parent = name.slice(0, -1)
  const below = joinWithAnd(
    descendants(context, name).flatMap((each) => (each.ending === PROVISIONAL ? each.name : [])),
  )
  if (!parent) {
    context.turn.report(null)
    yield* Emit('userAsked', { transaction: tid, request: context.call.text })
  }
  const mayCommit = !!parent || tree.isIntact
  const commits = yield* close(context, node, wantsCommit && mayCommit)
  if (wantsCommit && !commits && (parent || !mayCommit))
    yield* Because(
      `aborts ${name}`,
      'a server may have lost a booking, or kept one of an aborted child',
    )
  else if (below && !commits)
    yield* Because(`aborts ${below} too`, `${name} aborts and ${ANCESTORS_DECIDE}`, 'aborts below')
  else if (parent && commits)
    yield* Because(`passes ${name}’s locks to ${parent}`, ANCESTORS_DECIDE, 'passes locks')
  else if (parent) yield* Because(`keeps ${parent} open`, 'a child can abort without its parent')
  if (!parent) return undefined
  if (commits) return done('provisional', `${name} commits provisionally`)
  const sentence = `${name} aborts, ${below ? `although ${below} had committed provisionally` : `and ${parent} goes on`}`
  return (wantsCommit ? failed : done)('aborted', sentence)
}

/** Other calls see this one while it is under way. */
function* carryOut(context: Context): Step<Fate | undefined> {
  context.calls.add(context.call)
  const fate = yield* perform(context)
  context.calls.delete(context.call)
  return fate
}

/** Writes and commits in a new child of T, and begins a new T if the last one has ended. */
function* book(context: Context): Step<Fate | undefined> {
  const { call, calls, nodes } = context
  const [place = ''] = call.args
  if (![...calls].some((each) => nameIn(each).startsWith('T'))) forgetIfEnded(context, 'T')
  const name = CHILDREN.find((each) => !nodes.has(each))
  if (!name) return yield* Refuse(call, `T can have only ${CHILDREN.length} children here`)
  const step = (verb: string, ...args: string[]): Step<Fate | undefined> =>
    carryOut({ ...context, call: { ...call, name: verb, args } })
  const written = yield* step('write', name, place)
  if (written?.state !== 'done') return written
  const ended = yield* step('commit', name)
  if (ended?.state !== 'done') return ended
  return {
    ...done(`${name} is provisional`, `${name} books at ${place}, and commits provisionally`),
    words: `${name} committed provisionally`,
  }
}

export function userTrees(options: TripOptions): Operations {
  const places = options.participants.map((each) => options.namesOf(each)[0] ?? '')
  const transaction = { name: 'transaction', usual: 'T1', choices: NAMES }
  const server = { name: 'server', usual: places[0] ?? '', choices: places }
  return {
    offers: [
      { name: 'begin', label: 'Begin', entry: 'Begin {transaction}', args: [transaction] },
      {
        name: 'write',
        label: 'Write a booking',
        entry: 'Write a booking at {server}',
        summary: '{transaction} writes a booking at {server}',
        args: [transaction, server],
      },
      { name: 'commit', label: 'Commit', entry: 'Commit {transaction}', args: [transaction] },
      { name: 'abort', label: 'Abort', entry: 'Abort {transaction}', args: [transaction] },
      {
        name: 'book',
        label: 'Book in a subtransaction',
        entry: 'Book at {server} in a subtransaction',
        args: [server],
      },
    ],
    start: (self) =>
      function* (call, turn) {
        const shared = yield* SharedMemory(memory)
        const context = { ...options, ...shared, self, call, turn, places }
        return yield* (call.name === 'book' ? book : carryOut)(context)
      },
  }
}
