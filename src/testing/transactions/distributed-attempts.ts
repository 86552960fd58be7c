/** The states of distributed and nested transactions, according to their sites' logs and power. */

import type { LessonRecord, LessonRun } from '../../analysis/lesson/description.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { replaceTransactionIds } from '../../analysis/wording/transaction-names.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Trace } from '../../trace/trace.ts'
import {
  type Attempt,
  changesFrom,
  type Expected,
  hasCrashed,
  isDown,
  powerOf,
  upTo,
} from './expected.ts'

type Branch = LessonRecord<'change:branchState' | 'commitBegun'>

interface Entry {
  readonly index: number
  readonly host: string
  readonly id: string
  readonly word: string
  readonly isOnDisk: boolean
}

/** A forced record has one entry when its write begins, and one when it is known to be on the disk. */
export function logEntries(trace: Trace): Entry[] {
  const ends = recordsOf(trace, ['logWritten', 'crash'])
  return recordsOf(trace, ['logForced', 'logFound']).flatMap(
    ({ type, index, host, contents, sequence }) => {
      const [id, word] = contents.split(' ')
      const entry = { index, host, id, word, isOnDisk: type === 'logFound' }
      const end = ends.find(
        (each) =>
          each.index > index &&
          each.host === host &&
          (each.type === 'crash' || each.sequence >= sequence),
      )
      const isWritten = type === 'logForced' && end?.type === 'logWritten'
      return isWritten ? [entry, { ...entry, index: end.index, isOnDisk: true }] : entry
    },
  )
}

const ABORTED = /^aborted/

function stateOf(
  { trace, setup }: LessonRun,
  records: Branch[],
  log: Entry[],
  at: number,
): Expected {
  const vote = records.findLast(({ type }) => type === 'commitBegun')
  const { host: coordinator, index: since } = vote ?? records[0]
  const changes = records.filter((each) => each.type === 'change:branchState')
  const sites = [...new Map(changes.map((each) => [each.host, each])).values()]
  const commits = log.filter(({ word }) => word === 'commit')
  const knows = (site: string): boolean =>
    commits.some(
      ({ host, index, isOnDisk }) =>
        host === site && (isOnDisk || !hasCrashed(trace, site, index, at)),
    )
  const doubting = sites
    .filter(({ host, after }) => after === 'prepared' && !knows(host))
    .map(({ host }) => host)
  const running = sites.filter(({ host }) => !isDown(trace, host, at))
  const args = Object.values(setup.programs).flatMap((each) => Object.values(each.args))
  const hasWayOut =
    args.includes('three-phase') ||
    args.includes('impatient') ||
    (args.includes('cooperative') &&
      running.some(({ host, after }) => after !== 'none' && !doubting.includes(host)))
  const isAway = isDown(trace, coordinator, at)
  const isBlocked = isAway && !hasWayOut && running.some(({ host }) => doubting.includes(host))
  const names = doubting.length > 6 ? `${doubting.length} machines` : doubting.join(', ')
  const details = names
    ? [`; ${names} ${isBlocked ? 'blocked' : 'in doubt'}`, ...(isAway ? ['is down'] : [])]
    : []
  const aborts = changes.filter(
    ({ host, before, after }) =>
      after === 'aborted' && (host === coordinator || before === 'prepared'),
  )
  const decided = (word: string): RegExp =>
    new RegExp(`^${word} at |^${names} ${isBlocked ? 'blocked' : 'in doubt'}$`)
  if (
    commits.some(({ isOnDisk }) => isOnDisk) ||
    changes.some(({ after }) => after === 'committed')
  ) {
    if (aborts.length > 0)
      return { says: /^committed at .*aborted at|^outcomes differ$/, details, isCommitted: true }
    const isEverywhere = sites.every(({ after }) => after !== 'prepared')
    return { says: isEverywhere ? /^committed$/ : decided('committed'), details, isCommitted: true }
  }
  if (aborts.length > 0) return { says: names ? decided('aborted') : ABORTED, details }
  if (isBlocked) return { says: /^blocked/, details: [`${coordinator} is down`] }
  const isPrecommitted = log.some(({ word, isOnDisk }) => word === 'precommit' && isOnDisk)
  if (hasCrashed(trace, coordinator, since, at)) {
    const isOpen = sites.some(
      ({ host, after }) => host !== coordinator && /active|prepared/.test(after),
    )
    if (!isOpen && sites.length > 1) return { says: ABORTED }
    const word = isPrecommitted ? 'precommitted' : 'undecided'
    return { says: new RegExp(`^${word}`), details: isAway ? [...details, 'is down'] : details }
  }
  if (isPrecommitted) return { says: /^precommitted$/ }
  if (log.some(({ host, word }) => host === coordinator && word.endsWith('commit')))
    return { says: /^deciding$/ }
  return { says: vote ? /^voting$/ : /^active$/ }
}

function childrenOf({ trace }: LessonRun, top: Attempt, records: Branch[]): Attempt[] {
  const named = (text: string): string => replaceTransactionIds(trace, text)
  const below = `${records[0].name}.`
  const begins = recordsOf(trace, ['treeNodeBegun']).filter(({ label }) => label.startsWith(below))
  return begins.map((begin): Attempt => {
    const [path] = begin.label.split(' ')
    const ends = recordsOf(trace, ['clientEnded']).filter(
      ({ transaction }) =>
        transaction.startsWith(below) && `${path}.`.startsWith(`${transaction}.`),
    )
    const changes = changesFrom(
      begin,
      ends,
      top.changes.map((index) => ({ index })),
    )
    const doom = changes.find((at) => top.stateAt(at).says.test('aborted at W'))
    const stateAt = (at: number): Expected => {
      const past = upTo(ends, Math.min(at, doom ?? at))
      const abort = past.find(({ outcome }) => outcome === 'aborted')
      const isProvisional = past.some(({ transaction }) => transaction === path)
      if (abort?.transaction === path) return { says: /^aborted$/ }
      if (abort || doom <= at)
        return {
          says: isProvisional ? /^undone/ : ABORTED,
          details: [abort ? named(abort.transaction) : top.name],
        }
      if (top.stateAt(at).isCommitted) return { says: /^committed/, details: [`with ${top.name}`] }
      if (isProvisional) return { says: /^provisional/, isDashed: true }
      return { says: hasCrashed(trace, begin.host, begin.index, at) ? /^interrupted/ : /^active$/ }
    }
    return { name: named(begin.label), parent: top.name, changes, stateAt }
  })
}

export function distributedAttempts(run: LessonRun): Attempt[] {
  const { trace } = run
  const logs = groupBy(logEntries(trace), ({ id }) => id)
  const all = groupBy(recordsOf(trace, ['change:branchState', 'commitBegun']), ({ name }) => name)
  return [...all].flatMap(([id, records]) => {
    const log = logs.get(id) ?? []
    const top: Attempt = {
      name: replaceTransactionIds(trace, id),
      changes: changesFrom(records[0], records, log, powerOf(trace)),
      stateAt: (at) => stateOf(run, upTo(records, at), upTo(log, at), at),
    }
    return [top, ...childrenOf(run, top, records)]
  })
}
