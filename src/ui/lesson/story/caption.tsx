/** The text of a step or an answer. Its tied sentences appear with their events, and its keywords are coloured. */

import { type ReactElement, useMemo } from 'react'
import { keywordTones } from '../../../analysis/lesson/keyword-tone.ts'
import { countHappened } from '../../../analysis/story/tied-events.ts'
import { figuresOf } from '../../../scenario/document/story/pictures.ts'
import { passagesOf } from '../../../scenario/document/story/ties.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { inkOf } from '../../drawing/picture/tones.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { answerHere } from '../../store/modes/mode.ts'
import { quotedRun } from '../../store/story/page-text.ts'
import { questionHere } from '../../store/story/questions.ts'
import { pictureHere } from '../../store/story/steps.ts'
import { endHere, tiedEventsHere, voiceHere } from '../../store/story/voice.ts'
import type { Inks } from '../glossary/keyword-pieces.ts'
import { Prose } from './prose.tsx'
import './caption.css'

/** A keyword is bold even before its colour is known, so that the lines keep their breaks. */
export function inksHere(state: AppState): Inks | undefined {
  const [keywords, model, end] = [
    voiceHere(state)?.keywords,
    lessonModelOf(state.run),
    endHere(state),
  ]
  if (!keywords || !state.document) return undefined
  const figures = figuresOf(state.document, pictureHere(state))
  const tones = model && end ? keywordTones(model, Object.values(keywords), figures, end) : []
  return new Map(Object.keys(keywords).map((word, i) => [word, inkOf(tones[i] ?? 'plain')]))
}

function useInks(): Inks | undefined {
  const store = useAppStore()
  const keywords = useApp((s) => voiceHere(s)?.keywords)
  const model = useApp((s) => lessonModelOf(s.run))
  const end = useApp(endHere)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the colours change only with these parts of the state
  return useMemo(() => inksHere(store.getState()), [store, keywords, model, end])
}

export function Caption({ text }: { readonly text: string }): ReactElement {
  const ties = useApp((s) => voiceHere(s)?.ties) ?? []
  const occurs = useApp((s) => tiedEventsHere(s).length > 0)
  const happened = useApp((s) => countHappened(tiedEventsHere(s), s.cursor))
  const isAnswer = useApp((s) => answerHere(s) !== null)
  const asks = useApp((s) => !answerHere(s) && questionHere(s) !== null)
  const inks = useInks()
  const passages = passagesOf(text, ties)
  // A step's first sentence appears at once. An answer's would give the result away.
  const lastShown = Math.max(happened, passages[0] || isAnswer ? 0 : 1)
  const tieOf = (i: number): 'ahead' | 'current' | undefined => {
    if (!occurs || asks || i === 0 || passages.length <= ties.length) return undefined
    return i > lastShown ? 'ahead' : i === happened ? 'current' : undefined
  }
  return (
    <>
      {passages.map((passage, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the passages of one text never move
        <Prose key={i} text={passage} inks={inks} tie={tieOf(i)} runOf={quotedRun} />
      ))}
    </>
  )
}
