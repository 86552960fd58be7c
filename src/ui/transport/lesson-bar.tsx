/** The playback bar. */

import type { ReactElement } from 'react'
import { shortTime } from '../../analysis/numbers.ts'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { shownCursor } from '../experiment/focus.ts'
import type { AppState } from '../store/app-state.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { endOf, RATES, scaleOf, stopAt } from '../store/lesson-playback.ts'
import { hasStory, showsCode } from '../store/predictions.ts'
import { isInSession } from '../store/typing.ts'
import { MapButton } from '../story/pane-buttons.tsx'
import { Glyph } from '../theme/glyphs.tsx'
import { FaultMarks } from './fault-marks.tsx'

/** Whether the story column lacks its own button that injects a fault. */
const panelLacksFault = (state: AppState): boolean =>
  showsCode(state) ||
  (state.presenting && hasStory(state) && state.pane !== 'try' && !isInSession(state))

export function LessonBar(): ReactElement {
  const store = useAppStore()
  const playing = useApp((s) => s.playing)
  const offersFault = useApp(panelLacksFault)
  const offersMap = useApp((s) => showsCode(s) && !s.presenting)
  const offersWhy = useApp((s) => s.presenting && s.pane !== 'why')
  const rate = useApp((s) => s.rate)
  const { step, play, setRate, setPane } = store.getState()
  const nextRate = RATES[(RATES.indexOf(rate) + 1) % RATES.length] ?? 1
  return (
    <section className="playback" aria-label="Transport">
      <Button aria-label="Previous event" title="Previous event" onClick={() => step(-1)}>
        <Glyph name="i-back" />
      </Button>
      <Button look="line" className="play" onClick={() => play()}>
        {playing ? 'Pause' : 'Play'}
      </Button>
      <Button aria-label="Next event" title="Next event" onClick={() => step(1)}>
        <Glyph name="i-fwd" />
      </Button>
      <Scrubber />
      {offersWhy ? (
        <Button className="wide-only" onClick={() => setPane('why')}>
          Why?
        </Button>
      ) : null}
      {offersMap ? <MapButton /> : null}
      {offersFault ? <MenuButton className="wide-only" /> : null}
      <Button className="wide-only" onClick={() => setRate(nextRate)}>
        Speed {rate}×
      </Button>
    </section>
  )
}

function Scrubber(): ReactElement {
  const { getState } = useAppStore()
  const scale = useApp(scaleOf)
  const cursor = useApp(shownCursor)
  const count = scale?.events.length ?? 0
  const position = Math.floor(scale?.positionAt(cursor) ?? 0)
  const time = shortTime(cursor.time)
  const seek = (to: number): void => {
    if (scale) getState().seek(to < count ? stopAt(getState(), scale, to) : endOf(getState()))
  }
  return (
    <>
      <span className="scrubber">
        <input
          type="range"
          aria-label="Position in the run"
          aria-valuetext={`Event ${position} of ${count}, ${time}`}
          min={0}
          max={count}
          value={position}
          onChange={(event) => seek(Number(event.target.value))}
        />
        {scale ? <FaultMarks scale={scale} /> : null}
      </span>
      <span className="mono" role="timer" aria-label="Time">
        {time}
      </span>
    </>
  )
}
