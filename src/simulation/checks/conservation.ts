import type { Checker } from '../trace/fold.ts'
import { EndReason } from '../trace/kinds.ts'
import type { RecordOf } from '../trace/named-record.ts'
import { BriefMap } from './brief-map.ts'

/** A frame's outcomes at the taps that did not filter it. */
interface Taps {
  accepted: number
  others: number
  /** Hosts with an outcome; a second outcome at one host is a duplicate. */
  readonly hosts: BriefMap<true>
  copies: number
}

const OUTCOMES = ['accepted', 'lost', 'damaged', 'overrun'] as const

/** The cable's tally of a transmission must agree with the stations' records and with the number of taps. */
export const conservation: Checker = {
  id: 'conservation',
  label: 'every frame is accounted for',
  says: 'At every machine, a frame is received, filtered out, damaged or dropped: exactly one of these.',
  start(context, verdict) {
    const frames = new BriefMap<Taps>()
    const untallied = new BriefMap<true>()
    let duplicated = false

    const outcome = ({ entity, receiver, type }: RecordOf<(typeof OUTCOMES)[number]>): void => {
      if (receiver < 0) return
      let taps = frames.get(entity)
      if (!taps) {
        taps = { accepted: 0, others: 0, hosts: new BriefMap(), copies: 0 }
        frames.set(entity, taps)
      }
      if (type === 'accepted') taps.accepted++
      else taps.others++
      if (taps.hosts.get(receiver)) taps.copies++
      else taps.hosts.set(receiver, true)
    }

    const tally = (record: RecordOf<'tally'>): void => {
      const { entity, taps: passed, accepted, filtered, other: others, index } = record
      verdict.exercised()
      untallied.take(entity)
      const frame = context.parentOf(entity)
      const taps = frames.take(frame)
      const copies = taps?.copies ?? 0
      if (accepted + filtered + others !== passed + copies) {
        const sum = `${accepted} accepted, ${filtered} filtered and ${others} otherwise`
        verdict.broken(`${context.nameOf(entity)} passed ${passed} taps, but was ${sum}.`, index)
      }
      if (accepted !== (taps?.accepted ?? 0) || others !== (taps?.others ?? 0)) {
        const recorded = `${taps?.accepted ?? 0} and ${taps?.others ?? 0}`
        verdict.broken(
          `${context.nameOf(entity)} was accepted at ${accepted} taps and failed at ${others}, but the stations recorded ${recorded}.`,
          index,
        )
      }
      if (copies > 0 && !duplicated) {
        verdict.broken(
          `${context.nameOf(frame)} reached the same station ${copies + 1} times without an injected duplicate.`,
          index,
        )
      }
    }

    context.on('intervention', ({ action }) => {
      if (action === 'duplicate') duplicated = true
    })
    context.on('transmitOpen', ({ entity }) => untallied.set(entity, true))
    context.on(OUTCOMES, outcome)
    context.on('tally', tally)
    context.on('frameHeld', ({ entity }) => {
      for (const attempt of untallied.keys())
        if (context.parentOf(attempt) === entity) untallied.take(attempt)
    })
    return (_endNs, reason) => {
      if (reason !== EndReason.quiescent) return
      for (const attempt of untallied.keys()) {
        verdict.broken(`No outcome was recorded for ${context.nameOf(attempt)}.`)
      }
    }
  },
}
