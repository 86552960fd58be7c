/** An account server and its client. Adding reveals a repeated execution; setting is idempotent. */
import type { Arguments, Ground, Operations, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  Delay,
  defineProgram,
  Executed,
  fromMs,
  GetPid,
  Here,
  IfLost,
  message,
  NO_PROCESS,
  Note,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  SetPid,
  Show,
  StableMemory,
} from '../../../simulation/kernel/api.ts'
import { resultWords } from '../../../simulation/trace/send-results.ts'

/** Marks a read. Scripts rely on every other request but ADD to set the balance. */
const GET = 'get balance'
const OPERATIONS = ['add', 'set'] as const

interface ClientOptions extends Arguments<typeof CLIENT_ARGS> {
  readonly thinkNs: number
}

export function* accountClient({
  logicalId,
  operation,
  amount,
  requests,
  thinkNs,
  byHand,
}: ClientOptions): Program {
  if (byHand) return
  const account = yield* GetPid(logicalId, 'both')
  if (account === NO_PROCESS) return yield* Note('No account server was found.')
  let answers = 0
  let failures = 0
  for (let n = 1; n <= requests; n++) {
    const code = operation === 'add' ? Request.add : Request.write
    const answer = yield* Send(account, message(code, amount))
    if (answer.message) {
      yield* Show('answers', ++answers)
      yield* Show('balance seen', answer.message.value)
    } else {
      yield* Show('failures', ++failures)
      yield* Note(`Send failed: ${resultWords(answer.result)}. The outcome is unknown.`)
    }
    if (thinkNs > 0 && n < requests) yield* Delay(thinkNs)
  }
}

const AMOUNT = { name: 'amount', range: [-1_000_000, 1_000_000] } as const

const accountOperations = (logicalId: number): Operations => ({
  offers: [
    { name: 'add', label: 'Add to the balance', args: [{ ...AMOUNT, usual: '5' }] },
    { name: 'set', label: 'Set the balance', args: [{ ...AMOUNT, usual: '10' }] },
    { name: 'get', label: 'Read the balance', args: [] },
  ],
  isDescribed: true,
  start() {
    let account = NO_PROCESS
    return function* ({ name, args: [amount = 0], text }) {
      yield* Note(text)
      if (account === NO_PROCESS) account = yield* GetPid(logicalId, 'both')
      if (account === NO_PROCESS) return undefined
      const code = name === 'get' ? Request.read : name === 'add' ? Request.add : Request.write
      const answer = yield* Send(account, message(code, Number(amount), name === 'get' ? GET : ''))
      yield* Show('balance seen', answer.message?.value ?? 'error')
      // After an error the binding may be stale.
      if (!answer.message) account = NO_PROCESS
      return undefined
    }
  },
})

interface Account {
  balance?: number
  update?: { readonly name: string; readonly at: Ground } | undefined
}
const newAccount = (): Account => ({})

export function* accountServer(
  logicalId: number,
  opening: number,
  serviceNs: number,
  isOnDisk = false,
): Program {
  const saved = isOnDisk ? yield* StableMemory(newAccount) : newAccount()
  let { balance = opening, update } = saved
  yield* IfLost(
    () =>
      !isOnDisk &&
      update && [
        `loses the balance of ${balance}`,
        'the account was only in memory',
        'loses the balance',
      ],
  )
  yield* SetPid(logicalId, 'both')
  yield* Show('balance', balance)
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* Compute(serviceNs)
    if (request.code === Request.add) balance += request.value
    else if (request.text !== GET) balance = request.value
    yield* Show('balance', balance)
    yield* Executed(from)
    if (request.text !== GET)
      update = {
        name: `${request.code === Request.add ? 'ADD' : 'SET'} ${request.value}`,
        at: yield* Here(),
      }
    else
      yield* Because(
        `reads ${balance}`,
        update
          ? `its last update was ${update.name}`
          : 'it has executed no update since it started',
      ).restsOn(update?.at)
    Object.assign(saved, { balance, update })
    yield* Reply(message(Result.ok, balance), from)
  }
}

const CLIENT_ARGS = {
  logicalId: arg.number('the name under which the account is registered', 1),
  operation: arg.oneOf(OPERATIONS, 'add an amount, or set the balance', 'add'),
  amount: arg.number('the amount to add or set', 5),
  requests: arg.number('number of requests', 1),
  byHand: arg.BY_HAND,
  thinkMs: arg.number('pause between two requests, ms', 0),
}

export const accountClientProgram = defineProgram({
  name: 'account-client',
  args: CLIENT_ARGS,
  create: (args) => accountClient({ ...args, thinkNs: fromMs(args.thinkMs) }),
  operations: ({ logicalId }) => accountOperations(logicalId),
})

export const accountServerProgram = defineProgram({
  name: 'account-server',
  args: {
    logicalId: arg.number('the name under which the account is registered', 1),
    operation: arg.oneOf(OPERATIONS, 'what its clients ask for', 'add'),
    balance: arg.number('the initial balance', 100),
    storage: arg.oneOf(['memory', 'disk'], 'where it keeps the balance', 'memory'),
    serviceMicros: arg.number('processor time for one request, µs', 0),
  },
  create: (args) =>
    accountServer(
      args.logicalId,
      args.balance,
      Math.round(args.serviceMicros * 1000),
      args.storage === 'disk',
    ),
})
