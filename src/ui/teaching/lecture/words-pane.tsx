/** The side column while a lecturer's outline is open: the words of the page on screen, to be typed over. */

import { type ReactElement, useMemo, useState } from 'react'
import { asPlainText } from '../../../scenario/document/annotation/unfinished-steps.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import {
  type AnnotatedQuestion,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { PageWords } from '../../../sharing/links/lecture.ts'
import {
  captionOfPassages,
  lackOf,
  libraryWords,
  needsCheck,
  wordsOf,
} from '../../../sharing/links/lecture-words.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { Progress } from '../../lesson/story/progress.tsx'
import { Prose } from '../../lesson/story/prose.tsx'
import { StoryPane } from '../../lesson/story/story-pane.tsx'
import { isVaried } from '../../store/changes/values.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { hasValuesOfPart } from '../../store/story/own-words.ts'
import { figuresOfRun } from '../../store/story/page-text.ts'
import { questionHere } from '../../store/story/questions.ts'
import { EMPTY_CHOICE } from '../annotate/deciders.ts'
import { QuestionForm } from '../annotate/question-form.tsx'
import { editLecture } from './editing.ts'
import { followsSkippedPage, type Row } from './outline.ts'
import { useRewording, useRoomForOutline } from './outline-form.ts'
import { pageOnScreen } from './outline-here.ts'
import {
  keepOwnWords,
  rewordRow,
  withLibraryCaption,
  withNumbers,
  withPlaceholders,
} from './rewording.ts'
import { insertRows } from './row-edits.ts'
import { StepFields, takeFocusFromPanel } from './step-fields.tsx'
import { TypedField } from './typed-field.tsx'
import { useIsOwnLecture, useRows } from './use-rows.ts'
import './words-pane.css'

interface Props {
  readonly row: Row
  readonly page: string
  readonly document: ScenarioDocument
  readonly words: PageWords | undefined
  /** `field` names the field that is being typed in. */
  readonly reword: (change: (words: PageWords) => PageWords, field?: string) => Promise<void>
}

export function WordsPane(): ReactElement {
  const store = useAppStore()
  const { rows, here: row } = useRows()
  const [page, document] = [useApp(pageOnScreen), useApp((s) => s.document)]
  const isOwn = useIsOwnLecture()
  const hasValues = useApp(hasValuesOfPart)
  const isAsking = useApp((s) => questionHere(s) !== null)
  const hasWords = page !== TAKEAWAY || document?.takeaway !== undefined
  if (!isOwn || !hasValues || !hasWords || !document || !page || row?.page !== page)
    return <StoryPane />
  const words = wordsOf(row.part, page)
  const reword: Props['reword'] = (change, field) =>
    editLecture(store, {
      rows: rewordRow(row.key, change),
      says: '',
      ...(field && { field: `${row.key} ${field}` }),
    })
  const props = { row, page, document, words, reword }
  const { storyStep } = store.getState()
  return (
    <>
      <div className="pane-content form words-pane" key={row.key}>
        <Progress />
        <SmallWindowButtons />
        {followsSkippedPage(row, rows) ? (
          <p className="form-note">
            Reread this caption, because it may refer to a page that you have skipped.
          </p>
        ) : null}
        {row.step ? (
          <StepFields row={row} />
        ) : needsCheck(document, words) ? (
          <Check {...props} />
        ) : (
          <>
            <Fields {...props} />
            {page === TAKEAWAY ? null : <Question {...props} />}
          </>
        )}
      </div>
      <div className="foot step-buttons">
        <Button look="line" onClick={() => storyStep(-1)}>
          Back
        </Button>
        <Button look="solid" className="next" onClick={() => storyStep(1)}>
          {isAsking ? 'Reveal' : 'Next'}
        </Button>
      </div>
    </>
  )
}

/** Without the outline's column, its Close is not at hand. */
function SmallWindowButtons(): ReactElement | null {
  const store = useAppStore()
  return useRoomForOutline() ? null : (
    <div className="form-row">
      <Button look="line" onClick={() => store.setState({ showsOutline: true })}>
        Outline
      </Button>
      <Button look="line" onClick={movingFocus(() => useRewording.setState(false, true))}>
        Stop editing
      </Button>
    </div>
  )
}

function Fields({ page, document, words, reword }: Props): ReactElement {
  const [run, prepared] = [useApp((s) => s.run), useApp((s) => s.prepared)]
  const figures = figuresOfRun({ document, run, prepared })
  const usual = useMemo(() => libraryWords(document, page), [document, page])
  const { title, passages, note } = { ...usual, ...words }
  const stored = (typed: string, max: number): string => {
    const template = withPlaceholders(typed, [...usual.passages, usual.note], figures)
    // A placeholder may be longer than its number.
    return template.length > max ? asPlainText(typed).slice(0, max) : template
  }
  const setPassage = (i: number, typed: string): Promise<void> =>
    reword(
      (its) => ({
        ...its,
        passages: (its.passages ?? []).with(i, stored(typed, TEXT_LIMITS.prose)),
      }),
      `passage ${i}`,
    )
  // Most captions begin with a tied sentence, and so have no text before it.
  const shown = [...passages.keys()].filter((i) => i > 0 || passages[0] || usual.passages[0])
  return (
    <>
      <TypedField
        label="Heading"
        value={title}
        placeholder={usual.title}
        maxLength={TEXT_LIMITS.title}
        onChange={(typed) => reword((its) => ({ ...its, title: typed }), 'title')}
      />
      <div className="words-caption">
        {shown.map((i, place) => (
          <TypedField
            key={i}
            label={place === 0 ? 'Caption' : `Passage ${place + 1}`}
            rows={2}
            value={withNumbers(passages[i] ?? '', figures)}
            maxLength={TEXT_LIMITS.prose}
            onChange={(typed) => setPassage(i, typed)}
          />
        ))}
      </div>
      {shown.length > 1 ? (
        <p className="form-note">Text after a dashed line appears with its event.</p>
      ) : null}
      {(words?.title ?? words?.passages) === undefined ? null : (
        <Button look="line" onClick={movingFocus(() => reword(withLibraryCaption))}>
          Use the library’s words
        </Button>
      )}
      <details className="drawer">
        <summary>Note</summary>
        <TypedField
          label="For you and the presenter’s window"
          rows={4}
          value={withNumbers(note, figures)}
          maxLength={TEXT_LIMITS.note}
          onChange={(typed) =>
            reword((its) => ({ ...its, note: stored(typed, TEXT_LIMITS.note) }), 'note')
          }
        />
      </details>
    </>
  )
}

function Check({ page, document, words, reword }: Props): ReactElement {
  const usual = libraryWords(document, page)
  const version = (name: string, { title, passages }: typeof usual): ReactElement => (
    <fieldset className="form">
      <legend>{name}</legend>
      <b>{title}</b>
      <Prose text={captionOfPassages(passages)} />
    </fieldset>
  )
  return (
    <>
      <p>
        The library has changed this page since you edited it. Check that your words still fit its
        picture.
      </p>
      {version('Your page', { ...usual, ...words })}
      {words?.question ? <p>Your question: {words.question.text}</p> : null}
      {version('The library’s page', usual)}
      <Button
        look="line"
        onClick={movingFocus(() => reword(keepOwnWords(usual.passages.length - 1)))}
      >
        Keep my words
      </Button>
      <Button look="line" onClick={movingFocus(() => reword(withLibraryCaption))}>
        Use the library’s words
      </Button>
    </>
  )
}

type OwnQuestion = NonNullable<PageWords['question']>

const NEW_QUESTION: OwnQuestion = { text: '', choices: [{ text: '' }, { text: '' }], because: '' }

function storedQuestion({ text, choices, correct, because }: AnnotatedQuestion): OwnQuestion {
  const plain = (typed: string, max: number): string => asPlainText(typed).slice(0, max)
  return {
    text: plain(text, TEXT_LIMITS.sentence),
    choices: choices.map((choice) => ({
      text: choice.text,
      ...(choice.feedback && { feedback: plain(choice.feedback, TEXT_LIMITS.sentence) }),
    })),
    ...(correct !== undefined && { correct }),
    because: plain(because, TEXT_LIMITS.prose),
  }
}

function Question({ row, page, document, words, reword }: Props): ReactElement {
  const store = useAppStore()
  const hasOtherValues = useApp(isVaried)
  // As in `TypedField`, the stored question follows a moment later.
  const [typed, setTyped] = useState<OwnQuestion | null>(null)
  const question = words?.question && (typed ?? words.question)
  const asked = document.predictions.find(
    ({ id }) => id === document.story.find((step) => step.id === page)?.ask,
  )
  const add = (): Promise<void> => {
    if (!asked) return reword((its) => ({ ...its, question: NEW_QUESTION }))
    const key = `new ${row.key}`
    const insert = insertRows([{ ...row, key, isSkipped: false }], row.key)
    const ask = rewordRow(key, (its) => ({ ...its, question: NEW_QUESTION }))
    return editLecture(store, {
      rows: (rows) => ask(insert(rows)),
      shows: key,
      says: 'Added a copy of this page, for your question.',
    })
  }
  if (!question && hasOtherValues)
    return <p className="form-note">A question needs the lesson’s own values.</p>
  if (!question)
    return (
      <>
        {asked ? <Prose text={`**The library’s question.** ${asked.question}`} /> : null}
        <Button look="line" onClick={movingFocus(add)}>
          Add a question
        </Button>
      </>
    )
  const change = (edited: AnnotatedQuestion): void => {
    setTyped(storedQuestion(edited))
    reword((its) => ({ ...its, question: storedQuestion(edited) }), 'question')
  }
  const lack = lackOf(question)
  const choices = question.choices.map((choice) => ({ ...EMPTY_CHOICE, ...choice }))
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it notices when its fields are left
    <div
      className="form"
      ref={question.text === '' ? takeFocusFromPanel : null}
      onBlur={() => setTyped(null)}
    >
      <QuestionForm question={{ ...question, choices }} time={0} isMarked onChange={change} />
      <p className="form-note" role="status">
        {lack === null ? '' : `The question is not asked until it has ${lack}.`}
      </p>
      <Button look="line" onClick={movingFocus(() => reword(({ question: _, ...rest }) => rest))}>
        Remove the question
      </Button>
    </div>
  )
}
