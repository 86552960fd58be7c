/** What has gone wrong in a sandbox: its violations, an overload, and a dead end with its way out. */
import type { ReactElement } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { inPictureWords } from '../../../analysis/lesson/picture-words.ts'
import { indexesOf } from '../../../analysis/lesson/records.ts'
import { overloadSentence } from '../../../analysis/sandbox/overload.ts'
import { type Violation, violationsIn } from '../../../analysis/sandbox/violations.ts'
import { count, shortTime } from '../../../analysis/wording/numbers.ts'
import { parseActions } from '../../../many-runs/text/results/answer-steps.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { type Failure, failuresOf, withViolationTime } from '../../lesson/story/failures.ts'
import type { AppState } from '../../store/app-state.ts'
import { presentOf } from '../../store/changes/by-hand.ts'
import { injectFault } from '../../store/changes/interventions.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { sandboxAnswerHere } from '../../store/modes/mode.ts'
import { startAgain } from '../../store/modes/places.ts'
import { shownState } from '../../store/runs/held.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { deadEndHere, isRepaired } from './dead-ends.ts'
import { prefixOnScreen } from './latest-events.tsx'
import { runHere } from './press-rows.ts'

/** The records before the user's latest action. In an answer, all actions are one story. */
function prefixBeforeAction(state: AppState): number {
  // Only a run with a model is whole, and an index of a part of its trace would be kept.
  const [model, prefix] = [lessonModelOf(runHere(state)), prefixOnScreen(state)]
  if (!model || sandboxAnswerHere(state)) return 0
  return indexesOf(model.trace, 'intervention').findLast((at) => at < prefix) ?? 0
}

interface Banner extends Failure {
  readonly isNew: boolean
  readonly hasEnded: boolean
}

/** A violation that has ended is cleared by the user's next action, or at once if the user has already acted on it. */
export function violationsHere(state: AppState): Banner[] {
  const model = lessonModelOf(runHere(state))
  if (!model) return []
  const { trace } = model
  const all = violationsIn(model, prefixBeforeAction(state), prefixOnScreen(state))
  const bannersOf = (alike: readonly Violation[], isNew: boolean, end = NONE): Banner[] =>
    failuresOf(alike.map(({ status }) => withViolationTime(status, trace))).map(
      ({ heading, reason }) => ({
        heading: end === NONE ? heading : `${heading} That ended at ${shortTime(trace.time(end))}.`,
        reason: inPictureWords(model, reason),
        isNew,
        hasEnded: end !== NONE,
      }),
    )
  const lasting = (isNew: boolean): Banner[] =>
    bannersOf(
      all.filter((each) => each.end === NONE && each.isNew === isNew),
      isNew,
    )
  const ended = all.filter(({ end, isNew }) => end !== NONE && isNew)
  return [
    ...lasting(true),
    ...lasting(false),
    ...ended.flatMap((each) => bannersOf([each], true, each.end)),
  ]
}

/** The violations from before the user's latest action share one line, once every fault is repaired. */
export function Violations(): ReactElement | null {
  const store = useAppStore()
  const model = useApp((s) => lessonModelOf(runHere(s)))
  const prefix = useApp(prefixOnScreen)
  useApp(prefixBeforeAction)
  const all = violationsHere(store.getState())
  if (!model || all.length === 0) return null
  const earlier = isRepaired(model, prefix) ? all.filter(({ isNew }) => !isNew) : []
  return (
    <section className="sandbox-violations" aria-label="Violations">
      {all.map((each, i) =>
        earlier.includes(each) ? null : (
          <details
            key={each.heading}
            open={i === 0 && each.isNew && !each.hasEnded}
            data-ended={each.hasEnded}
          >
            <summary>✕ {each.heading}</summary> <Bold text={each.reason} />
          </details>
        ),
      )}
      {earlier.length > 0 ? (
        <details>
          <summary>✕ Earlier: {count(earlier.length, 'violation')}</summary>
          {earlier.map(({ heading, reason }) => (
            <p key={heading}>
              {heading} <Bold text={reason} />
            </p>
          ))}
        </details>
      ) : null}
    </section>
  )
}

export function overloadHere(state: AppState): string {
  const model = lessonModelOf(runHere(state))
  return model ? overloadSentence(model, prefixOnScreen(state), shownState(state).cursor.time) : ''
}

export function Overload(): ReactElement | null {
  const sentence = useApp(overloadHere)
  if (!sentence) return null
  return (
    <section className="repair-advice clock-note" aria-label="Overload">
      {sentence} Each further operation adds to the load.
    </section>
  )
}

export function DeadEndAdvice(): ReactElement | null {
  const store = useAppStore()
  const advice = useApp(useShallow(deadEndHere))
  if (!advice) return null
  const leave = (): void => {
    if (!advice.actions) return startAgain(store)
    const state = store.getState()
    const actions = parseActions(advice.actions, presentOf(state))
    if (typeof actions === 'string')
      state.notify({ sentence: `This remedy cannot be applied: ${actions}.` })
    else if (actions[0]) injectFault(store, actions[0], actions.slice(1))
  }
  return (
    <section className="repair-advice" aria-label="Dead end">
      <p>{advice.says}</p>
      <Button look="line" onClick={movingFocus(() => whenReady(store, leave))}>
        {advice.label ?? 'Start again'}
      </Button>
    </section>
  )
}
