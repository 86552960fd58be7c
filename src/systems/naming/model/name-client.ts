/** Opens names through cached hints, with a lookup on a miss or a stale entry. */

import type { Operations, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  GetPid,
  IfLost,
  machineOf,
  message,
  NO_PROCESS,
  offer,
  Receive,
  Reply,
  Result,
  Send,
  SetPid,
  Show,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { NAME_SERVER, NAMES, namesIn, TABLE_LOST } from './name-manager.ts'
import { Request } from './protocol.ts'

/** Attempts per open, since a name may be moving. */
const TRIES = 3

interface Known {
  readonly managers: Map<number, Pid>
  server: Pid
}

interface Lookup {
  readonly scheme: 'central' | 'multicast'
  readonly group: Pid
}

interface ClientOptions extends Lookup {
  /** The client's index, which is also the first name that it opens. */
  readonly place: number
  readonly hints: boolean
  readonly variety: number
  readonly opens: number
  readonly periodNs: number
}

export function* nameClient(options: ClientOptions): Program {
  const { place, hints, variety, opens, periodNs } = options
  const known: Known = { managers: new Map(), server: NO_PROCESS }
  yield* Delay(place * 10_000_000)
  let opened = 0
  let failed = 0
  for (let n = 0; n < opens; n++) {
    const name = (place + (n % variety)) % NAMES
    if (!hints) known.managers.clear()
    if (yield* open(options, name, known)) yield* Show('opened', ++opened)
    else yield* Show('not opened', ++failed)
    if (n < opens - 1) yield* Delay(periodNs)
  }
}

const clientOperations = (lookup: Lookup, hints: boolean): Operations => ({
  offers: [
    offer('open', 'Open a file', {
      name: 'name',
      usual: 'n0',
      choices: ['n0', 'n1', 'n2'],
    }),
  ],
  isDescribed: true,
  start() {
    const known: Known = { managers: new Map(), server: NO_PROCESS }
    return function* ({ args: [name = ''] }) {
      if (!hints) known.managers.clear()
      yield* open(lookup, Number(name.slice(1)), known)
      return undefined
    }
  },
})

function* open(options: Lookup, name: number, known: Known): Step<boolean> {
  const lookup =
    options.scheme === 'multicast'
      ? 'that server answered its multicast'
      : 'the name server has referred it to that server'
  let failure = ''
  for (let n = 0; n < TRIES; n++) {
    const hint = known.managers.get(name)
    const manager = hint ?? (yield* find(options, name, known))
    if (typeof manager === 'string') {
      failure = manager
      // Every server declines a name that is in transit and then filters the retransmissions, so send a new lookup.
      if (options.scheme === 'multicast') continue
      break
    }
    yield* Emit('nameSought', { entry: name, method: 'hint' })
    const answer = yield* Send(manager, message(Request.open, name))
    if (answer.message?.code === Result.ok) {
      known.managers.set(name, manager)
      yield* Emit('nameOpened', { entry: name, outcome: 'opened' })
      yield* Because(
        `opens n${name} at ${machineOf(manager)}`,
        hint === undefined ? lookup : 'its cached hint points to that server',
      )
      return true
    }
    known.managers.delete(name)
    failure = answer.message
      ? `${machineOf(manager)} has no entry for n${name}`
      : whyNoReply(answer, manager)
    if (hint === undefined) continue
    yield* Emit('nameOpened', { entry: name, outcome: 'hintFailed' })
    yield* Because(`drops its hint for n${name}`, failure)
  }
  yield* Emit('nameOpened', { entry: name, outcome: 'failed' })
  yield* Because(`cannot open n${name}`, failure).concludes()
  return false
}

/** Resolves a name by multicast or through the name server. A text says why it cannot. */
function* find({ scheme, group }: Lookup, name: number, known: Known): Step<Pid | string> {
  yield* Emit('nameSought', { entry: name, method: 'multicast' })
  if (scheme === 'multicast') {
    const answer = yield* Send(group, message(Request.whoHas, name))
    return answer.message ? answer.from : `no server answers its multicast for n${name}`
  }
  if (known.server === NO_PROCESS) known.server = yield* GetPid(NAME_SERVER, 'both')
  const { server } = known
  if (server === NO_PROCESS) return 'it cannot find the name server, which every lookup needs'
  const answer = yield* Send(server, message(Request.whoHas, name))
  if (answer.message?.code === Result.ok) return answer.message.value as Pid
  if (answer.message) return `${machineOf(server)} has no entry for n${name}`
  known.server = NO_PROCESS
  return `only the name server knows where n${name} is, but ${whyNoReply(answer, server)}`
}

/** The centralised alternative: one table in which servers register their names. */
export function* nameServer(): Program {
  const table = new Map<number, Pid>()
  yield* IfLost(() => TABLE_LOST)
  yield* SetPid(NAME_SERVER, 'both')
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.register) {
      for (const name of namesIn(request.value)) table.set(name, from)
      yield* Reply(message(Result.ok), from)
    } else {
      const manager = table.get(request.value)
      const code = manager === undefined ? Result.refused : Result.ok
      yield* Reply(message(code, manager ?? NO_PROCESS), from)
    }
  }
}

export const nameServerProgram = defineProgram({
  name: 'name-server',
  args: {},
  create: () => nameServer(),
})

export const nameClientProgram = defineProgram({
  name: 'name-client',
  args: {
    scheme: arg.oneOf(['central', 'multicast'], 'how names are found'),
    group: arg.process('the group of all managers'),
    clients: arg.processes('all clients, so that each has names of its own'),
    hints: arg.oneOf(['off', 'on'], 'whether it caches bindings'),
    variety: arg.number('different names that it opens', 1),
    opens: arg.number('how many opens', 1),
    opensPerSecond: arg.number('opens in a second', 1),
    byHand: arg.BY_HAND,
  },
  create: (args, self) =>
    nameClient({
      scheme: args.scheme,
      group: args.group,
      place: args.clients.indexOf(self),
      hints: args.hints === 'on',
      variety: Math.max(1, args.variety),
      opens: args.byHand ? 0 : args.opens,
      periodNs: Math.round(1e9 / args.opensPerSecond),
    }),
  operations: (args) => clientOperations(args, args.hints === 'on'),
})
