/** The notes: those of the step on screen, and then those of the whole lesson. */

import type { ReactElement } from 'react'
import type { StudentQuestion } from '../../../scenario/document/document.ts'
import { stepAnchor } from '../../../scenario/document/story/lesson-prose.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { isInCourse } from '../../site/gallery/path.ts'
import { gallery } from '../../site/loading/library.ts'
import { HAS_TEXT_PAGES, TextLink } from '../../site/text-page/text-link.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { isAtTakeaway } from '../../store/modes/mode.ts'
import { hasStory } from '../../store/scenario.ts'
import { showAnsweringRun, stepWithNote } from '../../store/story/notes.ts'
import { pageText } from '../../store/story/page-text.ts'
import { isAsking } from '../../store/story/questions.ts'
import { pageHere, storyOf } from '../../store/story/steps.ts'
import { ModelNotes, SourceFiles } from './model-notes.tsx'
import { Prose } from './prose.tsx'
import { ReadingList } from './reading-list.tsx'
import { LessonLink } from './takeaway.tsx'
import './notes.css'

export function NotesPane(): ReactElement {
  const notes = useApp((s) => s.document?.notes)
  const followsCourse = useApp((s) => isInCourse(s.document?.id ?? ''))
  const {
    problem,
    prerequisites,
    readFirst = [],
    assumptions,
    history,
    questions,
    readings,
  } = notes ?? {}
  return (
    <div className="notes">
      <StepNote />
      <AsText />
      <Section title="The problem" text={problem} />
      <Section title="What to know first" text={prerequisites} />
      {readFirst.map((id) => (
        <LessonLink
          key={id}
          lead={
            followsCourse && !isInCourse(id) ? 'Optional, outside the course' : 'Earlier lesson'
          }
          id={id}
        />
      ))}
      <Section title="Assumptions" text={assumptions} />
      {questions ? <h3>Questions that students ask</h3> : null}
      {questions?.map((each) => (
        <Question key={each.question} asked={each} />
      ))}
      <Section title="History" text={history} />
      {readings?.length ? <h3>Further reading</h3> : null}
      {readings?.length ? <ReadingList readings={readings} /> : null}
      <ModelNotes />
      <SourceFiles />
    </div>
  )
}

/** A reader who is still at the first step begins at the top of the text. */
function anchorHere(state: AppState): string | undefined {
  if (isAtTakeaway(state)) return 'takeaway'
  const step = pageHere(state)
  return step && step !== storyOf(state)[0]?.id ? stepAnchor(step) : undefined
}

/** Only the library's own lesson has a page of text, and a frame must not leave its lesson. */
function AsText(): ReactElement | null {
  const id = useApp((s) => (s.authored || s.embed || s.challenge !== null ? null : s.document?.id))
  const anchor = useApp(anchorHere)
  const card = gallery.find((each) => each.id === id)
  return HAS_TEXT_PAGES && card ? (
    <p className="told">
      <TextLink id={card.id} anchor={anchor} />
    </p>
  ) : null
}

function Section({
  title,
  text,
}: {
  readonly title: string
  readonly text: string | undefined
}): ReactElement | null {
  return text === undefined ? null : (
    <>
      <h3>{title}</h3>
      <Prose text={text} />
    </>
  )
}

function StepNote(): ReactElement | null {
  const step = useApp(stepWithNote)
  const isWithheld = useApp(isAsking)
  const title = useApp((s) => pageText(s).title)
  const note = useApp((s) => pageText(s).note)
  if (!step) return null
  return (
    <section className="step-note" aria-label="The note on this step">
      <h3>This step: {title}</h3>
      {isWithheld ? (
        <p className="told">Its note appears with the answer to its question.</p>
      ) : (
        <Prose text={note} />
      )}
    </section>
  )
}

function Question({ asked }: { readonly asked: StudentQuestion }): ReactElement {
  const store = useAppStore()
  const step = useApp((s) =>
    hasStory(s) ? s.document?.story.find(({ id }) => id === asked.step) : undefined,
  )
  return (
    <details className="student-question">
      <summary>
        <Bold text={asked.question} />
      </summary>
      <Prose text={asked.answer} />
      {step ? (
        <Button look="line" onClick={movingFocus(() => showAnsweringRun(store, asked))}>
          {asked.suggestion?.label ?? `Show the step “${step.title}”`}
        </Button>
      ) : null}
    </details>
  )
}
