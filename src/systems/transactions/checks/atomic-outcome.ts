import type {
  Checker,
  EntityId,
  FieldsOf,
  FoldContext,
  Verdict,
} from '../../../simulation/checks/api.ts'
import { DiskDamage, instanceContexts, NONE, programOf } from '../../../simulation/checks/api.ts'

import { watchTransactionOutcomes } from './transaction-outcome.ts'

export const atomicOutcome: Checker = {
  id: 'atomic-outcome',
  label: 'The update is atomic, and durable once acknowledged',
  says: 'The recovered state is the one before or after the transfer, and agrees with what the client was told. Assumes that the storage itself survives.',
  start(context, verdict) {
    watchTransactionOutcomes(context, verdict)
    const service = { 'number-server': 'logicalId', transfer: 'logicalId', auditor: 'logicalId' }
    for (const instance of instanceContexts(context, service)) watchAudits(instance, verdict)
  },
}

/** The blocks on which a transfer depends: those that are written, or read for it or its audit. Recovery and other readers also read others. */
function watchUsedBlocks(context: FoldContext): ReadonlySet<number> {
  const used = new Set<number>()
  let client: string | undefined
  context.on('received', ({ entity, receiver }) => {
    if (programOf(context, receiver)?.program === 'number-server')
      client = programOf(context, entity)?.program
  })
  context.on('processCreated', ({ program }) => {
    if (program === 'number-server') client = undefined
  })
  context.on('diskOpen', ({ block, access }) => {
    if (access === 'write' || client === 'transfer' || client === 'auditor') used.add(block)
  })
  return used
}

function watchAudits(context: FoldContext, verdict: Verdict): void {
  let accounts = 0
  let before: number[] = []
  let planned: number[] = []
  let found: (number | undefined)[] = []
  let end: Seen['end'] = 'interrupted'
  const disks = new DiskDamage(context, ['failed', 'replaced', 'decayed', 'torn', 'interrupted'])
  const used = watchUsedBlocks(context)
  const unanswered = new Set<EntityId>()
  /** The audit only finds what this crash has left. */
  let interruption = NONE
  context.on('crash', ({ index }) => {
    if (interruption === NONE) interruption = index
  })
  context.on('workBegun', (record) => {
    accounts = record.accounts
    before = []
    planned = []
    interruption = NONE
    end = 'interrupted'
  })
  context.on(['workBefore', 'workPlanned', 'numberFound'], ({ type, item, value }) => {
    const values = { workBefore: before, workPlanned: planned, numberFound: found }[type]
    values[item] = value
  })
  context.on('workEnded', ({ outcome }) => {
    end = outcome
  })
  const servers = new Set<EntityId>()
  context.on(
    'processCreated',
    ({ entity, program }) => program === 'number-server' && servers.add(entity),
  )
  context.on('processCreated', ({ entity }) => unanswered.add(entity))
  context.on('sendClose', ({ entity, result }) => {
    if (result === 'replied') unanswered.delete(context.parentOf(entity))
    else unanswered.add(context.parentOf(entity))
  })
  context.on('audited', ({ entity, index }) => {
    const says = violationIn({ before, planned, found, end, accounts })
    found = []
    const damage = [...servers]
      .flatMap((server) => disks.found(server))
      .findLast(({ block }) => block === null || used.has(block))
    // An auditor that could not reach the server has learned nothing about an intact disk.
    if (planned.length === 0 || (unanswered.has(entity) && !damage)) return
    verdict.exercised()
    if (says === null) return
    if (damage)
      verdict.assumptionFailed({
        limit: 'media-failure',
        says: `${damage.says}. With one disk, a transaction cannot survive the loss of a block.`,
      })
    else verdict.broken(says, index, interruption)
  })
}

interface Seen {
  readonly before: readonly number[]
  readonly planned: readonly number[]
  readonly found: readonly (number | undefined)[]
  readonly end: FieldsOf<'workEnded'>['outcome']
  readonly accounts: number
}

function violationIn({ before, planned, found, end, accounts }: Seen): string | null {
  const missing = planned.findIndex((_, item) => found[item] === undefined)
  if (missing >= 0) return `Item ${missing + 1} is no longer readable.`
  const isOld = planned.every((_, item) => found[item] === before[item])
  const isNew = planned.every((number, item) => found[item] === number)
  const sum = (list: readonly (number | undefined)[]) =>
    list.slice(0, accounts).reduce<number>((total, each) => total + (each ?? 0), 0)
  if (!isOld && !isNew) {
    const off = sum(found) - sum(before)
    const done = planned.filter((number, item) => found[item] === number).length
    const balance = off === 0 ? 'correct' : `${Math.abs(off)} too ${off > 0 ? 'high' : 'low'}`
    return `The disk has ${done} of the ${planned.length} writes, and the sum of the balances is ${balance}.`
  }
  if (end === 'done' && !isNew) return 'The transfer was reported as complete, but had no effect.'
  if (end === 'aborted' && !isOld) return 'The transfer was reported as aborted, but took effect.'
  return null
}
