/** The switch between the Lesson, the Sandbox and “What if?”. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { loadWhatIf } from '../../site/loading/parts.ts'
import { Menu } from '../../site/more/menu.tsx'
import type { AppState } from '../../store/app-state.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { type Place, placeOf } from '../../store/modes/mode.ts'
import { mayVisit, placesHere } from '../../store/modes/places.ts'
import { isOnlyCode } from '../../store/scenario.ts'
import './place-switch.css'

const LABELS: Readonly<Record<Place, string>> = {
  lesson: 'Lesson',
  sandbox: 'Sandbox',
  map: 'What if?',
}

/** A failure is reported when the map is shown. */
const prepareMap = ({ document }: AppState): void =>
  void loadWhatIf().then(
    (its) => document && its.prepareMap(document),
    () => undefined,
  )

interface Props {
  readonly place: Place
  onChoose?(): void
}

function PlaceButton({ place, onChoose }: Props): ReactElement | null {
  const store = useAppStore()
  const { visit, notify } = store.getState()
  const isOffered = useApp((s) => placesHere(s).includes(place))
  const isHere = useApp((s) => placeOf(s) === place)
  const isOpen = useApp((s) => mayVisit(s, place))
  const hasOthers = useApp(isAmongOtherUsers)
  const refused = useApp((s) => s.refused)
  // A protocol without a story has a run, but no lesson.
  const label = useApp((s) => (place === 'lesson' && isOnlyCode(s) ? 'Run' : LABELS[place]))
  const sentence =
    refused ??
    (hasOthers
      ? '“What if?” simulates the run again for every fault, which would take too long with other users. Turn them off first.'
      : 'The map would give the answer away. Reveal the answer first.')
  return isOffered ? (
    <Button
      aria-pressed={isHere}
      aria-disabled={!isOpen}
      onClick={() => {
        onChoose?.()
        if (isOpen) visit(place)
        else notify({ sentence })
      }}
      onPointerEnter={place === 'map' ? () => prepareMap(store.getState()) : undefined}
    >
      {label}
    </Button>
  ) : null
}

export function PlaceSwitch(): ReactElement | null {
  return useApp((s) => placesHere(s).length > 1) ? (
    <div className="place-switch" role="group" aria-label="Place">
      <PlaceButton place="lesson" />
      <PlaceButton place="sandbox" />
      <PlaceButton place="map" />
    </div>
  ) : null
}

/** A narrow header has room only for the name of the current place. */
export function PlaceMenu(): ReactElement | null {
  const place = useApp(placeOf)
  return useApp((s) => placesHere(s).length > 1) ? (
    <Menu label={LABELS[place]}>
      {(close) => (
        <div role="group" aria-label="Place">
          <PlaceButton place="lesson" onChoose={close} />
          <PlaceButton place="sandbox" onChoose={close} />
          <PlaceButton place="map" onChoose={close} />
        </div>
      )}
    </Menu>
  ) : null
}
