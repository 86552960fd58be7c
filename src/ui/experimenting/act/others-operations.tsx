/** In a lesson, a machine without operations offers those of the others, so that a follow-up question can be asked anywhere. */
import { type ReactElement, useState } from 'react'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { isByHand, isCall, offersOf } from '../../../simulation/trace/calls.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { allSuggestions } from '../../lesson/story/suggestions.tsx'
import { endHeldPlayback } from '../../store/action-menu.ts'
import type { AppState } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { mayUse } from '../../store/scenario.ts'
import { isDown, isOffered } from './asking.ts'
import { FoldedInLesson, Operations } from './operations.tsx'

/** The machines that can be asked for something at that time. */
export function machinesWithOperations(state: AppState, time: number): string[] {
  const model = lessonModelOf(state.run)
  return Object.entries(state.run?.setup.offers ?? {})
    .filter(([machine, offers]) => offers.some((each) => isOffered(model, machine, each, time)))
    .map(([machine]) => machine)
    .filter((machine) => !isDown(state, machine, time))
}

interface Props {
  readonly machine: string
  readonly time: number
}

export function OthersOperations({ machine, time }: Props): ReactElement | null {
  const store = useAppStore()
  const state = store.getState()
  const others = machinesWithOperations(state, time)
  const [chosen = others[0], choose] = useState<string>()
  const isLesson = !isByHand(state.inputs?.parameters ?? {}) && mayUse(state, 'call')
  if (!isLesson || offersOf(state.run?.setup.offers, machine).length > 0) return null
  // The lesson may know of a machine that its run does not have yet.
  const suggested = (state.challenge ? [] : allSuggestions(state)).filter(
    (each) => 'action' in each && isCall(each) && !others.includes(each.target),
  )
  if (others.length + suggested.length === 0) return null
  const nameOf = machineNamer(lessonModelOf(state.run))
  return (
    <FoldedInLesson>
      {chosen ? (
        <>
          <label className="field-line">
            On the machine
            <select className="link-text" value={chosen} onChange={(e) => choose(e.target.value)}>
              {others.map((each) => (
                <option key={each} value={each}>
                  {nameOf(each)}
                </option>
              ))}
            </select>
          </label>
          <Operations key={chosen} machine={chosen} time={time} />
        </>
      ) : null}
      {suggested.map((each) => (
        <button
          key={each.label}
          type="button"
          className="act"
          onClick={() => {
            endHeldPlayback(store)
            state.applySuggestion({ ...each, at: { ms: time / 1e6 } })
          }}
        >
          {each.label}
        </button>
      ))}
    </FoldedInLesson>
  )
}
