/** The playback bar. */

import type { ReactElement } from 'react'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { levelHere, shownLevel } from '../../store/inside/level-here.ts'
import { isAtLevelEnd } from '../../store/inside/level-playback.ts'
import { shownCursor } from '../../store/pictures/experiment-focus.ts'
import { endOf, RATES, stopAt } from '../../store/playback/lesson-playback.ts'
import { stepsByRule } from '../../store/playback/rule-steps.ts'
import {
  canAdvance,
  hasClock,
  isPaced,
  isRunning,
  skipToResult,
} from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { scaleOf } from '../../store/runs/on-screen.ts'
import { ClockSlider } from './clock-slider.tsx'
import { FaultMarks } from './fault-marks.tsx'
import { LevelSlider } from './level-slider.tsx'
import './speed.css'

export function LessonBar(): ReactElement {
  const store = useAppStore()
  const playing = useApp(isRunning)
  const level = useApp((s) => levelHere(shownState(s)))
  const replays = useApp(isAtLevelEnd)
  const isSandbox = useApp((s) => isPaced(s) || s.mode.kind === 'shell')
  const isTimed = useApp((s) => hasClock(shownState(s)))
  const offersWhy = useApp((s) => s.presenting && s.pane !== 'why')
  const unit = useApp(stepsByRule) ? 'rule' : 'event'
  const { step, play, setPane } = store.getState()
  // On a phone, Skip ahead takes the place of the buttons for single events.
  const stepClass = isSandbox ? 'wide-only' : ''
  return (
    <section className="playback" aria-label="Transport" data-running={playing}>
      <Button
        className={stepClass}
        aria-label={`Previous ${unit}`}
        title={`Previous ${unit}`}
        onClick={() => step(-1)}
      >
        <Glyph name="i-back" />
      </Button>
      <Button look="line" className="play" onClick={() => play()}>
        {playing ? 'Pause' : replays ? 'Replay' : 'Play'}
      </Button>
      <Button
        className={stepClass}
        aria-label={`Next ${unit}`}
        title={`Next ${unit}`}
        onClick={() => step(1)}
      >
        <Glyph name="i-fwd" />
      </Button>
      {isSandbox ? <SkipAhead /> : null}
      {level ? <LevelSlider level={level} /> : isTimed ? <ClockSlider /> : <Scrubber />}
      {offersWhy ? (
        <Button className="wide-only" onClick={() => setPane('why')}>
          Why?
        </Button>
      ) : null}
      <Speed />
    </section>
  )
}

function Speed(): ReactElement {
  const { setRate } = useAppStore().getState()
  const rate = useApp((s) => s.rate)
  const button = (name: string, sign: string, to: number | undefined): ReactElement => (
    <Button aria-label={name} title={name} aria-disabled={!to} onClick={() => setRate(to ?? rate)}>
      {sign}
    </Button>
  )
  return (
    <>
      <span className="speed wide-only">
        {button('Slower', '−', RATES[RATES.indexOf(rate) - 1])}
        <span>{`Speed ${rate}×`}</span>
        {button('Faster', '+', RATES[RATES.indexOf(rate) + 1])}
      </span>
      <select
        className="speed-menu"
        aria-label="Playback speed"
        value={rate}
        onChange={({ target }) => setRate(Number(target.value))}
      >
        {RATES.map((each) => (
          <option key={each} value={each}>{`${each}×`}</option>
        ))}
      </select>
    </>
  )
}

function SkipAhead(): ReactElement {
  const store = useAppStore()
  const isPossible = useApp((s) => s.held !== null || (s.inside ? !isAtLevelEnd(s) : canAdvance(s)))
  return (
    <Button look="line" aria-disabled={!isPossible} onClick={() => skipToResult(store)}>
      Skip ahead
    </Button>
  )
}

function Scrubber(): ReactElement {
  const { getState } = useAppStore()
  const scale = useApp((s) => scaleOf(shownState(s)))
  const cursor = useApp((s) => shownCursor(shownState(s)))
  const count = scale?.events.length ?? 0
  const position = Math.floor(scale?.positionAt(cursor) ?? 0)
  // A step that looks inside something counts from that thing's start, as its chart does.
  const start = useApp((s) => shownLevel(shownState(s))?.from)
  const time = start === undefined ? shortTime(cursor.time) : `+${shortTime(cursor.time - start)}`
  const seek = (to: number): void => {
    if (scale && !getState().held)
      getState().seek(to < count ? stopAt(getState(), scale, to) : endOf(getState()))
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
        {scale ? (
          <FaultMarks
            shareAt={(time) =>
              Math.floor(scale.positionAt({ time, ordinal: -1 })) / Math.max(1, count)
            }
          />
        ) : null}
      </span>
      <span className="mono" role="timer" aria-label="Time">
        {time}
      </span>
    </>
  )
}
