/** The last row of the story column: the ways to an experiment, or back from another pane. */
import type { ComponentProps, ReactElement } from 'react'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { movingFocus } from '../controls/focus.ts'
import { loadWhatIf } from '../loading/parts.ts'
import type { AppState } from '../store/app-state.ts'
import { tryByHand } from '../store/by-hand.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { hasStory, isChangedHere, showsCode } from '../store/predictions.ts'
import { isInSession } from '../store/typing.ts'
import { isWatching, offersMap } from '../store/what-if.ts'
import { whenReady } from '../store/when-ready.ts'

/** Whether the experiment's panel has its own button that returns to the map. */
export const panelLeadsToMap = (state: AppState): boolean =>
  isWatching(state) && isChangedHere(state) && !showsCode(state)

/** A failure is reported when the map is shown. */
const prepareMap = (): void =>
  void loadWhatIf().then(
    (its) => its.prepareMap(),
    () => undefined,
  )

/** From a fault that is being watched, it leads back. */
export function MapButton(props: ComponentProps<typeof Button>): ReactElement | null {
  const openMap = useApp((s) => s.openMap)
  const isBack = useApp(isWatching)
  return useApp((s) => offersMap(s) && s.pane !== 'what-if') ? (
    <Button {...props} onClick={openMap} onPointerEnter={isBack ? undefined : prepareMap}>
      {isBack ? 'Back to the map' : 'What if?'}
    </Button>
  ) : null
}

const offersByHand = ({ document }: AppState): boolean =>
  document?.switches.some((each) => each.key === 'byHand' && each.default === 'off') ?? false

export function ByHandButton(props: ComponentProps<typeof Button>): ReactElement | null {
  const store = useAppStore()
  return useApp(offersByHand) ? (
    <Button {...props} onClick={movingFocus(() => whenReady(store, () => tryByHand(store)))}>
      Try your own
    </Button>
  ) : null
}

export function PaneButtons(): ReactElement | null {
  const { setPane } = useAppStore().getState()
  const pane = useApp((s) => s.pane)
  const isSession = useApp(isInSession)
  const isStory = useApp(hasStory) && !isSession
  const isChanged = useApp(isChangedHere)
  const isWatched = useApp(panelLeadsToMap)
  // The row has room for four buttons, and Try it offers the list of faults too.
  const leadsToOwn = useApp(offersByHand) && !isChanged
  if (pane === 'what-if') return null
  if (pane !== 'story')
    return (
      <div className="pane-buttons">
        <Button look="solid" onClick={() => setPane('story')}>
          {isStory ? 'Back to the story' : 'Back'}
        </Button>
      </div>
    )
  // A session has its own row of controls.
  if (isSession) return null
  return (
    <div className="pane-buttons">
      {isStory && !isChanged ? (
        <Button className="wide-only" onClick={() => setPane('try')}>
          Try it
        </Button>
      ) : null}
      {isWatched ? null : <MapButton />}
      {isStory && (leadsToOwn ? <ByHandButton /> : <MenuButton />)}
      <Button onClick={() => setPane('parameters')}>Parameters</Button>
    </div>
  )
}
