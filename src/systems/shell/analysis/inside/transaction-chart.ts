/** A transaction's chart: its phases, each machine's log and doubt, and its frames on the Ethernet. */
import type { EntityId, LessonModel, RecordIndex, Stage } from '../../../../analysis/api.ts'
import { NONE, recordsOf } from '../../../../analysis/api.ts'
import { barOn, chartOf, trackLane } from '../../../../analysis/inside/chart.ts'
import { levelName } from '../../../../analysis/inside/level.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import { transmissionsOf } from '../../../../analysis/lesson/packets.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { withReason } from '../../../../analysis/lesson/whole-bar.ts'
import { untilNext } from '../../../../analysis/timeline/track.ts'
import type { Transaction } from '../transactions.ts'
import { type Extent, itemsOfTopic, outageItems } from './shared.ts'

const crashAfter = ({ outages }: LessonModel, node: LessonNode, record: RecordIndex): RecordIndex =>
  outages.find(({ host, at }) => host === node.host && at > record)?.at ?? NONE

/** A bar for each record that a machine forces to its log, until the disk has it or has failed. */
export function logWrites(model: LessonModel, transaction: Transaction, extent: Extent): Item[] {
  const { trace, cards } = model
  const written = recordsOf(trace, ['logWritten'], ...extent)
  return recordsOf(trace, ['logForced'], ...extent).flatMap((forced) => {
    const { index, entity, sequence, host } = forced
    const [id = '', word = ''] = forced.contents.split(' ')
    const node = cards.find((card) => card.id === host)
    if (!node || !transaction.ids.includes(id)) return []
    const ends = [
      ...written.filter((each) => each.entity === entity && each.sequence >= sequence),
      ...[...transaction.votes, ...transaction.decisions].filter((each) => each.host === host),
    ].flatMap((each) => (each.index > index ? each.index : []))
    const end = Math.min(crashAfter(model, node, index), ...ends)
    const label = `log ${word.toUpperCase()}`
    // Beside a write that a crash cuts short, the full label would stand under the bar of the crash.
    const forms = end === crashAfter(model, node, index) ? ['log'] : [label, 'log']
    return { ...barOn(model, node, [index, end], label, 'strong'), forms }
  })
}

/** A server that has the only copy of a file reads its log record back before it votes. */
function readBacks(model: LessonModel, { votes }: Transaction, logs: readonly Item[]): Item[] {
  return votes.flatMap(({ index, host, vote }) => {
    const log = logs.findLast(({ node, end }) => node.id === host && end < index)
    if (!log || vote !== 'yes') return []
    const isRead = recordsOf(model.trace, ['diskOpen'], log.end, index).some(
      (each) => each.host === host && each.access === 'read',
    )
    const bar = barOn(model, log.node, [log.end, index], 'read back', 'muted')
    return isRead ? { ...bar, forms: [bar.label, 'read'] } : []
  })
}

/** A server is in doubt from its YES until it begins to log the decision, and again if it restarts without that record. */
function doubts(
  model: LessonModel,
  { votes, decisions }: Transaction,
  node: LessonNode,
  logs: readonly Item[],
): Item[] {
  const restarts = model.outages.filter(({ host }) => host === node.host).map(({ end }) => end)
  return votes
    .filter(({ vote, host }) => vote === 'yes' && host === node.id)
    .flatMap(({ index, entity }) => {
      const known = decisions.find((each) => each.entity === entity)?.index ?? NONE
      return [index, ...restarts.filter((at) => index < at && at < known)].map((from) => {
        const logged = logs.find((each) => each.node === node && each.at > from)?.at ?? NONE
        const end = Math.min(known, logged, crashAfter(model, node, from))
        return barOn(model, node, [from, end], 'in doubt', 'timer')
      })
    })
}

/** The session's bar goes on through an attempt that the servers refuse before they vote. */
function refusedAttempts(
  { trace }: LessonModel,
  { ids, decisions, coordinator }: Transaction,
  stages: readonly Stage[],
): Stage[] {
  const proposals = recordsOf(trace, ['changeProposed'], stages[0]?.at).filter(({ transaction }) =>
    ids.includes(`T${transaction}`),
  )
  const writing = stages.find(({ at }) => at === proposals[0]?.index)
  if (!writing?.phase) return []
  const aborted: Stage = { ...writing, phase: { ...writing.phase, word: 'aborted' }, tone: 'loss' }
  const aborts = decisions.filter(
    ({ host, name }) => host === coordinator && ids.slice(0, -1).includes(name),
  )
  return [
    ...aborts.map(({ index }) => ({ ...aborted, at: index })),
    ...proposals.map(({ index }) => ({ ...writing, at: index })),
  ].filter(({ at }) => !stages.some((stage) => stage.at === at))
}

/** The stages of the session's bars for the transaction, with the outcome lasting until every server knows it. */
function phases(
  model: LessonModel,
  transaction: Transaction,
  lane: LessonNode,
  extent: Extent,
): Item[] {
  const ofSession = itemsOfTopic(model, model.unfolded, transaction.topic, extent)
    .filter(({ node }) => node.isTrack)
    .flatMap(({ stages = [] }) => stages)
  const stages = [...ofSession, ...refusedAttempts(model, transaction, ofSession)]
    .filter(({ at }) => extent[0] <= at && at <= extent[1])
    .sort(byRecord)
  const firstAbort = stages.find(({ phase }) => phase?.word === 'aborted')?.at ?? NONE
  return untilNext(stages).flatMap(({ at, end, phase, tone }) => {
    if (!phase || at === end) return []
    const { word, reason } = phase
    const alias = withReason(word, reason)
    const isRetry = at > firstAbort && model.trace.read(at).type === 'changeProposed'
    const label = isRetry ? 'retry' : alias
    const isEarly = tone === 'timer' && word !== 'voting'
    const bar = barOn(model, lane, [at, Math.min(end, extent[1])], label, isEarly ? 'muted' : tone)
    // With forms, an outcome that is too short for its word has it written beside it.
    const forms = [label, word, ...(tone === 'reply' ? ['✓'] : [])]
    return { ...bar, alias, isOutcome: tone !== 'timer', ...(end === NONE && { forms }) }
  })
}

function transmissions(model: LessonModel, lane: LessonNode, message: Item): Item[] {
  const { trace } = model
  const { entity, label, tone } = message
  return transmissionsOf(trace, entity).map((at) => {
    const end = trace.closeOf(at)
    const collides = end !== NONE && trace.field(end, 'transmitClose', 'outcome') === 'jammed'
    return {
      ...barOn(model, lane, [at, end], collides ? 'collision' : label, collides ? 'loss' : tone),
      entity,
      opens: levelName('frame', trace.nameOf(entity)),
    }
  })
}

/** `logs` are its writes to logs, and `items` its messages and what it shows of its rivals. */
export function transactionChart(
  model: LessonModel,
  transaction: Transaction,
  hosts: readonly EntityId[],
  logs: readonly Item[],
  items: readonly Item[],
  extent: Extent,
): LessonModel {
  const [own, cable] = [trackLane(transaction.name), trackLane('Ethernet')]
  const machines = model.cards.filter(({ host }) => hosts.includes(host))
  const messages = items.filter(({ type }) => type === 'message')
  return chartOf(
    model,
    [own, ...machines, cable],
    [
      ...phases(model, transaction, own, extent),
      ...logs,
      ...items,
      ...readBacks(model, transaction, logs),
      ...machines.flatMap((node) => doubts(model, transaction, node, logs)),
      ...outageItems(model, hosts, extent),
      ...messages.flatMap((message) => transmissions(model, cable, message)),
    ],
  )
}
