/** The states of distributed and nested transactions, according to their sites' logs and power. */

import type { LessonRecord, LessonRun } from '../../analysis/lesson/description.ts'
import { packetsOf } from '../../analysis/lesson/packets.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { hostName } from '../../analysis/wording/names.ts'
import { replaceTransactionIds } from '../../analysis/wording/transaction-names.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { lockWaitsAt } from '../../systems/transactions/analysis/lock-waits.ts'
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

interface Decision extends Pick<Entry, 'index' | 'host' | 'id'> {
  readonly sent: number
  readonly isLost: boolean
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

/** Each copy of a message with the outcome, from its sending to its arrival or loss at another machine. */
function decisionsOf(run: LessonRun): Decision[] {
  const exchanges = groupBy(packetsOf(run), ({ exchange }) => exchange)
  return [...exchanges.values()].flatMap((packets) =>
    packets
      .filter(
        ({ type, code }) =>
          type.startsWith('GLOBAL') || ['commit', 'committed', 'abort', 'aborted'].includes(code),
      )
      .flatMap(({ type, field, sent, from, arrivals }) =>
        arrivals
          .map(({ to, at, lost }) => ({
            id: `T${type.startsWith('GLOBAL') ? field('data') : packets[0].value}`,
            host: hostName(run.trace, to),
            sent,
            index: at,
            isLost: !!lost,
          }))
          .filter(({ host }) => host !== hostName(run.trace, from)),
      ),
  )
}

const ABORTED = /^aborted/

function stateOf(
  { trace, setup }: LessonRun,
  allRecords: Branch[],
  wholeLog: Entry[],
  decisions: Decision[],
  at: number,
): Expected {
  const [records, log] = [upTo(allRecords, at), upTo(wholeLog, at)]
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
  const [restart] = recordsOf(trace, ['reboot'], at + 1)
  const isFreedWithoutRestart = [
    ...allRecords.filter((each) => 'after' in each && /committed|aborted/.test(each.after)),
    ...wholeLog.filter(({ word }) => word === 'commit' || word === 'abort'),
  ].some(({ host, index }) => doubting.includes(host) && index > at && !(index > restart?.index))
  const hostsIn = (state: string): string[] =>
    sites.filter(({ after }) => after === state).map(({ host }) => host)
  const isTold = decisions.some(
    ({ host, sent, index, isLost }) =>
      since < sent &&
      sent <= at &&
      !(isLost && index <= at) &&
      doubting.includes(host) &&
      !isDown(trace, host, at) &&
      !hasCrashed(trace, host, sent, at),
  )
  const isTree = Object.values(setup.programs).some(({ program }) => program === 'recovery-manager')
  const hasWayOut =
    isTold ||
    isFreedWithoutRestart ||
    args.includes('three-phase') ||
    args.includes('impatient') ||
    (isTree &&
      running.some(
        ({ host, before, after }) =>
          knows(host) ||
          after === 'none' ||
          after === 'committed' ||
          (before === 'prepared' && after === 'aborted'),
      )) ||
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
    new RegExp(`^${word} at |^${names} ${isBlocked ? 'blocked' : 'still in doubt'}$`)
  if (
    commits.some(({ isOnDisk }) => isOnDisk) ||
    changes.some(({ after }) => after === 'committed')
  ) {
    if (aborts.length > 0)
      return {
        says: /^committed at .*aborted at|^outcomes differ$/,
        details: [...details, ...hostsIn('committed')],
        isCommitted: true,
      }
    const isEverywhere = sites.every(({ after }) => after !== 'prepared')
    return { says: isEverywhere ? /^committed$/ : decided('committed'), details, isCommitted: true }
  }
  if (aborts.length > 0) return { says: names ? decided('aborted') : ABORTED, details }
  const aborted =
    hostsIn('aborted').length > 0 ? [`aborted at ${hostsIn('aborted').join(', ')}`] : []
  if (isBlocked) return { says: /^blocked/, details: [`${coordinator} is down`, ...aborted] }
  const isPrecommitted = log.some(({ word, isOnDisk }) => word === 'precommit' && isOnDisk)
  const abortedAtSome = new RegExp(`^${aborted[0]}|^${names} still in doubt$`)
  const isDeciding = log.some(({ host, word }) => host === coordinator && word.endsWith('commit'))
  if (hasCrashed(trace, coordinator, since, at)) {
    const isOpen = sites.some(
      ({ host, after }) => host !== coordinator && /active|prepared/.test(after),
    )
    if (!isOpen && sites.length > 1) return { says: ABORTED }
    if (!isDeciding && sites.length <= 1) return { says: /^interrupted/ }
    if (!isDeciding && hostsIn('aborted').length > 0) return { says: abortedAtSome, details }
    const word = isPrecommitted ? 'precommitted' : 'undecided'
    return { says: new RegExp(`^${word}`), details: isAway ? [...details, 'is down'] : details }
  }
  if (isPrecommitted) return { says: /^precommitted$/ }
  if (isDeciding) return { says: /^deciding$/ }
  if (vote) return { says: aborted.length > 0 ? /^voting/ : /^voting$/, details: aborted }
  const awaited = lockWaitsAt(trace, setup, at + 1)
    .filter(({ host, waiters }) => waiters.includes(records[0].name) && !isDown(trace, host, at))
    .map(({ host }) => host)
  if (awaited.length > 0) return { says: /^waiting/, details: [...awaited, ...aborted] }
  return {
    says: aborted.length > 0 ? new RegExp(`^(active; )?${aborted[0]}$`) : /^active$/,
    details: aborted,
  }
}

function childrenOf({ trace, setup }: LessonRun, top: Attempt, records: Branch[]): Attempt[] {
  const named = (text: string): string => replaceTransactionIds(trace, text)
  const isFinal = Object.values(setup.programs).some(({ args }) => args.childCommit === 'at-once')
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
    const inherited = recordsOf(trace, ['lockInherited']).filter(
      ({ transaction }) => transaction === path,
    )
    const loss = records.find(
      (each) =>
        'after' in each &&
        inherited.some(
          ({ host, index }) =>
            host === each.host &&
            index < each.index &&
            (each.after === 'aborted' ||
              (each.before === 'active' && hasCrashed(trace, host, index, each.index))),
        ),
    )
    const stateAt = (at: number): Expected => {
      const past = upTo(ends, Math.min(at, doom ?? at))
      const abort = past.find(({ outcome }) => outcome === 'aborted')
      const isProvisional = past.some(({ transaction }) => transaction === path)
      if (abort?.transaction === path) return { says: /^aborted$/ }
      if (isProvisional && isFinal) return { says: /^committed/, details: ['at once'] }
      if (abort || doom <= at)
        return {
          says: isProvisional ? /^undone/ : ABORTED,
          details: [abort ? named(abort.transaction) : top.name],
        }
      if (top.stateAt(at).isCommitted) return { says: /^committed/, details: [`with ${top.name}`] }
      if (isProvisional && loss?.index <= at)
        return { says: loss.after === 'aborted' ? /^undone/ : /^lost/, details: [loss.host] }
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
  const messages = groupBy(powerOf(trace).length > 0 ? decisionsOf(run) : [], ({ id }) => id)
  const waits = recordsOf(trace, ['change:lockWaiters'])
  return [...all].flatMap(([id, records]) => {
    const log = logs.get(id) ?? []
    const decisions = messages.get(id) ?? []
    const top: Attempt = {
      name: replaceTransactionIds(trace, id),
      changes: changesFrom(
        records[0],
        records,
        log,
        decisions,
        waits.filter(({ index }) => index < records.at(-1).index),
        powerOf(trace),
      ),
      stateAt: (at) => stateOf(run, records, log, decisions, at),
    }
    return [top, ...childrenOf(run, top, records)]
  })
}
