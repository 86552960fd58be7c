/** A run by hand is no variation of the lesson's run. It has no baseline, and the story's outcomes are not about it. */

import { BEGIN } from '../analysis/cursors.ts'
import { NS_PER_US } from '../base/time-units.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { HELD_US, isByHand, isCall } from '../simulation/trace/calls.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import { type Context, cursorAfter } from './context.ts'
import type { PictureEvent } from './events.ts'
import { type Experiment, type Explanation, fromSteps } from './explanation.ts'
import { keyFigures, showByHand } from './picture-by-hand.ts'
import { asTitle } from './sentences.ts'

export const isMadeByHand = ({ document, run }: Experiment): boolean =>
  isByHand(valuesOf(document, run.inputs.parameters))

/** Removes the baseline and the outcomes from a run by hand. A teacher's lesson that consists of calls keeps both. */
export function withoutStory(experiment: Experiment): Experiment {
  const { document, baseline } = experiment
  if (!isMadeByHand(experiment) || baseline?.interventions?.some(isCall)) return experiment
  return {
    ...experiment,
    document: { ...document, outcomes: [] },
    baseline: null,
    picture: { to: BEGIN, figures: keyFigures(document) },
  }
}

/** The last arrival of a run that comes to rest, since an operation such as `send` ends before its message arrives. */
function settledAt(context: Context): RecordIndex {
  const { run, faults, baseline } = context
  const isOpen = run.model.work().operations.some(({ end }) => end === NONE)
  if (baseline || !isMadeByHand(context) || isOpen) return 0
  const { simulatedNs, endReason } = run.summary
  if (endReason !== 'quiescent') {
    // A run with heartbeats never ends by itself, so it settles at its last decision. If decisions go on past the middle
    // of the time after the last entry, as periodic gossip does, there is no such point.
    const [last, entry] = [run.model.work().decisions.at(-1)?.at ?? 0, faults.at(-1)?.at ?? 0]
    const { trace } = run.model
    return last > entry && 2 * trace.time(last) < simulatedNs + trace.time(entry) ? last : 0
  }
  return arrivalsOf(context).at(-1)?.at ?? 0
}

/** The arrivals of all messages but those that the user holds back, for which playback must not wait. */
function arrivalsOf({ events, run }: Context): PictureEvent[] {
  const { trace } = run.model
  return events.filter(
    ({ type, at, item }) =>
      type === 'arrival' && trace.time(at) - trace.time(item?.at ?? at) < HELD_US * NS_PER_US,
  )
}

/** The record at which playback rests: after the messages that the last call and the last decision send have arrived. */
export function restsAt(context: Context): RecordIndex {
  if (context.baseline || !isMadeByHand(context)) return 0
  const { trace } = context.run.model
  const settled = settledAt(context)
  const call = context.faults.findLast(({ intervention }) => isCall(intervention))
  const instants = [call?.intervention.time, settled > 0 ? trace.time(settled) : undefined]
  const sent = arrivalsOf(context).findLast(
    ({ item }) => item && instants.includes(trace.time(item.at)),
  )
  return Math.max(settled, sent?.at ?? 0)
}

/** The screen of a run by hand in which no operation has taken place yet, or null for any other run. */
export function explainIdle(context: Context): Explanation | null {
  const { run, baseline, faults } = context
  const { model } = run
  const hasWork = faults.length > 0 && model.work().operations.length > 0
  if (baseline || !isMadeByHand(context) || hasWork) return null
  const refusal = run.summary.refusedCalls?.at(-1)?.says
  const title = refusal
    ? 'No operation has taken place'
    : asTitle(faults.at(-1)?.label ?? 'Nothing has been asked for yet')
  const ids = model.cards.map(({ id }) => id)
  const namesMachine = Object.values(model.setup.offers ?? {})
    .flat()
    .some(({ args }) => args.some(({ choices }) => choices?.some((each) => ids.includes(each))))
  const drags = namesMachine ? ' To send, drag from one line to another.' : ''
  const text =
    refusal ??
    `Ask for an operation with the buttons above. In the picture, select a machine’s line to act at that point, or an arrow to drop or delay it.${drags}`
  const witness = faults.at(-1)?.at ?? 0
  const figures = context.document.view?.figuresByHand ?? ['sequence']
  const show = { mode: 'experiment', ...showByHand(context.document, model) } as const
  const picture = { to: cursorAfter(context, witness), figures, show }
  return fromSteps([{ kind: 'result', title, text, picture, causes: [] }], witness, 'no effect')
}
