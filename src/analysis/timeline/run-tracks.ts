/** The tracks above the machines: phases, transactions, groups, the token, partitions and networks. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { networkOfFrame, networksOf } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { levelName } from '../inside/level.ts'
import { cutOffBy, ONLY_FRAMES_BLOCKED, passesSignals } from '../lesson/cable.ts'
import { withoutNote } from '../lesson/message-fields.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { indexesOf, recordsOf } from '../lesson/records.ts'
import { machineNamer } from '../lesson/work.ts'
import { listOf } from '../wording/member-lists.ts'
import { frameShort, isAnswer, packetType } from '../wording/names.ts'
import { groupTracks } from './group-tracks.ts'
import { messagesOf } from './lane-tracks.ts'
import {
  countBefore,
  type Look,
  ownLook,
  type Span,
  type Track,
  trackOf,
  untilNext,
} from './track.ts'
import { transactionSpans } from './transaction-bars.ts'

type Bar = Span & Look

/** A protocol's token is held by a process. A ring's is captured for one transmission. */
function tokenBars({ trace }: LessonModel): Bar[] {
  const crashes = recordsOf(trace, ['crash'])
  const holders = groupBy(recordsOf(trace, ['change:tokenHeld']), ({ entity }) => entity)
  const held = [...holders.values()].flatMap((changes) =>
    untilNext(changes.map(({ index: at, host, after }) => ({ at, host, after })))
      .filter(({ after }) => after === 'yes')
      .map(({ at, end, host }) => {
        const crash = crashes.find((each) => each.host === host && each.index > at)
        return { at, end: Math.min(end, crash?.index ?? NONE), host }
      }),
  )
  const captured = recordsOf(trace, ['tokenCaptured']).map(({ index: at, host }) => ({
    at,
    end: at,
    host,
  }))
  return [...held, ...captured].map(({ at, end, host }) => ({
    at,
    end,
    label: `at ${host}`,
    tone: 'timer',
  }))
}

function partitionBars(model: LessonModel): Bar[] {
  const { partitions, trace } = model
  // An isolation has an entry for each network that it divides.
  return [...new Map(partitions.map((each) => [each.at, each])).values()].map((partition) => {
    const { at, end, network } = partition
    if (passesSignals(model, partition))
      return { at, end, label: ONLY_FRAMES_BLOCKED, tone: 'loss' }
    const names = cutOffBy(model, partition).map(({ name }) => name)
    if (names.length === 0)
      return { at, end, label: `${trace.localName(network)} is cut`, tone: 'loss' }
    const label = `${listOf(names.map(machineNamer(model.whole ?? model)))} cut off`
    return { at, end, label, alias: `${listOf(names)} cut off`, tone: 'loss' }
  })
}

function arrowOf({ trace, unfolded }: LessonModel, frame: EntityId): Item | undefined {
  return trace
    .recordsOf(frame)
    .flatMap((at) => unfolded.all.slice(countBefore(unfolded, at), countBefore(unfolded, at + 1)))
    .findLast(({ type }) => type === 'message')
}

/** The arrow that the diagram draws for a transmission, if there is one. */
export function carriedArrow(model: LessonModel, open: RecordIndex): Item | undefined {
  const { trace } = model
  const frame = trace.within(trace.entity(open), EntityType.frame)
  // One arrow may stand for a transfer, whose frames belong to the same exchange.
  const isTransfer = (item: Item): boolean =>
    trace.typeOf(item.entity) !== EntityType.frame &&
    trace.parentOf(item.entity) === trace.parentOf(frame)
  return (
    arrowOf(model, frame) ??
    (isAnswer(packetType(trace, frame))
      ? undefined
      : messagesOf(model).overlapping(open, open, NONE).find(isTransfer))
  )
}

/** A transmission has the label and colour of its arrow, if the diagram draws one. */
export function transmissionLook(model: LessonModel, open: RecordIndex, prefix = NONE): Look {
  const { trace } = model
  const entity = trace.within(trace.entity(open), EntityType.frame)
  const item = carriedArrow(model, open)
  if (item)
    return {
      label: item.label,
      shorter: item.note?.endsWith(')') ? [withoutNote(item)] : [],
      tone: item.tone,
      entity,
    }
  const tone = isAnswer(packetType(trace, entity)) ? 'reply' : 'request'
  return { label: frameShort(trace, entity, prefix), tone, entity }
}

const networkTracks = cached((model: LessonModel): Track[] => {
  const { trace, setup } = model
  const networks = networksOf(setup)
  const opens = groupBy(indexesOf(trace, 'transmitOpen'), (open) =>
    networks.length > 1
      ? networkOfFrame(trace, setup, trace.parentOf(trace.entity(open))).entity
      : setup.cable.entity,
  )
  return networks.map(({ entity, name, kind }) =>
    trackOf(
      networks.length > 1 ? name : { bus: 'Ethernet', ring: 'Ring', line: 'Line' }[kind],
      (opens.get(entity) ?? []).map((at) => ({ at, end: trace.closeOf(at) })),
      ({ at, end }, prefix) => {
        const look = transmissionLook(model, at, prefix)
        const outcome = end < prefix ? trace.field(end, 'transmitClose', 'outcome') : 'whole'
        if (outcome === 'whole') return look
        if (outcome !== 'jammed') return { ...look, label: outcome, shorter: [], tone: 'loss' }
        const opens = levelName('frame', trace.nameOf(trace.parentOf(trace.entity(at))))
        return { ...look, label: 'collision', shorter: [], tone: 'loss', opens }
      },
    ),
  )
})

/** Whether a lane of the diagram is drawn as a track. */
export const isTrack = ({ host, name }: LessonNode): boolean =>
  host === NONE && (name === 'Group' || name === 'Transaction')

interface RunTracks {
  /** Every track but the networks, from the top down. */
  readonly overview: readonly Track[]
  readonly transactions: Track
  readonly partitions: Track
  readonly networks: readonly Track[]
}

export const runTracks = cached((model: LessonModel): RunTracks => {
  const partitions = partitionBars(model)
  const transactions = transactionSpans(model)
  // A phase that another track shows is not repeated. A transaction's bar has all of its phases.
  const shown = new Set(partitions.map(({ at }) => model.trace.time(at)))
  const phases = untilNext(transactions.length > 0 ? [] : model.phases)
    .map(({ at, end, text }): Bar => ({ at, end, label: text, tone: 'muted' }))
    .filter(({ at, label }) => label !== '' && !shown.has(model.trace.time(at)))
  const track = (name: string, bars: readonly Bar[]): Track => trackOf(name, bars, ownLook)
  const named = {
    transactions: track('Transaction', transactions),
    partitions: track('Partition', partitions),
  }
  const overview = [
    track('Phase', phases),
    named.transactions,
    ...groupTracks(model),
    track('Token', tokenBars(model)),
    named.partitions,
  ]
  return { ...named, overview, networks: networkTracks(model.whole ?? model) }
})
