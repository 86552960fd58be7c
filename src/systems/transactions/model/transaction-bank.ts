/** A bank server and a client that transfers money in a transaction. */
import {
  type Arguments,
  arg,
  defineProgram,
  Note,
  type Program,
  Show,
} from '../../../simulation/kernel/api.ts'
import { Abort, Begin, Commit, Operate, ReadLabelled } from './intentions/interface.ts'
import { type Account, INTENTIONS_MAX } from './intentions/pages.ts'
import { transactionServer } from './intentions/server.ts'
import { userWrites } from './intentions/user-writes.ts'

/** Accounts by letter, in pairs of $10 and $15: Lampson and Sturgis' amounts. */
const OPENINGS = [10, 15] as const
const LETTERS = 'ABCDEFGH'

function accountsOf(count: number, openings: readonly number[]): Account[] {
  return [...LETTERS.slice(0, count)].map((name, i) => ({
    name,
    opening: Math.round(openings[i] ?? (OPENINGS[i % 2] as number)),
  }))
}

type Transfer = Arguments<typeof CLIENT_ARGS>

export function* transferClient({ server, operations, amount, end, byHand }: Transfer): Program {
  if (byHand) return
  const id = yield* Begin(server)
  if (id === null) return yield* Note('The server did not start a transaction.')
  yield* Show('transaction', `T${id}`)
  const labels = [...LETTERS.slice(0, operations)]
  let failed = false
  for (const [i, label] of labels.entries()) {
    const done = yield* Operate(server, id, label, i % 2 === 0 ? -amount : amount)
    if (done !== null) continue
    yield* Note(`The update of ${label} failed, so the transaction must abort.`)
    failed = true
    break
  }
  const ended = end === 'commit' && !failed ? yield* Commit(server, id) : yield* Abort(server, id)
  yield* Show('outcome', ended)
  for (const label of labels) {
    const seen = yield* ReadLabelled(server, label)
    yield* Show(`sees ${label}`, seen ?? 'no answer')
  }
}

const count = (value: number): number => Math.max(1, Math.min(INTENTIONS_MAX, Math.round(value)))

export const transactionServerProgram = defineProgram({
  name: 'transaction-server',
  args: {
    accounts: arg.number('number of accounts, 1 to 8', 2),
    openingA: arg.number('the opening balance of account A', OPENINGS[0]),
    openingB: arg.number('the opening balance of account B', OPENINGS[1]),
    openingC: arg.number('the opening balance of account C', OPENINGS[0]),
    room: arg.number('capacity of the list, 1 to 8', 8),
    abortsAbandoned: arg.flag('whether a BEGIN aborts its machine’s open transaction', 'off'),
    abortReply: arg.flag('off is a mutant: an abort gets no reply', 'on'),
    flag: arg.oneOf(
      ['after-list', 'before-list'],
      'whether the flag is set when the list is complete, or before',
      'after-list',
    ),
    reply: arg.oneOf(
      ['after-flag', 'before-flag'],
      'whether the client is told when the flag is stable, or before',
      'after-flag',
    ),
    intentions: arg.oneOf(
      ['absolute', 'relative'],
      'whether an entry holds the new balance or the amount to add',
      'absolute',
    ),
  },
  serves: (args) => ({
    requests: ['begin', 'write', 'readLabel', 'commit', 'abort'],
    needsDisk: true,
    labels: { names: [...LETTERS.slice(0, count(args.accounts))], argument: 'accounts' },
  }),
  create: (args) =>
    transactionServer(
      accountsOf(count(args.accounts), [args.openingA, args.openingB, args.openingC]),
      {
        ...args,
        silentAbort: !args.abortReply,
        room: count(args.room),
        stable: { copies: 'one-after-the-other', readBack: true, compares: true },
      },
    ),
})

const CLIENT_ARGS = {
  server: arg.process('the transaction server'),
  operations: arg.number('how many accounts are changed, 1 to 8', 2),
  amount: arg.number('the amount transferred', 5),
  end: arg.oneOf(['commit', 'abort'], 'how it ends the transaction', 'commit'),
  byHand: arg.BY_HAND,
}

export const transferClientProgram = defineProgram({
  name: 'transfer-client',
  args: CLIENT_ARGS,
  create: (args) => transferClient({ ...args, operations: count(args.operations) }),
  operations: (args) => userWrites(args.server, [...LETTERS.slice(0, count(args.operations))]),
})
