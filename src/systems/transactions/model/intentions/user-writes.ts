/** A user's transactions at a server with an intentions list. A write begins one if none is open. */
import type { Call, Fate, Operations, Pid, Step, Turn } from '../../../../simulation/kernel/api.ts'
import {
  done,
  Emit,
  failed,
  Here,
  machineOf,
  offer,
  optional,
  Refuse,
  Settle,
  Show,
} from '../../../../simulation/kernel/api.ts'
import { Abort, Begin, Commit, Operate, type TransactionId } from './interface.ts'

const BALANCE = optional('balance', 5, { range: [0, 9999] })
const AMOUNT = optional('amount', 5, { range: [1, 9999] })

class Writer {
  private readonly server: Pid
  private open: TransactionId | null = null

  constructor(server: Pid) {
    this.server = server
  }

  *write({ args: [account = '', balance] }: Call): Step<Fate> {
    return (
      (yield* this.update(account, `=${Number(balance)}`)) ??
      (yield* Settle(
        done(
          'listed',
          `${account} := ${Number(balance)} is on the intentions list, and ${account} is unchanged`,
        ),
        `does not change ${account} yet`,
        `${machineOf(this.server)} applies the intentions list only after a commit`,
      ))
    )
  }

  *commit(call: Call, { report }: Turn): Step<Fate | undefined> {
    if (this.open === null)
      return yield* Refuse(call, 'no transaction is open', 'only a write begins a transaction')
    // The server's records tell the fate.
    report(null)
    yield* Emit('userAsked', { transaction: this.open, request: call.text })
    yield* Show('outcome', yield* Commit(this.server, this.open))
    this.open = null
    return undefined
  }

  /** A whole transaction. It commits only if both of its updates have succeeded. */
  *transfer(call: Call, turn: Turn): Step<Fate | undefined> {
    const [from = '', to = '', amount] = call.args
    if (this.open !== null) return yield* Refuse(call, 'a transaction is open')
    if (from === to) return yield* Refuse(call, 'the two accounts are the same')
    return (
      (yield* this.update(from, -Number(amount))) ??
      (yield* this.update(to, Number(amount))) ??
      (yield* this.commit(call, turn))
    )
  }

  /** Returns a fate only if it fails. */
  private *update(account: string, amount: number | `=${number}`): Step<Fate | undefined> {
    const { server } = this
    if (this.open === null) yield* Show('outcome', 'none yet')
    this.open ??= yield* Begin(server)
    const { open } = this
    if (open !== null && (yield* Operate(server, open, account, amount)) !== null) return undefined
    const restsOn = [yield* Here()]
    if (open === null) return { ...failed('not begun', 'The transaction cannot begin'), restsOn }
    yield* Abort(server, open)
    yield* Show('outcome', 'aborted')
    this.open = null
    return {
      ...failed('aborted', `The write of ${account} fails, and the transaction aborts`),
      restsOn,
    }
  }
}

export const userWrites = (server: Pid, choices: readonly string[]): Operations => ({
  offers: [
    {
      ...offer('write', 'Write a new balance', optional('account', 'A', { choices }), BALANCE),
      summary: 'Write {account} = {balance}',
    },
    offer('commit', 'Commit'),
    {
      ...offer(
        'transfer',
        'Transfer, and commit',
        optional('from', 'A', { choices }),
        optional('to', choices[1] ?? 'A', { choices }),
        AMOUNT,
      ),
      summary: 'Transfer {amount} from {from} to {to}, and commit',
    },
  ],
  start() {
    const writer = new Writer(server)
    return (call, turn) => {
      if (call.name === 'write') return writer.write(call)
      return call.name === 'commit' ? writer.commit(call, turn) : writer.transfer(call, turn)
    }
  },
})
