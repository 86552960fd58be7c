/** The fields of the lecturer's own step that is on screen. Each change is stored at once. */

import { type ReactElement, useState } from 'react'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { withCaption } from '../../../scenario/document/annotation/annotated-ties.ts'
import { applyFinishedParts } from '../../../scenario/document/annotation/unfinished-steps.ts'
import {
  type AnnotatedStep,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { type OwnStep, ownStepsOf } from '../../../sharing/links/annotated-steps.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { TextField } from '../../drawing/controls/fields.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { LookInsideButton } from '../../views/inside/look-inside-button.tsx'
import { NEW_QUESTION } from '../annotate/deciders.ts'
import { QuestionForm } from '../annotate/question-form.tsx'
import { StepPictureForm } from '../annotate/step-picture-form.tsx'
import { startCorrection } from './correcting.ts'
import { editLecture } from './editing.ts'
import type { Row } from './outline.ts'
import { changeStep, renameLesson, renameRun } from './own-steps.ts'
import { eventAt, eventsOf, fits, placedAt, storedEvent } from './step-events.ts'
import { TypedField } from './typed-field.tsx'

interface Props {
  readonly step: OwnStep
  /** `field` names the field that is being typed in. */
  readonly onChange: (step: AnnotatedStep, field?: string) => void
}

/** The button that adds a question leaves the focus on the panel, from where the new form takes it. */
export function takeFocusFromPanel(form: HTMLElement | null): void {
  if (form?.ownerDocument.activeElement?.matches('.story')) form.querySelector('textarea')?.focus()
}

export function StepFields({ row }: { readonly row: Row }): ReactElement | null {
  const store = useAppStore()
  const [annotation, base] = [useApp((s) => s.annotation), useApp((s) => s.base)]
  // The stored step follows a moment later, which would move the caret to the end.
  const [typed, setTyped] = useState<OwnStep | null>(null)
  const index = row.lesson.indexOf(row.page ?? '')
  const step = typed ?? (annotation && ownStepsOf(annotation)[index])
  if (!step || !annotation || !base) return null
  const onChange: Props['onChange'] = async (changed, field) => {
    const own = { ...changed, id: step.id }
    setTyped(own)
    const rows = changeStep(row.key, own)
    await editLecture(store, { rows, says: '', ...(field && { field: `${row.key} ${field}` }) })
    setTyped((latest) => (latest === own ? null : latest))
  }
  return (
    <>
      <Check step={step} onChange={onChange} />
      <TextField
        label="Heading"
        value={step.title}
        maxLength={TEXT_LIMITS.title}
        onChange={(title) => onChange({ ...step, title }, 'title')}
      />
      <TextField
        label="Caption"
        rows={3}
        value={step.text}
        maxLength={TEXT_LIMITS.prose}
        onChange={(text) => onChange(withCaption(step, text), 'caption')}
      />
      <Question step={step} onChange={onChange} />
      <p className="form-note" role="status">
        {applyFinishedParts(base.document, annotation).problems[index]}
      </p>
      <details className="drawer">
        <summary>Note</summary>
        <TextField
          label="For you and the presenter’s window"
          rows={4}
          value={step.note ?? ''}
          maxLength={TEXT_LIMITS.note}
          onChange={(note) => onChange({ ...step, note }, 'note')}
        />
      </details>
      <details className="drawer">
        <summary>Change the picture</summary>
        <div className="form">
          <StepPictureForm step={step} onChange={(changed) => onChange(changed, 'picture')} />
          <Titles row={row} />
        </div>
      </details>
      <Instant step={step} onChange={onChange} />
      <LookInsideButton />
      <Button look="line" onClick={movingFocus(() => startCorrection(store, step))}>
        Correct a fault or value
      </Button>
    </>
  )
}

function Check({ step, onChange }: Props): ReactElement | null {
  const model = useLessonModel(useApp((s) => s.run))
  if (!model) return null
  const end = Math.floor(model.trace.simulatedNs)
  if (!step.needsCheck && step.time <= end) return null
  const event = storedEvent(step)
  const isLost = event && !fits(event, eventAt(model, step.time))
  const confirm = (): void => onChange(placedAt(step, Math.min(step.time, end), model))
  return (
    <>
      <p>
        {step.needsCheck ? <b>Check this page. </b> : null}
        {isLost ? `Its event has gone from the run: “${event.sentence}”` : null}
        {step.needsCheck && !isLost
          ? 'A correction has changed what happens up to this page or an earlier one.'
          : null}
        {step.time > end ? ' The run ends before this page’s time, so its end is shown.' : null}
      </p>
      <Button look="line" onClick={movingFocus(confirm)}>
        The words fit the picture
      </Button>
    </>
  )
}

function Instant({ step, onChange }: Props): ReactElement | null {
  const model = useLessonModel(useApp((s) => s.run))
  if (!model) return null
  const events = eventsOf(model)
  const event = eventAt(model, step.time)
  const move = (label: string, to: { readonly time: number } | undefined): ReactElement => (
    <Button
      look="line"
      aria-disabled={!to}
      onClick={() => to && onChange(placedAt(step, to.time, model), 'instant')}
    >
      {label}
    </Button>
  )
  return (
    <>
      <p className="form-note" role="status">
        This page is at {shortTime(step.time)}
        {event ? `, after “${event.sentence}”` : '.'}
      </p>
      <div className="form-row">
        {move(
          'Earlier event',
          events.findLast(({ time }) => time < step.time),
        )}
        {move(
          'Later event',
          events.find(({ time }) => time > step.time),
        )}
      </div>
    </>
  )
}

function Question({ step, onChange }: Props): ReactElement {
  const { question, ...unasked } = step
  if (!question)
    return (
      <Button
        look="line"
        onClick={movingFocus(() => onChange({ ...step, question: NEW_QUESTION }))}
      >
        Add a question
      </Button>
    )
  return (
    <div className="form" ref={question.text === '' ? takeFocusFromPanel : null}>
      <QuestionForm
        question={question}
        time={step.time}
        onChange={(changed) => onChange({ ...step, question: changed }, 'question')}
      />
      <Button look="line" onClick={movingFocus(() => onChange(unasked))}>
        Remove the question
      </Button>
    </div>
  )
}

function Titles({ row: { key, step, part } }: { readonly row: Row }): ReactElement {
  const store = useAppStore()
  const annotation = useApp((s) => s.annotation)
  const run = (annotation?.runs?.length ?? 0) > 1 && annotation?.runs?.[step?.run ?? -1]
  return (
    <>
      <TypedField
        label="Title above these pages"
        value={annotation?.title ?? ''}
        placeholder={part.title}
        maxLength={TEXT_LIMITS.title}
        onChange={(title) =>
          editLecture(store, { rows: renameLesson(key, title), field: `${key} lesson`, says: '' })
        }
      />
      {run ? (
        <TypedField
          label="Title of this run in a comparison"
          value={run.title}
          maxLength={TEXT_LIMITS.title}
          onChange={(title) =>
            editLecture(store, { rows: renameRun(key, title), field: `${key} run`, says: '' })
          }
        />
      ) : null}
    </>
  )
}
