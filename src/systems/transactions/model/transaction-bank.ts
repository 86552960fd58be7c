/** A bank server and a client that transfers money in a transaction. */
import { Note, type Pid, type Program, type ProgramDefinition, Show } from '../../../kernel/api.ts'
import { Abort, Begin, Commit, Operate, ReadLabelled } from './intentions/interface.ts'
import { type Account, INTENTIONS_MAX } from './intentions/pages.ts'
import { transactionServer } from './intentions/server.ts'

/** Accounts by letter, in pairs of $10 and $15: Lampson and Sturgis' amounts. */
const OPENINGS = [10, 15]
const LETTERS = 'ABCDEFGH'

function accountsOf(count: number): Account[] {
  return [...LETTERS.slice(0, count)].map((name, i) => ({
    name,
    opening: OPENINGS[i % 2] as number,
  }))
}

interface Transfer {
  readonly server: Pid
  /** Alternating debits and credits. */
  readonly operations: number
  readonly amount: number
  readonly end: 'commit' | 'abort'
}

export function* transferClient({ server, operations, amount, end }: Transfer): Program {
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

export const transactionServerProgram: ProgramDefinition = {
  name: 'transaction-server',
  args: {
    accounts: { type: 'number', default: 2, says: 'number of accounts, 1 to 8' },
    room: { type: 'number', default: 8, says: 'capacity of the list, 1 to 8' },
    abortReply: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'off is a mutant: an abort gets no reply',
    },
    flag: {
      type: 'word',
      default: 'after-list',
      words: ['after-list', 'before-list'],
      says: 'whether the flag is set when the list is complete, or before',
    },
    reply: {
      type: 'word',
      default: 'after-flag',
      words: ['after-flag', 'before-flag'],
      says: 'whether the client is told when the flag is stable, or before',
    },
    intentions: {
      type: 'word',
      default: 'absolute',
      words: ['absolute', 'relative'],
      says: 'whether an entry holds the new balance or the amount to add',
    },
  },
  create: (args) =>
    transactionServer(accountsOf(count(args.number('accounts'))), {
      flag: args.word('flag') === 'before-list' ? 'before-list' : 'after-list',
      reply: args.word('reply') === 'before-flag' ? 'before-flag' : 'after-flag',
      intentions: args.word('intentions') === 'relative' ? 'relative' : 'absolute',
      silentAbort: args.word('abortReply') === 'off',
      room: count(args.number('room')),
      stable: { copies: 'one-after-the-other', readBack: true, compares: true },
    }),
}

export const transferClientProgram: ProgramDefinition = {
  name: 'transfer-client',
  args: {
    server: { type: 'process', says: 'the transaction server' },
    operations: { type: 'number', default: 2, says: 'how many accounts are changed, 1 to 8' },
    amount: { type: 'number', default: 5, says: 'the amount transferred' },
    end: {
      type: 'word',
      default: 'commit',
      words: ['commit', 'abort'],
      says: 'how it ends the transaction',
    },
  },
  create: (args) =>
    transferClient({
      server: args.process('server'),
      operations: count(args.number('operations')),
      amount: args.number('amount'),
      end: args.word('end') === 'abort' ? 'abort' : 'commit',
    }),
}
