/** Follows a violation back through the writes that were read and the messages that were sent: its dynamic slice. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { sentMessage } from '../../analysis/protocol/code-trace.ts'
import { type Write, writesReadAt } from '../../analysis/protocol/dependencies.ts'
import { type Handler, handlersOf } from '../../analysis/protocol/handlers.ts'
import type { RecordIndex } from '../../trace/record.ts'
import type { Context } from '../context.ts'

/** A write, or the record at which a message is sent. */
export type Effect = Write | RecordIndex

export const isWrite = (effect: Effect): effect is Write => typeof effect !== 'number'
export const recordOf = (effect: Effect): RecordIndex => (isWrite(effect) ? effect.record : effect)

export const readsOf = (model: LessonModel, effect: Effect): readonly Write[] =>
  (isWrite(effect) ? model.trace.notes?.dependencies?.reads.get(effect) : undefined) ??
  writesReadAt(model, recordOf(effect))

/** A handler's path: the lines that it executes, and the ways in which it changes its variables. */
export const pathOf = ({ lines, writes }: Handler): string =>
  `${lines} ${[...new Set(writes.map(({ verb, variable }) => verb + variable))].join()}`

/** Tests whether a handler takes a path that the baseline never takes. Without a baseline, none does. */
export function unusualIn({ baseline }: Context): (handler: Handler) => boolean {
  const usual = baseline && new Set(handlersOf(baseline.model.trace).map(pathOf))
  return (handler) => (usual ? !usual.has(pathOf(handler)) : false)
}

/** Multiplies repeatedly, because browsers round `**` differently. */
export const power = (base: number, times: number): number =>
  times > 0 ? base * power(base, Math.min(times, 100) - 1) : 1

export interface Relevance {
  /** How much the effect matters to the violation, from 0 to 1. */
  readonly weight: number
  /** The handler that reads or receives the effect on its strongest way to the violation. */
  readonly reader: Handler | undefined
}

export type Slice = ReadonlyMap<Effect, Relevance>

/** The share of a weight that one dependency passes on. A statement's own reads get more than those of its conditions. */
const THROUGH = { read: 0.95, message: 0.95, laterRead: 0.9, distantRead: 0.6, olderElement: 0.9 }
const LEAST = 0.05

/** A root that is a handler passes its weight to what it read and received, even if it did nothing. */
export function sliceOf(model: LessonModel, roots: ReadonlyMap<Write | Handler, number>): Slice {
  const { trace } = model
  const slice = new Map<Effect, Relevance>()
  const raise = (effect: Effect, weight: number, reader: Handler | undefined): void => {
    if (weight > (slice.get(effect)?.weight ?? LEAST)) slice.set(effect, { weight, reader })
  }
  const follow = (effect: Effect, weight: number, reader: Handler): void => {
    const seen = new Map<string, number>()
    for (const [i, write] of readsOf(model, effect).entries()) {
      const place = `${write.variable} ${write.line}`
      const older = seen.get(place) ?? 0
      seen.set(place, older + 1)
      const nearness = Math.max(THROUGH.distantRead, power(THROUGH.laterRead, i))
      const share = THROUGH.read * nearness * power(THROUGH.olderElement, older)
      raise(write, weight * share, reader)
    }
  }
  for (const [root, weight] of roots) if ('verb' in root) raise(root, weight, undefined)
  for (const handler of handlersOf(trace).toReversed()) {
    let most = roots.get(handler) ?? 0
    if (most > 0) follow(handler.at, most, handler)
    for (const effect of [...handler.sends, ...handler.writes.toReversed()]) {
      const weight = slice.get(effect)?.weight ?? 0
      if (weight > 0) follow(effect, weight, handler)
      most = Math.max(most, weight)
    }
    const sent = most > 0 && sentMessage(trace, handler.message)
    if (sent) raise(sent.record, most * THROUGH.message, handler)
  }
  return slice
}
