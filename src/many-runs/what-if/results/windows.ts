/** The “What if?” map as data: which faults to try, what each leads to, and the windows that have one outcome. */

import { groupBy } from '../../../base/group-by.ts'
import type { EndResult } from '../../../explanation/ending.ts'
import type { Verdict } from '../../../explanation/explanation.ts'
import type { FaultPoint, Stretch } from '../../../explanation/fault-points.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { FaultKind } from '../../../scenario/document/fault-kinds.ts'
import type { Intervention, RunInputs } from '../../../simulation/trace/run-inputs.ts'

/** The most runs that one request makes. */
export const RUNS_MAX = 300

/** A map that the page asks for. */
export interface MapJob {
  readonly document: ScenarioDocument
  readonly inputs: RunInputs
  readonly kind: FaultKind
  /** The run with which the page's experiment compares a fault. Null in a typed session, where it depends on the fault. */
  readonly baseline: RunInputs | null
  readonly showsCode: boolean
  /** No fault is tried after this instant. A sandbox's run goes on beyond what the user has seen. */
  readonly untilNs?: number | undefined
}

/** What one fault leads to. */
export interface FaultOutcome {
  /** Equal if the result and the case are. Without a case, the verdict, the fates, the violations and the words must be equal too. */
  readonly key: string
  readonly case: string | null
  /** The case, or else the kind of fate. Windows with the same result and kind share a line of the list. */
  readonly kind: string
  /** Null if the run is too long to explain. */
  readonly verdict: Verdict | null
  readonly result: EndResult
  /** See `Ending`. */
  readonly isOnlyUnmet?: true | undefined
  /** The sentence that justifies the result, or empty if the heading or the case does. */
  readonly evidence: string
  /** Heads its line in place of the evidence. */
  readonly heading?: string
  /** The case's words, or else the plain account's headline and the message of an error. A case's text may contain `**bold**`. */
  readonly title: string
  readonly text: string
}

/** Adjacent points of one machine that have one outcome, or the loss of one message. */
export interface MapWindow extends Stretch, Pick<FaultPoint, 'from' | 'to'> {
  /** The middle one of its points, whose fault stands for the window. It is a crash between sends only if all are. */
  readonly point: FaultPoint
  /** All its points, each of which was tried at one instant. */
  readonly points: readonly FaultPoint[]
  readonly outcome: FaultOutcome
}

/** What a point's run adds to the mapped one. */
export const addedAt = ({ fault, reboot }: FaultPoint): Intervention[] =>
  reboot ? [fault, reboot] : [fault]

/** Such a window's run cannot be watched either. */
export const isTooLong = ({ outcome }: MapWindow): boolean => outcome.verdict === null

/** The indexes of the next points to try. If all that are left fit, the request also covers those before `fromNs`. */
export function nextPoints(
  points: readonly FaultPoint[],
  fromNs: number,
  isTried: (index: number) => boolean = () => false,
): number[] {
  const left = [...points.keys()].filter((index) => !isTried(index))
  const later = left.filter((index) => (points[index] as FaultPoint).toNs > fromNs)
  if (left.length > RUNS_MAX) return later.slice(0, RUNS_MAX)
  return [...later, ...left.filter((index) => !later.includes(index))]
}

interface Tried {
  readonly point: FaultPoint
  readonly outcome: FaultOutcome
}

const continues = (last: Tried, next: Tried): boolean =>
  !next.point.message &&
  last.point.toNs === next.point.fromNs &&
  last.outcome.key === next.outcome.key

function windowOf(members: readonly Tried[]): MapWindow {
  const { fromNs, from } = (members[0] as Tried).point
  const { toNs, to } = (members.at(-1) as Tried).point
  const points = members.map(({ point }) => point)
  const plain = members.filter(({ point }) => !point.unsent)
  const choices = plain.length > 0 ? plain : members
  return { fromNs, toNs, from, to, points, ...(choices[choices.length >> 1] as Tried) }
}

/** By machine and then in time order; losses are in time order alone. An untried point belongs to no window. */
export function windowsOf(
  points: readonly FaultPoint[],
  outcomes: ReadonlyMap<number, FaultOutcome>,
): MapWindow[] {
  const tried = points.flatMap((point, index): Tried[] => {
    const outcome = outcomes.get(index)
    return outcome ? [{ point, outcome }] : []
  })
  const lanes = [...groupBy(tried, ({ point }) => (point.message ? 0 : point.host))]
  const windows: Tried[][] = []
  for (const [, lane] of lanes.sort(([a], [b]) => a - b))
    for (const [i, each] of lane.entries()) {
      const last = lane[i - 1]
      if (last && continues(last, each)) windows.at(-1)?.push(each)
      else windows.push([each])
    }
  return windows.map(windowOf)
}
