/** The operator, who moves all names of one server to the next in two steps: release, then take. */
import type {
  Arguments,
  Fate,
  Operations,
  Pid,
  Program,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  done,
  failed,
  Here,
  IfLost,
  joinWithAnd,
  machineOf,
  message,
  offer,
  Refuse,
  Result,
  Send,
  Settle,
  StableMemory,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { NAMES, namesIn } from './name-manager.ts'
import { Request } from './protocol.ts'

/** Names that one server has released and the next is to take. */
interface Move {
  /** It is unknown for names that were lost. */
  readonly from?: Pid
  readonly to: Pid
  readonly names: number
}

function* release(managers: readonly Pid[], place: number): Step<Move | null> {
  const from = managers[place % managers.length] as Pid
  const to = managers[(place + 1) % managers.length] as Pid
  const given = yield* Send(from, message(Request.giveUp))
  if (given.message) return { from, to, names: given.message.value }
  yield* Because('abandons the move', whyNoReply(given, from))
  return null
}

function* handOver({ from, to, names }: Move): Step<boolean> {
  const taken = yield* Send(to, message(Request.take, names))
  const [whose, released] = from
    ? [`${machineOf(from)}’s`, `${machineOf(from)} has released its names`]
    : ['the lost', 'no server has the names']
  if (taken.message)
    yield* Because(
      'completes the move',
      `${machineOf(to)} has taken over ${whose} names`,
    ).concludes()
  else yield* Because('cannot finish the move', `${released}, but ${whyNoReply(taken, to)}`)
  return !!taken.message
}

/** Moves names every so often, until a time is over. */
function* nameMover(managers: readonly Pid[], everyNs: number, forNs: number): Program {
  if (everyNs <= 0) return
  for (let n = 0; (n + 1) * everyNs < forNs; n++) {
    yield* Delay(everyNs)
    if (managers[n % managers.length] === managers[(n + 1) % managers.length]) return
    const move = yield* release(managers, n)
    if (move) yield* handOver(move)
  }
}

type NameOf = (server: Pid) => string

function* registerAll(managers: readonly Pid[], nameOf: NameOf): Step<Fate> {
  const missing: string[] = []
  for (const manager of managers) {
    const answer = yield* Send(manager, message(Request.register))
    if (answer.message?.code !== Result.ok) missing.push(nameOf(manager))
  }
  return missing.length > 0
    ? failed(
        `not confirmed by ${joinWithAnd(missing)}`,
        'Not every server confirms its registration',
      )
    : done('registered', 'Every server has registered its names')
}

interface Notes {
  unfinished: Move | null
  /** The server to which n0 was last moved. */
  ownerOfFirst?: Pid
}
const newNotes = (): Notes => ({ unfinished: null })

function* finish(notes: Notes, move: Move, nameOf: NameOf): Step<Fate> {
  const [from, to] = [move.from && nameOf(move.from), nameOf(move.to)]
  if (move.names === 0)
    return yield* Settle(
      done('nothing to move', `${from} has no files to move`),
      'abandons the move',
      `${from} has no names to release`,
    )
  notes.unfinished = move
  if (namesIn(move.names).includes(0)) notes.ownerOfFirst = move.to
  let isWaiting = true
  yield* IfLost(() => isWaiting && ['cannot finish the move', 'it stops before TAKE is answered'])
  if (yield* handOver(move)) notes.unfinished = null
  isWaiting = false
  const fate = notes.unfinished
    ? failed('unfinished', `The move ${from ? `from ${from} ` : ''}to ${to} is unfinished`)
    : done(`moved to ${to}`, `${from ? `${from}’s` : 'The lost'} files move to ${to}`)
  return { ...fate, restsOn: [yield* Here()] }
}

/** Gives a server the names that none has. Without every server's list, a name might get two owners. */
function* recover(notes: Notes, managers: readonly Pid[], to: Pid, nameOf: NameOf): Step<Fate> {
  let names = (1 << NAMES) - 1
  for (const manager of managers) {
    const answer = yield* Send(manager, message(Request.list))
    if (answer.message) names &= ~answer.message.value
    else
      return yield* Settle(
        failed('abandoned', 'The search for lost files is abandoned'),
        'abandons the search',
        `it needs every server’s list, but ${whyNoReply(answer, manager)}`,
      )
  }
  if (names === 0) return done('none is lost', 'Every file has a server')
  yield* Because(`gives the lost files to ${nameOf(to)}`, 'they are in no server’s list')
  return yield* finish(notes, { to, names }, nameOf)
}

function moverOperations({
  managers,
  namesOf,
  lookup,
  byHand,
}: Arguments<typeof MOVER_ARGS>): Operations {
  const nameOf: NameOf = (server) => namesOf(server)[0] ?? ''
  const choices = managers.map(nameOf)
  const server = { usual: choices[0] ?? '', choices }
  return {
    offers: [
      offer('move', 'Move a server’s files', { ...server, name: 'from' }),
      ...(byHand ? [offer('relocate', 'Move files off n0’s server')] : []),
      offer('finish', 'Finish the move'),
      ...(byHand ? [offer('recover', 'Recover lost files', { ...server, name: 'server' })] : []),
      ...(byHand && lookup === 'central' ? [offer('register', 'Register all names again')] : []),
    ],
    start: () =>
      function* (call) {
        const notes = yield* StableMemory(newNotes)
        if (call.name === 'register') return yield* registerAll(managers, nameOf)
        if (call.name === 'finish')
          return yield* notes.unfinished
            ? finish(notes, notes.unfinished, nameOf)
            : Refuse(call, 'no move is unfinished')
        if (notes.unfinished) return yield* Refuse(call, 'the last move is unfinished')
        if (call.name === 'recover') {
          const to = managers[choices.indexOf(call.args[0] ?? '')] as Pid
          return yield* recover(notes, managers, to, nameOf)
        }
        if (managers.length < 2) return yield* Refuse(call, 'there is no other server')
        const from = call.args[0] ?? nameOf(notes.ownerOfFirst ?? (managers[0] as Pid))
        const move = yield* release(managers, choices.indexOf(from))
        if (move) return yield* finish(notes, move, nameOf)
        return { ...failed('abandoned', 'The move is abandoned'), restsOn: [yield* Here()] }
      },
  }
}

const MOVER_ARGS = {
  managers: arg.processes('the servers; names move from each to the next'),
  everySeconds: arg.number('time between two moves, s; 0: never', 0),
  opens: arg.number('opens of each client', 1),
  opensPerSecond: arg.number('opens of each client in a second', 1),
  lookup: arg.oneOf(['central', 'multicast'], 'how names are found', 'multicast'),
  byHand: arg.BY_HAND,
}

export const nameMoverProgram = defineProgram({
  name: 'name-mover',
  args: MOVER_ARGS,
  create: (args) =>
    nameMover(
      args.managers,
      args.byHand ? 0 : Math.round(args.everySeconds * 1e9),
      Math.round((args.opens / args.opensPerSecond) * 1e9),
    ),
  operations: moverOperations,
})
