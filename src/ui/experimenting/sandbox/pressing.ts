/** Carries out a press on one of a sandbox's buttons, at the instant on screen. */
import type { StoreApi } from 'zustand/vanilla'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { downSentence, offersOf, parseCall } from '../../../simulation/trace/calls.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { presentOf } from '../../store/changes/by-hand.ts'
import { injectFault } from '../../store/changes/interventions.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { isDown, isOffered, justAfter } from '../act/asking.ts'
import { buttonsOf, nextPress, type Press, type Request } from './presses.ts'

/** The state whose machines the buttons ask. While the sandbox is being opened, the picture is still the lesson's. */
const askedState = (state: AppState): AppState =>
  hasClock(shownState(state)) ? shownState(state) : state

/** Null if the machine can be asked for this at the instant on screen. */
function refusalOf(state: AppState, { machine, text }: Request): string | null {
  const shown = askedState(state)
  const [time, offers] = [presentOf(state), shown.run?.setup.offers]
  const call = parseCall(offers, { time, action: 'call', target: machine, text })
  if (typeof call === 'string') return call
  if (isDown(shown, machine, time)) return downSentence(machine, call)
  const offer = offersOf(offers, machine).find(({ name }) => name === call.name)
  return offer && !isOffered(lessonModelOf(shown.run), machine, offer, time)
    ? `${machine} cannot be asked for “${call.text}” now. Select it to see what it can do.`
    : null
}

export function pressesHere(state: AppState): Press[] {
  const { document, inputs } = state
  const { run } = askedState(state)
  if (!document || !inputs) return []
  const canAsk = ({ machine, text }: Request): boolean =>
    refusalOf(state, { machine, text: text.replaceAll('{n}', '1') }) === null
  return buttonsOf(document, run?.setup.offers).map((button) =>
    nextPress(button, inputs.interventions, canAsk, machineNamer(lessonModelOf(run))),
  )
}

/** A press does not wait for the run of the one before it, so two quick presses have one instant. */
export function press(store: StoreApi<Store>, index: number): void {
  const state = store.getState()
  const shown = shownState(state)
  if (!hasClock(state)) return
  if (!hasClock(shown) || !lessonModelOf(shown.run))
    return state.refused === null ? whenReady(store, () => pressIfDrawn(store, index)) : undefined
  pressIfDrawn(store, index)
}

function pressIfDrawn(store: StoreApi<Store>, index: number): void {
  const state = store.getState()
  const requests = pressesHere(state)[index]?.requests ?? []
  const refusal = requests.map((each) => refusalOf(state, each)).find(Boolean)
  if (refusal) return state.notify({ sentence: refusal })
  const time = justAfter(askedState(state), requests[0]?.machine ?? '', presentOf(state))
  const [first, ...others] = requests.map(
    ({ machine, text }): Intervention => ({ time, action: 'call', target: machine, text }),
  )
  if (first) injectFault(store, first, others)
}
