/** Inspector entries for logs, locks and transactions. */

import {
  type Badge,
  enumValue,
  type Fact,
  type Look,
  type Looked,
  nothing,
  sinceLastChange,
} from '../../../analysis/inspector/inspection.ts'
import { capital, entityTitle, hostName, processName } from '../../../analysis/wording/names.ts'
import { count, moment } from '../../../analysis/wording/numbers.ts'
import { BRANCH_WORDS } from '../../../analysis/wording/state-labels.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { Field } from '../../../simulation/trace/fields.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { dequeuedProcess, readersOf } from './lock-waits.ts'

const NOTE_IN_DOUBT =
  'It has voted YES and must wait for the decision, from the coordinator or from a participant that knows it.'

function badgeOf(state: string): Badge | null {
  if (state === 'committed') return { word: 'committed', tone: 'reply' }
  if (state === 'aborted') return { word: 'aborted', tone: 'loss' }
  return state === 'prepared' ? { word: 'in doubt', tone: 'plain' } : null
}

/** A transaction's state here and at the other sites. */
export const lookBranch: Look = (at, branch) => {
  const { trace, prefix } = at
  const state = enumValue(at, branch, Field.branchState) || 'none'
  const facts: Fact[] = [
    {
      term: 'state',
      value: BRANCH_WORDS[state] ?? state,
      ...sinceLastChange(at, branch, Field.branchState),
    },
  ]
  const records = trace.recordsOf(branch, 0, prefix)
  const begun = records.find((i) => trace.read(i).type === 'commitBegun')
  if (begun !== undefined)
    facts.push({ term: 'committing', value: `since ${moment(trace.time(begun))}` })
  for (const other of elsewhere(at, branch)) {
    const value = enumValue(at, other, Field.branchState) || 'none'
    facts.push({
      term: `on ${hostName(trace, other)}`,
      value: BRANCH_WORDS[value] ?? value,
      ...sinceLastChange(at, other, Field.branchState),
    })
  }
  return {
    ...nothing,
    title: capital(entityTitle(trace, branch)),
    badge: badgeOf(state),
    facts,
    note: state === 'prepared' ? NOTE_IN_DOUBT : null,
  }
}

function elsewhere({ trace, setup }: Looked, branch: EntityId): readonly EntityId[] {
  const name = trace.localName(branch)
  return setup.hosts.flatMap(({ entity }) =>
    trace
      .childrenOf(entity)
      .filter(
        (each) =>
          each !== branch &&
          trace.typeOf(each) === EntityType.branch &&
          trace.localName(each) === name,
      ),
  )
}

export const lookLock: Look = (at, lock) => {
  const { trace, prefix } = at
  const holder = trace.value(lock, Field.lockHolder, prefix) ?? -1
  const waiters = trace.value(lock, Field.lockWaiters, prefix) ?? 0
  const waiting: string[] = []
  for (const i of trace.recordsOf(lock, 0, prefix)) {
    const record = trace.read(i)
    if (record.type === 'lockAwaited') waiting.push(processName(trace, record.waiter))
    if (record.type !== 'lockGranted' && record.type !== 'lockDenied') continue
    const place = waiting.indexOf(processName(trace, dequeuedProcess(record)))
    if (place >= 0) waiting.splice(place, 1)
  }
  const readers = readersOf(trace, lock, prefix)?.join(', ')
  const inLine = waiting.slice(-waiters)
  return {
    ...nothing,
    title: capital(entityTitle(trace, lock)),
    facts: [
      {
        term: readers ? 'shared by' : 'held by',
        value: holder < 0 ? 'nobody' : (readers ?? entityTitle(trace, holder)),
        ...sinceLastChange(at, lock, Field.lockHolder),
      },
      {
        term: 'waiting',
        value: waiters === 0 ? 'nobody' : inLine.join(', ') || count(waiters, 'request'),
        ...sinceLastChange(at, lock, Field.lockWaiters),
      },
    ],
  }
}

export const lookLog: Look = (at, log) => {
  const { trace, prefix } = at
  return {
    ...nothing,
    title: capital(entityTitle(trace, log)),
    facts: [
      {
        term: 'on the disk',
        value: `up to record ${trace.value(log, Field.logDurable, prefix) ?? 0}`,
        ...sinceLastChange(at, log, Field.logDurable),
      },
      {
        term: 'in memory only',
        value: count(trace.value(log, Field.logInMemory, prefix) ?? 0, 'record'),
        ...sinceLastChange(at, log, Field.logInMemory),
      },
    ],
    note: 'An unforced record is lost in a crash. A forced record is on disk before its writer continues.',
  }
}
