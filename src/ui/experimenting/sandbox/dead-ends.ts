/** Finds whether the protocol on screen is in a state from which, as its author says, it cannot recover by itself. */
import { partitionsAt } from '../../../analysis/lesson/cable.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { eventsLike, sentenceMatcher, withMachine } from '../../../analysis/sandbox/named-events.ts'
import { parseActions } from '../../../many-runs/text/results/answer-steps.ts'
import type { DeadEnd } from '../../../scenario/document/schema/sandbox-schema.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { shownState } from '../../store/runs/held.ts'
import { rowsHere, runHere } from './press-rows.ts'

export interface Advice {
  readonly says: string
  /** The remedy's button and its actions, if there is one. */
  readonly label?: string
  readonly actions?: string
}

export const isRepaired = (model: LessonModel, prefix: number): boolean =>
  partitionsAt(model, prefix).length === 0 &&
  !model.outages.some(({ at, end }) => at < prefix && prefix <= end)

function hasApplied({ run, cursor }: AppState, actions: string, sinceNs: number): boolean {
  const remedy = parseActions(actions, 0)
  const since = run?.inputs.interventions.filter(
    ({ time }) => sinceNs <= time && time <= cursor.time,
  )
  return (
    typeof remedy !== 'string' &&
    remedy.every(({ action, target, text }) =>
      since?.some((each) => each.action === action && each.target === target && each.text === text),
    )
  )
}

function stuckMachine(state: AppState, model: LessonModel, deadEnd: DeadEnd): string | undefined {
  const { when, until, afterRepair, remedy } = deadEnd
  const [{ trace }, shown] = [model, shownState(state)]
  const prefix = trace.prefix(shown.cursor)
  if (afterRepair && !isRepaired(model, prefix)) return undefined
  const matches = sentenceMatcher(when)
  const waiting = rowsHere(state)
    .flatMap(({ parts }) => parts)
    .find((part) => part.state === 'waiting' && matches(part.words))
  if (waiting) return waiting.machine
  const happened = eventsLike(model, when).filter(({ at }) => at < prefix)
  const latest = new Map(happened.map(({ host, at }) => [trace.nameOf(host), at]))
  return [...latest].find(([machine, since]) => {
    const ends = until ? eventsLike(model, withMachine(until, machineNamer(model)(machine))) : []
    if (ends.some(({ at }) => since < at && at < prefix)) return false
    return !remedy || !hasApplied(shown, withMachine(remedy.do, machine), trace.time(since))
  })?.[0]
}

export function deadEndHere(state: AppState): Advice | null {
  const model = lessonModelOf(runHere(state))
  if (!model) return null
  for (const deadEnd of state.document?.byHand?.deadEnds ?? []) {
    const machine = stuckMachine(state, model, deadEnd)
    if (machine === undefined) continue
    const { says, remedy } = deadEnd
    const name = machineNamer(model)(machine)
    return {
      says: withMachine(says, name),
      ...(remedy && {
        label: withMachine(remedy.label, name),
        actions: withMachine(remedy.do, machine),
      }),
    }
  }
  return null
}
