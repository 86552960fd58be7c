/** Transactions as tracks above the lanes, and as marks and chips on their servers. A pause is a bar on its machine's lane. */

import type { Lesson, RecordIndex, Stage, Tone } from '../../../analysis/api.ts'
import { cached, NONE } from '../../../analysis/api.ts'
import { overWholeBar, withReason } from '../../../analysis/lesson/whole-bar.ts'
import { transactionBar } from './transaction-bar.ts'
import {
  attemptName,
  heardAt,
  startOf,
  type Transaction,
  transactionsOf,
  transactionTopics,
} from './transactions.ts'
import { commandTopic } from './work.ts'

const LABEL_CHARACTERS = 24
export const truncateLabel = (text: string): string =>
  text.length > LABEL_CHARACTERS
    ? `${text.slice(0, LABEL_CHARACTERS).replace(/ \S*$/, '')} …`
    : text

/** Gives each bar the first lane of a track that is free. Tracks of one name differ in `lanes`. */
export function trackOf(
  lesson: Lesson,
  name: string,
  order: number,
  lanes = name,
): (from: RecordIndex, to: RecordIndex) => string {
  const ends: RecordIndex[] = []
  return (from, to) => {
    const free = ends.findIndex((end) => end <= from)
    const row = free < 0 ? ends.length : free
    const id = `${lanes} ${row + 1}`
    if (free < 0) lesson.node(id, { name, card: false, track: true, order: order + row / 100 })
    ends[row] = to
    return id
  }
}

/** What a transaction does to its files, as a verb and as a phase. */
function verbsOf({ writes, deletes }: Transaction): readonly [string, string] {
  if (deletes.length === 0) return ['write', 'writing']
  return deletes.length === writes.length ? ['delete', 'deleting'] : ['change', 'changing']
}

const crashesIn = cached((lesson: Lesson) => lesson.records('crash'))

/** The bar's label as the transaction goes through its phases. */
function stagesOf(
  lesson: Lesson,
  transaction: Transaction,
  voting: RecordIndex,
  isRetry: boolean,
): Stage[] {
  const { name, host, coordinator, writes, from, proposed, to, outcome, stale } = transaction
  const what = writes.length > 2 ? `${writes.length} files` : writes.join(', ')
  const crash = crashesIn(lesson).find(
    (each) => each.host === coordinator && proposed < each.index && each.index < to,
  )
  const firstYes = transaction.votes.find(({ vote }) => vote === 'yes')?.index ?? NONE
  const phases: [RecordIndex, string, Tone][] = [
    [from, transaction.isExplicit ? 'open' : 'reading', 'timer'],
    [proposed, verbsOf(transaction)[1], 'timer'],
    [voting, 'voting', 'timer'],
    [stale?.index ?? NONE, 'has a stale read', 'timer'],
    [Math.max(crash?.index ?? NONE, firstYes), 'blocked', 'loss'],
    [to, outcome ?? '', outcome === 'committed' ? 'reply' : 'loss'],
  ]
  return phases
    .filter(([at]) => at !== NONE && at <= to)
    .sort((a, b) => a[0] - b[0])
    .map(([at, word, tone]) => {
      const files = at >= proposed && what ? truncateLabel(what) : undefined
      const subject = `${name} on ${host}${files ? `: ${files}` : ''}`
      const reason = word === outcome && stale ? 'stale read' : undefined
      const text = `${subject} · ${withReason(overWholeBar(word, at <= startOf(transaction)), reason)}`
      const former = at === proposed && { alias: `${subject} · writing` }
      return {
        at,
        tone,
        text,
        phase: { transaction: name, subject, files, word, reason, isRetry },
        ...former,
      }
    })
}

/** A vote that ends in abort also ends its bar. The next attempt has another. */
function attemptsOf(
  lesson: Lesson,
  transaction: Transaction,
  prepares: ReadonlyMap<string, RecordIndex>,
): Transaction[] {
  const { ids, votes, decisions, coordinator } = transaction
  const last = ids.slice(0, -1).findIndex((id) => prepares.has(id))
  const abort = decisions.find(({ host, name }) => host === coordinator && name === ids[last])
  const retry =
    abort &&
    lesson.records('changeProposed').find((each) => `T${each.transaction}` === ids[last + 1])
  if (!abort || !retry) return [transaction]
  const only = (own: string[]): Transaction => ({
    ...transaction,
    name: attemptName(lesson.trace, own[0] ?? ''),
    ids: own,
    votes: votes.filter(({ name }) => own.includes(name)),
  })
  const rest = { ...only(ids.slice(last + 1)), from: retry.index, proposed: retry.index }
  return [
    { ...only(ids.slice(0, last + 1)), to: abort.index, outcome: 'aborted', stale: undefined },
    ...attemptsOf(lesson, rest, prepares),
  ]
}

/** A crash ends a server's bar. It is in doubt again once it has restarted and found PREPARED in its log. */
const renewedDoubts = cached((lesson: Lesson) =>
  lesson.records('recovered').filter(({ state }) => state === 'prepared'),
)

function describeTransactions(lesson: Lesson): void {
  const laneFor = trackOf(lesson, 'Transaction', -1)
  const prepares = new Map<string, RecordIndex>(
    lesson.packets
      .filter(({ code }) => code === 'prepare')
      .map(({ value, sent }) => [`T${value}`, sent] as const)
      .reverse(),
  )
  const attempts = transactionsOf(lesson.trace).flatMap((whole) =>
    attemptsOf(lesson, whole, prepares).map((attempt) => [attempt, whole] as const),
  )
  for (const [transaction, whole] of attempts.sort(([a], [b]) => startOf(a) - startOf(b))) {
    const { name, ids, to, writes, votes, decisions, command, coordinator } = transaction
    const topics = (at: RecordIndex): void =>
      lesson.topic(at, commandTopic(command), ...transactionTopics(whole))
    const from = startOf(transaction)
    const stages = stagesOf(
      lesson,
      transaction,
      Math.min(NONE, ...ids.flatMap((id) => prepares.get(id) ?? [])),
      name !== whole.name,
    )
    const labelWith = (verb: string): string =>
      writes.length > 0 ? `${name}: ${verb} ${truncateLabel(writes.join(', '))}` : name
    const style = { tone: 'timer', durable: true, stages, alias: labelWith('write') } as const
    lesson.span(from, to, laneFor(from, to), labelWith(verbsOf(transaction)[0]), style)
    lesson.bars(() => [transactionBar(lesson, transaction, stages)])
    topics(from)
    const decision = decisions.find(
      ({ host, name: id }) => host === coordinator && id === ids.at(-1),
    )
    if (decision) {
      const tone: Tone = decision.decision === 'commit' ? 'strong' : 'loss'
      lesson.mark(decision, coordinator, `${decision.decision} ${name}`, tone)
      topics(decision.index)
    }
    const yes = votes.filter(({ vote }) => vote === 'yes')
    const renewed = renewedDoubts(lesson).filter((each) => ids.includes(each.name))
    for (const { host, index, name: id } of [...yes, ...renewed]) {
      const learned = decisions.find(
        (each) => each.host === host && each.name === id && each.index > index,
      )
      lesson.span(index, learned && heardAt(lesson.trace, index, learned), host, 'in doubt', {
        tone: 'timer',
      })
      if (yes.some((vote) => vote.index === index))
        lesson.chip(index, learned?.index, host, `${name} prepared`, {
          tone: 'timer',
          durable: true,
        })
      topics(index)
    }
  }
}

function describePauses(lesson: Lesson): void {
  // A session has very many bursts, and seldom a pause.
  if (!lesson.records('intervention').some(({ action }) => action === 'pause')) return
  for (const { stage, index, host } of lesson.records('burstOpen'))
    if (stage === 'paused')
      lesson.span(index, lesson.trace.closeOf(index), host, 'paused', { tone: 'timer' })
}

export function describeTracks(lesson: Lesson): void {
  describePauses(lesson)
  describeTransactions(lesson)
  for (const { ids } of transactionsOf(lesson.trace))
    for (const id of ids) lesson.transactionName(id, attemptName(lesson.trace, id))
}
