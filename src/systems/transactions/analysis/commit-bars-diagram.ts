/** Declares a bar for each distributed transaction, whichever commit protocol it uses. */

import type {
  BarGrounds,
  DeclaredBar,
  EntityId,
  Lesson,
  LessonRecord,
  RecordIndex,
  Stretch,
} from '../../../analysis/api.ts'
import {
  formerLabels,
  hostName,
  isChange,
  listOf,
  NONE,
  pushTo,
  replaceTransactionIds,
} from '../../../analysis/api.ts'
import { childBars, type TopLevel } from './child-bars.ts'
import {
  barStateOf,
  type Circumstances,
  type CommitState,
  hasAborted,
  isStranded,
  sitesIn,
} from './commit-state.ts'
import { type DecisionMessage, decisionMessages } from './decision-messages.ts'
import { dequeuedProcess } from './lock-waits.ts'

const LOCK_KINDS = ['lockAwaited', 'lockWaitsFor', 'lockGranted', 'lockDenied'] as const
const KINDS = [
  ...LOCK_KINDS,
  'change:branchState',
  'commitBegun',
  'logForced',
  'logWritten',
  'logFound',
  'crash',
  'reboot',
] as const

type LogEntry = LessonRecord<'logForced' | 'logFound'>

interface Transaction extends CommitState, TopLevel {
  readonly stretches: Stretch[]
  /** The sites whose COMMIT record is on disk. */
  readonly logged: Set<string>
  /** The records of its coordinator's crashes. */
  readonly interruptions: RecordIndex[]
  /** The records of its sites' commits, and of the aborts that count in `abortedAt`. */
  readonly outcomes: RecordIndex[]
  /** The phase by which stored steps know it. */
  formerPhase: string
}

function terminationOf(lesson: Lesson): Circumstances['termination'] {
  if (lesson.processes('recovery-manager').length > 0) return 'through a tree'
  const all = Object.values(lesson.setup.programs ?? {}).map(({ args }) => args)
  if (all.some(({ variant, policy }) => variant === 'three-phase' || policy === 'impatient'))
    return 'alone'
  return all.some(({ policy }) => policy === 'cooperative') ? 'by asking peers' : undefined
}

function aliasesOf(transaction: Transaction): string[] {
  const { name, sites, coordinator, formerPhase, committedAt } = transaction
  const others = [...sites.keys()].filter((site) => site !== coordinator)
  const isSplit = committedAt && sitesIn(transaction, 'aborted').length > 0
  const phase = committedAt ? 'committed' : hasAborted(transaction) ? 'aborted' : formerPhase
  const subject = phase === 'active' || others.length === 0 ? name : `${name} at ${listOf(others)}`
  if (phase === 'voting' && transaction.phase === 'precommitted')
    return formerLabels(subject, phase, 'deciding')
  return formerLabels(subject, phase, ...(isSplit ? ['inconsistent'] : []))
}

class Reader {
  readonly byId = new Map<string, Transaction>()
  /** Those that a crash or a restart can still affect. */
  private readonly open = new Set<Transaction>()
  readonly down = new Set<string>()
  readonly termination: Circumstances['termination']
  private readonly lesson: Lesson
  /** By machine: the forced records that are not on its disk yet. */
  private readonly writing = new Map<string, LogEntry[]>()
  /** By lock: the process that last began to wait. A later record names its transaction. */
  private readonly lastWaiters = new Map<EntityId, EntityId>()

  constructor(lesson: Lesson) {
    this.lesson = lesson
    this.termination = terminationOf(lesson)
  }

  add(record: LessonRecord<(typeof KINDS)[number]>): void {
    const { type, host, index } = record
    if (type === 'crash' || type === 'reboot') this.switchPower(record)
    else if (type === 'change:branchState' || type === 'commitBegun') this.change(record)
    else if (type === 'logWritten') {
      const entries = this.writing.get(host) ?? []
      this.writing.set(
        host,
        entries.filter(({ sequence }) => sequence > record.sequence),
      )
      for (const entry of entries)
        if (entry.sequence <= record.sequence) this.log(entry, index, true)
    } else if (type === 'logForced' || type === 'logFound') {
      if (type === 'logForced') pushTo(this.writing, host, record)
      this.log(record, index, type === 'logFound')
    } else this.changeLockWait(record)
  }

  private changeLockWait(record: LessonRecord<(typeof LOCK_KINDS)[number]>): void {
    const { type, entity, host, index } = record
    if (type === 'lockAwaited') this.lastWaiters.set(entity, record.waiter)
    else if (type === 'lockWaitsFor') {
      const transaction = this.byId.get(`T${record.waiter}`)
      transaction?.lockWaits.set(host, this.lastWaiters.get(entity) ?? NONE)
      if (transaction) this.update(transaction, index)
    } else
      for (const transaction of this.open) {
        if (transaction.lockWaits.get(host) !== dequeuedProcess(record)) continue
        transaction.lockWaits.delete(host)
        this.update(transaction, index)
      }
  }

  tell({ type, name, host, index }: DecisionMessage): void {
    const transaction = this.byId.get(name)
    if (!transaction || !this.open.has(transaction)) return
    const { told } = transaction
    told.set(host, Math.max(0, (told.get(host) ?? 0) + (type === 'decisionSent' ? 1 : -1)))
    this.update(transaction, index)
  }

  private begin({ name: id, host }: LessonRecord): Transaction {
    const transaction: Transaction = {
      name: replaceTransactionIds(this.lesson.trace, id),
      coordinator: host,
      phase: 'active',
      formerPhase: 'active',
      isInterrupted: false,
      sites: new Map(),
      informed: new Set(),
      told: new Map(),
      lockWaits: new Map(),
      logged: new Set(),
      abortedAt: new Set(),
      interruptions: [],
      outcomes: [],
      stretches: [],
      end: NONE,
    }
    this.byId.set(id, transaction)
    return transaction
  }

  private change(record: LessonRecord<'change:branchState' | 'commitBegun'>): void {
    const { name, host, index } = record
    const transaction = this.byId.get(name) ?? this.begin(record)
    if (record.type === 'commitBegun')
      Object.assign(transaction, {
        coordinator: host,
        phase: 'voting',
        formerPhase: 'voting',
        isInterrupted: false,
        told: new Map(),
      })
    else {
      const { before, after } = record
      transaction.sites.set(host, after)
      if (after === 'committed') {
        transaction.committedAt ??= host
        transaction.outcomes.push(index)
      }
      if (after === 'aborted' && (host === transaction.coordinator || before === 'prepared')) {
        transaction.abortedAt.add(host)
        transaction.outcomes.push(index)
      }
    }
    this.update(transaction, index)
  }

  private log({ host, contents }: LogEntry, at: RecordIndex, isOnDisk: boolean): void {
    const [id = '', word] = contents.split(' ')
    const transaction = this.byId.get(id)
    if (!transaction || (word !== 'commit' && word !== 'precommit')) return
    if (transaction.phase === 'voting') transaction.phase = 'deciding'
    if (word === 'precommit' && isOnDisk) transaction.phase = 'precommitted'
    if (word === 'commit') {
      transaction.informed.add(host)
      if (host === transaction.coordinator) transaction.formerPhase = 'deciding'
      if (isOnDisk) transaction.logged.add(host)
      if (isOnDisk) transaction.committedAt ??= host
    }
    this.update(transaction, at)
  }

  private switchPower({ type, host, index }: LessonRecord<'crash' | 'reboot'>): void {
    this.down[type === 'crash' ? 'add' : 'delete'](host)
    this.writing.delete(host)
    for (const transaction of this.open) {
      if (host === transaction.coordinator) transaction.isInterrupted = true
      if (host === transaction.coordinator && type === 'crash')
        transaction.interruptions.push(index)
      if (type === 'crash') transaction.told.delete(host)
      transaction.lockWaits.delete(host)
      if (!transaction.logged.has(host)) transaction.informed.delete(host)
      this.update(transaction, index)
    }
  }

  /** A commit that every site knows owes nothing to the crashes on its way. */
  private groundsOf(transaction: Transaction): BarGrounds {
    const { committedAt, abortedAt, informed, outcomes, interruptions } = transaction
    const prepared = sitesIn(transaction, 'prepared')
    if (committedAt && abortedAt.size === 0 && prepared.length === 0) return {}
    const doubting = committedAt || abortedAt.size > 0 ? prepared : []
    return {
      waitsFor: doubting.flatMap((site) =>
        informed.has(site) ? [] : this.lesson.trace.find(site),
      ),
      restsOn: [...outcomes, ...interruptions],
    }
  }

  private update(transaction: Transaction, at: RecordIndex): void {
    const { stretches } = transaction
    const state = barStateOf(transaction, this)
    const isNew = isChange(stretches, state)
    if (transaction.committedAt) transaction.commitPoint ??= at
    if (isNew)
      stretches.push({
        at,
        aliases: aliasesOf(transaction),
        ...state,
        ...this.groundsOf(transaction),
      })
    if (hasAborted(transaction)) transaction.abortPoint ??= at
    const hasOutcome = transaction.committedAt
      ? transaction.abortedAt.size === 0
      : hasAborted(transaction)
    const isOver =
      isStranded(transaction) ||
      (hasOutcome && sitesIn(transaction, 'active', 'prepared').length === 0)
    if (!isOver) transaction.end = NONE
    else if (isNew || transaction.end === NONE) transaction.end = at
    this.open[isOver ? 'delete' : 'add'](transaction)
  }
}

function commitBars(lesson: Lesson): DeclaredBar[] {
  const reader = new Reader(lesson)
  // A server with an intentions list declares its own transactions.
  const local = lesson.processes('transaction-server').map((each) => hostName(lesson.trace, each))
  const messages = lesson.records('crash').length > 0 ? decisionMessages(lesson) : []
  for (const event of [...lesson.records(...KINDS), ...messages].sort((a, b) => a.index - b.index))
    if (!('entity' in event)) reader.tell(event)
    else if (!local.includes(event.host)) reader.add(event)
  const bars = [...reader.byId.values()].map((transaction): DeclaredBar => {
    const { name, stretches, commitPoint, interruptions, end } = transaction
    return {
      kind: 'transaction',
      name,
      stretches,
      commitPoint,
      interruptions,
      end,
    }
  })
  return [...bars, ...childBars(lesson, reader.byId)]
}

export function describeLesson(lesson: Lesson): void {
  lesson.bars(() => commitBars(lesson))
}
