/** What happens in a transaction, in sentences. */
import type { LessonModel, LessonRecord } from '../../../../analysis/api.ts'
import { NONE, recordsOf } from '../../../../analysis/api.ts'
import type { Clause } from '../../../../analysis/inside/clauses.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { requestOf } from '../../../../analysis/lesson/packets.ts'
import { decisionsAt } from '../../../../analysis/lesson/work.ts'
import { Rule } from '../../records.ts'
import { findsDeletion } from '../deletions.ts'
import {
  changesOf,
  inDoubt,
  remedyAt,
  stoppedInquiries,
  type Transaction,
} from '../transactions.ts'
import { baseName, servedAt } from '../work.ts'
import type { Extent } from './shared.ts'

type Say = Clause['say']

const VOTES: Readonly<Record<LessonRecord<'voted'>['vote'], Say>> = {
  yes: (who, form) =>
    `${who} ${form('has', 'have')} logged PREPARED, and ${form('votes', 'vote')} YES.`,
  no: (who, form) => `${who} ${form('votes', 'vote')} NO.`,
  readOnly: (who, form) => `${who} ${form('has', 'have')} nothing to change.`,
}

function ofDecision(
  model: LessonModel,
  { coordinator, stale, name, ids }: Transaction,
  { host, decision, source, index, name: id }: LessonRecord<'decided'>,
): Say {
  const attempt = id === ids[0] ? name : 'the new attempt'
  if (source === 'log') return (who) => `${who} finds ${decision.toUpperCase()} in the log.`
  if (host !== coordinator)
    return (who, form) =>
      source === 'itself'
        ? `${who} ${form('aborts', 'abort')} without having voted YES.`
        : `${who} ${form('has', 'have')} learned the decision${source === 'participant' ? ' from another server' : ''}, and ${form(`${decision}s`, decision)}.`
  if (decision === 'commit')
    return () =>
      source === 'votes'
        ? `${host} commits ${attempt}.`
        : `${host} learns from the servers’ logs that ${attempt} commits.`
  const reason =
    stale && stale.index < index && source === 'votes'
      ? `${baseName(stale.path)} has changed since ${name} read it`
      : decisionsAt(model, index).at(-1)?.reason
  return () => `${host} aborts${reason ? `, because ${reason}` : ''}.`
}

/** The end of a transaction that no coordinator decides. */
function ofUndecided(
  model: LessonModel,
  { name, host, to, proposed, outcome }: Transaction,
): string {
  const { trace } = model
  const isDiscarded =
    outcome === 'aborted' && proposed === NONE && trace.read(to).type === 'workspaceClosed'
  if (!isDiscarded) return `${name} has ${outcome}.`
  const reason =
    requestOf(model, servedAt(trace, to)).code === 'abort transaction'
      ? 'the user has typed “abort”'
      : decisionsAt(model, to).at(-1)?.reason
  return `${host} aborts ${name}${reason ? `, because ${reason}` : ''}. No change has been sent to the servers.`
}

/** The servers that stop asking, and those that are left in doubt at the record `last`. */
function ofDoubt(model: LessonModel, transaction: Transaction, last: number): Clause[] {
  const { trace, outages, partitions } = model
  const isDown = (name: string): boolean =>
    outages.some(({ host, at, end }) => trace.nameOf(host) === name && at <= last && last < end)
  const { coordinator } = transaction
  const remedy = isDown(coordinator)
    ? `Try restarting ${coordinator}.`
    : partitions.some(({ at, end }) => at <= last && last < end)
      ? 'Try healing the partition.'
      : remedyAt(model, transaction, last + 1, isDown)
  const stops: Say = (who, form) => `${who} ${form('stops', 'stop')} asking.`
  const waits: Say = (who, form) => `${who} ${form('is', 'are')} still in doubt. ${remedy}`.trim()
  const missed: Say = (who, form) =>
    `${who} ${form('is', 'are')} down, and ${form('has', 'have')} not logged the decision.`
  return [
    ...stoppedInquiries(trace, transaction).map(({ index, host }) => ({
      at: index,
      host,
      say: stops,
    })),
    ...inDoubt(transaction, last + 1).map((host) => ({
      at: last,
      host,
      say: isDown(host) ? missed : waits,
    })),
  ]
}

export function transactionClauses(
  model: LessonModel,
  transaction: Transaction,
  logs: readonly Item[],
  [first, last]: Extent,
): Clause[] {
  const { name, host, coordinator, ids, votes, decisions, reads, to } = transaction
  const told = (at: number, text: string): Clause => ({ at, host, say: () => text })
  const ofAttempts = recordsOf(model.trace, ['changeProposed', 'commitBegun'], first, last)
    .map((each) => ({ ...each, id: 'transaction' in each ? `T${each.transaction}` : each.name }))
    .filter(({ id, type }) => ids.indexOf(id) >= (type === 'commitBegun' ? 0 : 1))
    .map((each) =>
      each.type === 'commitBegun'
        ? told(each.index, `${coordinator} begins to collect the votes.`)
        : told(
            each.index,
            `${host} begins a new attempt to ${changesOf(transaction, 'write') || 'commit'}. To the servers, it is another transaction.`,
          ),
    )
  const isUndecided = !decisions.some(({ index }) => index === to)
  return [
    ...(transaction.isExplicit ? [told(transaction.from, `${host} begins ${name}.`)] : []),
    ...reads
      .filter(({ type, version }) => type === 'quorumReadEnded' && version > 0)
      .map(({ index, path, version }) =>
        told(
          index,
          findsDeletion(model.trace, { index, path, version })
            ? `${host} finds that ${path} has been deleted.`
            : `${host} reads version ${version} of ${path}.`,
        ),
      ),
    ...ofAttempts,
    ...recordsOf(model.trace, ['serversSought'], first, last)
      .filter(({ entity }) => entity === transaction.process)
      .map(({ index }) =>
        told(index, `${host} looks for file servers, and waits for them to answer.`),
      ),
    ...(model.trace.notes?.work.decisions ?? [])
      .filter(
        ({ process, rule }) =>
          process === transaction.process && (rule === Rule.search || rule === Rule.skip),
      )
      .map(({ at, act, reason }) => told(at, `${host} ${act}, because ${reason}.`)),
    ...votes.map((each) => ({ at: each.index, host: each.host, say: VOTES[each.vote] })),
    ...logs
      .filter(({ node }) => node.id === coordinator)
      .map(({ at }) => told(at, `${coordinator} has the votes, and begins to log COMMIT.`)),
    ...logs
      .filter(({ end }) => model.outages.some(({ at }) => at === end))
      .map(({ end, node }) => told(end, `The crash interrupts ${node.name}’s write to its log.`)),
    ...decisions.map((each) => ({
      at: each.index,
      host: each.host,
      say: ofDecision(model, transaction, each),
    })),
    ...(isUndecided ? [told(to, ofUndecided(model, transaction))] : []),
    ...ofDoubt(model, transaction, last),
  ]
}
