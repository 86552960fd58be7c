/** Why does this moment matter? A title, at most three lines, one question; and what can be turned. */
import { type ReactElement, type RefObject, useLayoutEffect, useRef } from 'react'
import { rankOf } from '../../analysis/beats.ts'
import { Button } from '../button.tsx'
import { OfFuture } from '../of-future.tsx'
import type { AppState } from '../store/app-state.ts'
import {
  beatHere,
  currentBeat,
  hasBegun,
  isChangedHere,
  openingHere,
  questionHere,
  storyOf,
} from '../store/asking.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { Glyph } from '../theme/glyphs.tsx'
import { Done } from './done.tsx'
import { Makefiles } from './makefiles.tsx'
import { missingWords } from './missing-beats.ts'
import { Numbers } from './numbers.tsx'
import { Plots } from './plots.tsx'
import { PredictionCard } from './prediction-card.tsx'
import { useRoomToAnswer } from './room.ts'
import { Switches } from './switches.tsx'
import { Told } from './told.tsx'
import './story.css'

/** Which beat is told; none before the first. */
function toldBeat(state: AppState): number {
  return hasBegun(state) ? currentBeat(state) : -1
}

/** How many have been told, in the order in which this run brings them. */
function toldSoFar(state: AppState): number {
  return hasBegun(state) ? rankOf(state.beats, currentBeat(state)) + 1 : 0
}

export function Story(): ReactElement {
  const document = useApp((s) => s.document)
  const at = useApp(toldBeat)
  const hasStory = useApp((s) => storyOf(s).length > 0)
  const asks = useApp((s) => (hasStory ? null : s.document?.asks))
  const landing = useApp((s) => s.landing)
  const opening = useApp(openingHere)
  const playing = useApp((s) => s.playing)
  const beat = useApp(beatHere)
  const question = useApp(questionHere)
  const placed = useApp((s) => s.placed)
  const absent = useApp((s) => s.placed && s.beats[currentBeat(s)] === null)
  const panel = useTopOf(at)
  const answered = useApp((s) => question !== null && s.answers[question.id]?.revealed === true)
  useRoomToAnswer(panel, question && !answered ? question.id : null)
  const isChanged = useApp(isChangedHere)
  const missing = useApp(missingWords)
  return (
    <section ref={panel} className="panel story" aria-label="Story" aria-busy={!placed}>
      {hasStory && !landing ? <BeatBar /> : null}
      <h2 tabIndex={-1}>
        {hasStory && landing ? 'On the way to this moment' : (asks ?? opening ?? beat?.title)}
      </h2>
      {opening === null ? null : (
        <p className="told quiet">
          {playing ? 'The story begins in a moment.' : 'Press Play, and the story begins.'}
        </p>
      )}
      {beat && absent ? (
        <p className="told quiet">This moment of the story does not occur in this run.</p>
      ) : null}
      {beat && !absent ? <Told beat={beat} isChanged={isChanged} /> : null}
      {missing === null ? null : <p className="told quiet">{missing}</p>}
      {question ? <PredictionCard key={question.id} question={question} /> : null}
      <Makefiles />
      <Switches key={document?.id} />
      <Done />
      <Numbers key={`${document?.id} numbers`} />
      <Plots />
    </section>
  )
}

/** Another beat is read from its title on, wherever an answer of the one before had scrolled to. */
function useTopOf(beat: number): RefObject<HTMLElement | null> {
  const panel = useRef<HTMLElement>(null)
  const last = useRef(beat)
  useLayoutEffect(() => {
    if (last.current === beat) return
    last.current = beat
    panel.current?.scrollTo({ top: 0 })
    panel.current?.closest('.tab-panel')?.scrollTo({ top: 0 })
    // On a page that is zoomed in it is the whole of it that was scrolled.
    panel.current
      ?.closest('.phone')
      ?.querySelector('.story h2')
      ?.scrollIntoView({ block: 'nearest' })
  }, [beat])
  return panel
}

function BeatBar(): ReactElement {
  const store = useAppStore()
  const told = useApp(toldSoFar)
  const count = useApp((s) => storyOf(s).length)
  return (
    <div className="over">
      <span>Story</span>
      <OfFuture future={1} />
      <Beats />
      <span className="num">
        {told === 0 ? `${count} ${count === 1 ? 'beat' : 'beats'}` : `${told} of ${count}`}
      </span>
      <span className="grow" />
      <Button look="icon" aria-label="Back in the story" onClick={() => store.getState().beat(-1)}>
        <Glyph name="i-back" size={14} />
      </Button>
      <Button look="icon" aria-label="On in the story" onClick={() => store.getState().beat(1)}>
        <Glyph name="i-fwd" size={14} />
      </Button>
    </div>
  )
}

export function Beats(): ReactElement {
  const story = useApp(storyOf)
  const told = useApp(toldSoFar)
  return (
    <span className="beats" aria-hidden="true">
      {story.map(({ id }, i) => (
        <i key={id} className={i + 1 < told ? 'done' : i + 1 === told ? 'on' : ''} />
      ))}
    </span>
  )
}
