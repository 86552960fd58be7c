/** The place of a step's slider. It is kept free until the first picture is drawn and the slider's code has loaded. */
import { type ReactElement, type ReactNode, useMemo, useState } from 'react'
import type { StepSlider } from '../../../scenario/document/document.ts'
import { KeptValues } from '../../experimenting/experiment/kept-values.tsx'
import { part } from '../../site/loading/part.tsx'
import type { AppState, Store } from '../../store/app-state.ts'
import { describesOwnRun, isOnlySliderMoved } from '../../store/changes/values.ts'
import { StoreContext, useApp, useAppStore } from '../../store/context.ts'
import { shownState } from '../../store/runs/held.ts'
import { isReady } from '../../store/runs/when-ready.ts'
import { sideOfStep, stepHere } from '../../store/story/steps.ts'
import './step-slider.css'

const SliderCard = part(() =>
  import('../../experimenting/parameters/slider-card.tsx').then((its) => its.SliderCard),
)

export const sliderHere = (state: AppState): StepSlider | undefined =>
  state.mode.kind === 'story' && sideOfStep(state) !== 'after' ? stepHere(state)?.slider : undefined

/** While the run of a moved slider arrives, its step is not found yet. The text then stays with the picture, or the slider would vanish under the finger. */
export function besideSlider(state: Store): Store {
  const shown = shownState(state)
  return shown !== state && state.earlierValues && sliderHere(shown) ? (shown as Store) : state
}

/** Its children read the store through `besideSlider`. */
export function HeldBesideSlider({ children }: { readonly children: ReactNode }): ReactElement {
  const store = useAppStore()
  const held = useMemo(
    () => ({ ...store, getState: () => besideSlider(store.getState()) }),
    [store],
  )
  return <StoreContext value={held}>{children}</StoreContext>
}

/** Above the caption, the notice of the user's value would push the slider away from the finger that moves it. */
export const hasNoticeUnderSlider = (state: AppState): boolean =>
  sliderHere(state) !== undefined && isOnlySliderMoved(state, stepHere(state))

export function SliderPlace(): ReactElement | null {
  const document = useApp((s) => s.document)
  const slider = useApp((s) => sliderHere(besideSlider(s)))
  const hasNotice = useApp((s) => hasNoticeUnderSlider(besideSlider(s)))
  const isAboutOtherRun = useApp((s) => describesOwnRun(besideSlider(s), stepHere(besideSlider(s))))
  const [isWanted, setWanted] = useState(false)
  if (useApp(isReady) && !isWanted) setWanted(true)
  if (!document || !slider) return null
  return (
    <div className="step-slider" data-other-run={isAboutOtherRun}>
      {isWanted ? <SliderCard key={slider.switch} document={document} slider={slider} /> : null}
      <HeldBesideSlider>{hasNotice ? <KeptValues isBesideSlider /> : null}</HeldBesideSlider>
    </div>
  )
}
