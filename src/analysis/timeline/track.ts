/** A track is one series of bars on the timeline. Only the bars in view are ever labelled. */

import { cached } from '../../base/cached.ts'
import { countBelow, countWhile } from '../../base/search.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { DeclaredBar } from '../lesson/declared-bar.ts'
import type { Tone } from '../lesson/figure.ts'
import { Intervals } from '../lesson/sorted.ts'

/** An interval of simulated time, in ns. */
export interface TimeRange {
  readonly from: number
  readonly to: number
}

export interface Span {
  readonly at: RecordIndex
  /** NONE if it never ends. */
  readonly end: RecordIndex
  /** The transaction or group whose stretches are drawn in its place. */
  readonly declared?: DeclaredBar
}

export interface Look {
  readonly label: string
  readonly tone: Tone
  /** What a click selects; by default the entity of the first record. */
  readonly entity?: EntityId
  /** The name of the level that a click on its bar opens. */
  readonly opens?: string
  /** The workstation for which its program runs. */
  readonly worksFor?: string
  /** The colours of several workstations that share it, from the top down. */
  readonly bands?: readonly Tone[]
  /** How full a buffer is, from 0 to 1. */
  readonly level?: number
  /** It is one of a series of states, each of which lasts until the next. */
  readonly isState?: boolean
  /** What to write, from the longest form to the shortest. A bar that has them is named even if it is too short. */
  readonly forms?: readonly string[]
  /** Without `forms`: what to write where the label has no room. */
  readonly shorter?: readonly string[] | undefined
  /** Another name by which steps find it. */
  readonly alias?: string | undefined
  /** Its neighbours look alike, so a label beside it points at it. */
  readonly isPointedAt?: boolean
  /** When a running timer will fire, in ns. */
  readonly due?: number
  /** They divide the bar. One that is too narrow for that has the tone of the latest. */
  readonly stages?: readonly Stage[] | undefined
  /** They replace the stages while a question is open. */
  readonly stagesDuringQuestion?: () => readonly Stage[]
  readonly commitPoint?: RecordIndex | undefined
  /** It stands for a server's part in a commit, which the row of transactions names. */
  readonly isSummary?: boolean
}

export interface Stage extends Pick<Look, 'label' | 'tone' | 'forms' | 'alias'> {
  readonly at: RecordIndex
  /** The label of a bar that is too narrow to divide. */
  readonly brief: string
  /** The transaction's name and sign alone. */
  readonly briefest: string
  /** Its words for a bar that also covers earlier stages, if they differ. */
  readonly whole?: Pick<Look, 'label' | 'forms'>
}

export interface Track {
  readonly name: string
  readonly spans: Intervals<Span>
  /** How a span looks after `prefix` records. */
  lookOf(span: Span, prefix: number): Look
}

export function trackOf<T extends Span>(
  name: string,
  spans: readonly T[],
  lookOf: (span: T, prefix: number) => Look,
): Track {
  return { name, spans: new Intervals(spans), lookOf }
}

/** The words of a bar such as `timer: election`, which may be shortened to `timer`. */
export const withDetail = (name: string, detail: string): Pick<Look, 'label' | 'shorter'> =>
  detail ? { label: `${name}: ${detail}`, shorter: [name] } : { label: name }

export const ownLook = <T extends Look>(span: T): Look => span

/** Each state lasts until the next one. */
export function untilNext<T extends { readonly at: RecordIndex }>(
  states: readonly T[],
): (T & Span)[] {
  return states.map((state, i) => ({ ...state, end: states[i + 1]?.at ?? NONE }))
}

/** The last `most` spans that are in a range. */
export function spansIn<T extends Span>(
  trace: Trace,
  spans: Intervals<T>,
  { from, to }: TimeRange,
  most: number,
): T[] {
  return spans.overlapping(trace.firstAt(from), trace.firstAt(to + 1), most)
}

export const countBefore = ({ all }: Intervals<Span>, record: RecordIndex): number =>
  countWhile(all, ({ at }) => at < record)

/** A track of states is always in one, so its histogram shows only those in which something is at work. */
export const workOf = cached((track: Track): Intervals<Span> => {
  const { spans, lookOf } = track
  const [first] = spans.all
  return first && lookOf(first, 0).isState
    ? new Intervals(spans.all.filter((span) => lookOf(span, 0).tone === 'strong'))
    : spans
})

const coverages = new WeakMap<Intervals<Span>, (time: number) => number>()

/** Returns a function from a time to the ns before it during which at least one span is open. */
export function coverageOf(trace: Trace, spans: Intervals<Span>): (time: number) => number {
  const known = coverages.get(spans)
  if (known) return known
  const [starts, ends, totals]: [number[], number[], number[]] = [[], [], [0]]
  for (const { at, end } of spans.all) {
    const from = Math.max(trace.time(at), ends.at(-1) ?? 0)
    const to = trace.time(Math.min(end, trace.length - 1))
    if (to <= from) continue
    starts.push(from)
    ends.push(to)
    totals.push((totals.at(-1) ?? 0) + to - from)
  }
  const coverage = (time: number): number => {
    const begun = countBelow(starts, time)
    return (totals[begun] ?? 0) - Math.max(0, (ends[begun - 1] ?? 0) - time)
  }
  coverages.set(spans, coverage)
  return coverage
}
