/** What an audit finds of a transfer, and how long recovery takes. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { firstHost } from '../../storage/metrics/first-host.ts'

/** In write order. */
const ITEMS = ['debit', 'credit', 'log', 'receipt', 'index', 'counter']

interface Found {
  readonly before: readonly number[]
  readonly planned: readonly number[]
  /** From the last audit, if any. */
  readonly numbers: readonly (number | undefined)[] | null
  readonly accounts: number
}

function lastAudit(run: FoldContext): () => Found {
  const context = firstHost(run, 'transfer')
  const audit = firstHost(run, 'auditor')
  let accounts = 0
  const before: number[] = []
  const planned: number[] = []
  let reading: (number | undefined)[] = []
  let numbers: (number | undefined)[] | null = null
  context.on('workBegun', (record) => {
    accounts = record.accounts
  })
  context.on('workBefore', ({ item, value }) => {
    before[item] = value
  })
  context.on('workPlanned', ({ item, value }) => {
    planned[item] = value
  })
  audit.on('numberFound', ({ item, value }) => {
    reading[item] = value
  })
  audit.on('numberMissing', ({ item }) => {
    reading[item] = undefined
  })
  audit.on('audited', () => {
    numbers = Array.from(reading)
    reading = []
  })
  return () => ({ before, planned, numbers, accounts })
}

/**
 * `before`, `after`, the writes found (`debit-and-log`), `garbled`, `nothing-left` (disk damaged) or `unread`
 * (server unreachable). Null without an audit.
 */
export function workState(context: FoldContext): () => string | null {
  const ask = lastAudit(context)
  let isDamaged = false
  firstHost(context, 'number-server').on(
    ['diskLost', 'diskReplaced', 'blockDecayed', 'blockTorn'],
    () => {
      isDamaged = true
    },
  )
  return () => {
    const { before, planned, numbers } = ask()
    if (numbers === null) return null
    if (!isDamaged && numbers.every((each) => each === undefined)) return 'unread'
    if (planned.length === 0)
      return numbers.every((each) => each === undefined) ? 'nothing-left' : 'before'
    if (planned.every((_, item) => numbers[item] === undefined)) return 'nothing-left'
    const done = planned.flatMap((number, item) => (numbers[item] === number ? [item] : []))
    const isStrange = planned.some(
      (number, item) => numbers[item] !== number && numbers[item] !== before[item],
    )
    if (isStrange) return 'garbled'
    if (done.length === 0) return 'before'
    if (done.length === planned.length) return 'after'
    return `${done.map((item) => ITEMS[item] ?? `number-${item + 1}`).join('-and-')}${done.length === 1 ? '-only' : ''}`
  }
}

/** The change in the sum of the balances, if all were read. */
export function workError(context: FoldContext): () => number | null {
  const ask = lastAudit(context)
  return () => {
    const { before, numbers, accounts } = ask()
    if (numbers === null || before.length === 0) return null
    let off = 0
    for (let item = 0; item < accounts; item++) {
      const number = numbers[item]
      if (number === undefined) return null
      off += number - (before[item] ?? 0)
    }
    return off
  }
}

/** The longest time from reboot to mount. */
export function workRecovery(context: FoldContext): () => number | null {
  return longestRecovery(context, 'mounted')
}

/** From reboot until the file server has read its allocation map. */
export function fileRecovery(context: FoldContext): () => number | null {
  return longestRecovery(context, 'mapRead')
}

function longestRecovery(context: FoldContext, ended: 'mounted' | 'mapRead'): () => number | null {
  const since = new Map<EntityId, number>()
  let longest: number | null = null
  context.on('reboot', ({ entity, time }) => since.set(entity, time))
  context.on(ended, (record) => {
    const from = since.get(context.parentOf(record.entity))
    if (from === undefined || (record.type === 'mounted' && !record.isRecovery)) return
    longest = Math.max(longest ?? 0, (record.time - from) / NS_PER_MS)
  })
  return () => longest
}
