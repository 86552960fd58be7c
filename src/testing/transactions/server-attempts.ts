/** The states of the transactions of one server, according to its disk and its power. */

import type { LessonRun } from '../../analysis/lesson/description.ts'
import { packetsOf } from '../../analysis/lesson/packets.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { replaceTransactionIds, withRetry } from '../../analysis/wording/transaction-names.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import {
  type Attempt,
  changesFrom,
  type Expected,
  hasCrashed,
  isDown,
  powerOf,
  upTo,
} from './expected.ts'

type Event = { readonly index: number; readonly host: string }

interface Course {
  readonly begin: Event
  readonly commit: Event | undefined
  /** The end of the write that commits, with all its copies. */
  readonly written: Event | undefined
  readonly redos: readonly Event[]
  /** Without a commit, it is an abort. */
  readonly end: Event | undefined
}

function recovered(
  trace: Trace,
  name: string,
  { begin, commit, written, redos, end }: Course,
): Attempt {
  const { host } = begin
  const stateAt = (at: number): Expected => {
    const isOver = end?.index <= at
    const isStruck = hasCrashed(trace, host, begin.index, at)
    if (!(commit?.index <= at))
      return { says: isOver || isStruck ? /^aborted/ : /^active$|^writing the flag$|^committing$/ }
    const committed = (detail: string): Expected => ({
      says: new RegExp(`^committed$|${detail}$`),
      details: ['committed', detail],
      isCommitted: true,
    })
    if (isOver) return committed('done')
    if (isDown(trace, host, at)) return committed(`${host} is down`)
    if (!isStruck) return committed(written?.index <= at ? 'applying' : 'committed')
    const isRedoing = upTo(redos, at).some(({ index }) => !hasCrashed(trace, host, index, at))
    return committed(isRedoing ? 'redoing' : 'recovering')
  }
  return {
    name,
    stateAt,
    changes: changesFrom(begin, [commit, written, end].filter(Boolean), redos, powerOf(trace)),
  }
}

/** A transaction has committed once a disk holds its flag. */
export function intentionsAttempts({ trace }: LessonRun): Attempt[] {
  const flags = recordsOf(trace, ['contentNamed']).flatMap(({ label, hash }) =>
    label === 'set' ? hash : [],
  )
  const opens = recordsOf(trace, ['transactionOpen'])
  const redos = opens.filter(({ isRedo }) => isRedo)
  return opens
    .filter(({ isRedo }) => !isRedo)
    .map((begin) => {
      const [end] = recordsOf(trace, ['transactionClose', 'recoveryClose'], begin.index)
      const writes = recordsOf(trace, ['change:blockContent'], begin.index, end?.index)
      const commit = writes.find(({ after }) => flags.includes(after))
      return recovered(trace, replaceTransactionIds(trace, `T${begin.transaction}`), {
        begin,
        commit,
        written: recordsOf(trace, ['flagSet'], begin.index, end?.index)[0],
        redos,
        end,
      })
    })
}

/** A transaction's first write is its journal, and the next write of that block erases it. */
export function journalAttempts({ trace }: LessonRun): Attempt[] {
  const texts = recordsOf(trace, ['change:text'])
  const begin = texts.find(({ after }) => after === '1 has begun')
  if (!begin) return []
  const writes = recordsOf(trace, ['diskOpen'], begin.index).filter(
    ({ access }) => access === 'write',
  )
  const [journal, ...erasures] = recordsOf(trace, ['diskClose']).filter(({ span }) =>
    writes.some(({ index, block }) => index === span && block === writes[0].block),
  )
  const [kept] = recordsOf(trace, ['intentionsKept'])
  const state = recordsOf(trace, ['change:diskState'], 0, journal?.index).at(-1)?.after
  const commit =
    kept ?? (journal?.outcome === 'done' || state === 'transferring' ? journal : undefined)
  const end =
    texts.find(({ after }) => after === '1 is aborted') ??
    erasures.find(({ outcome }) => outcome === 'done') ??
    recordsOf(trace, ['mounted'], begin.index)[0]
  return [recovered(trace, 'T1', { begin, commit, written: commit, redos: writes, end })]
}

/** An attempt has committed once the block server has linked its root to the chain of versions. */
export function optimisticAttempts(run: LessonRun): Attempt[] {
  const { trace } = run
  const all = packetsOf(run)
  const written = recordsOf(trace, ['successorSet'])
  // Only its replies show a link that the block server has recovered after a crash.
  const reported = all
    .filter(
      ({ code, request, value }) => code === 'ok' && /successor|-set/.test(request) && value > 0,
    )
    .map(({ sent, value }) => ({ index: sent, successor: value }))
  const links = [...written, ...reported].sort((a, b) => a.index - b.index)
  const chain = [...new Set(links.map(({ successor }) => successor))]
  const versionOf = (root: number): number => chain.indexOf(root) + 1
  const packets = all.filter(({ isReply }) => !isReply)
  const validates = Object.values(run.setup.programs).every(
    ({ args }) => args.validation !== 'off' && args.merge !== 'off',
  )
  const receipts = recordsOf(trace, ['received'])
  const begins = recordsOf(trace, ['bookingBegun']).filter(({ round }) => round !== 0)
  const firsts = begins.filter(({ attempt }) => attempt === 1)
  return begins.map((begin): Attempt => {
    const { entity: clerk, index: from, host } = begin
    const to = begins.find(({ entity, index }) => entity === clerk && index > from)?.index ?? NONE
    const created = recordsOf(trace, ['treeCreated'], from, to).find(
      ({ client }) => client === clerk,
    )
    const conflict = recordsOf(trace, ['treeConflict'], from, to).find(
      ({ client }) => client === clerk,
    )
    const end = recordsOf(trace, ['bookingEnded'], from, to).find(({ entity }) => entity === clerk)
    const request = packets.find(
      (each) =>
        each.code === 'commit tree' && each.from === clerk && from < each.sent && each.sent < to,
    )
    const receipt = receipts.find(({ entity }) => entity === request?.exchange)
    const next = receipts.find(
      ({ receiver, index }) => receiver === receipt?.receiver && index > receipt.index,
    )
    const requests = packets.filter(
      (each) =>
        each.from === receipt?.receiver && each.sent > receipt.index && !(each.sent > next?.index),
    )
    const linkRequests = requests.filter(({ code }) => code.includes('set'))
    const roots = linkRequests.map(({ text }) => Number(text))
    const takens = recordsOf(trace, ['treeOvertaken'], receipt?.index ?? NONE, next?.index).filter(
      ({ entity }) => validates && entity === receipt.receiver,
    )
    const saves = requests
      .filter(({ code }) => code === 'put block')
      .map(({ sent }) => ({ index: sent }))
    const link = links.find(({ successor }) => roots.includes(successor))
    const stateAt = (at: number): Expected => {
      if (link?.index <= at)
        return {
          says: /^committed/,
          details: [`as v${versionOf(link.successor)}`],
          isCommitted: true,
        }
      if (conflict?.index <= at)
        return { says: /^aborted/, details: [`conflict on p${conflict.pages.split(' ')[0]}`] }
      const isLostBy = (last: number): boolean =>
        !!created && hasCrashed(trace, created.host, created.index, last)
      if (isLostBy(Math.min(at, receipt?.index ?? at))) return { says: /^aborted/ }
      const taken = upTo(takens, at).at(-1)?.index ?? 0
      if (
        linkRequests[0]?.sent < at &&
        hasCrashed(trace, 'B', Math.max(taken, linkRequests[0].sent), at)
      )
        return { says: /^outcome unknown/ }
      if (end?.index <= at && end.outcome !== 'unknown') return { says: /^aborted/ }
      if (isLostBy(at) || end?.index <= at) return { says: /^outcome unknown/ }
      if (taken > upTo(saves, at).at(-1)?.index) return { says: /^validating$/ }
      if (receipt?.index <= at) return { says: /^committing$/ }
      if (hasCrashed(trace, host, from, at))
        return { says: request ? /^outcome unknown/ : /^aborted/ }
      if (!(created?.index <= at)) return { says: /^starting$/ }
      return { says: /^working/, details: [`on v${versionOf(created.base)}`] }
    }
    const number =
      firsts.findLastIndex(({ entity, index }) => entity === clerk && index <= from) + 1
    const changes = changesFrom(
      begin,
      [created, receipt, conflict, link, end, ...takens, ...saves].filter(Boolean),
      powerOf(trace),
    )
    return { name: withRetry(`${host}’s T${number}`, begin.attempt - 1), changes, stateAt }
  })
}
