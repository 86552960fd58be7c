/** The fields of one step. */

import { type ReactElement, type Ref, useRef } from 'react'
import { moment } from '../../analysis/wording/numbers.ts'
import { pictureOfStep } from '../../document/annotation/annotated-runs.ts'
import { withCaption } from '../../document/annotation/annotated-ties.ts'
import {
  type AnnotatedQuestion,
  type AnnotatedStep,
  TEXT_LIMITS,
} from '../../document/schema/annotation-schema.ts'
import { Button } from '../controls/button.tsx'
import { TextField } from '../controls/fields.tsx'
import { stepOfPicture } from '../picture/composition.ts'
import { useLessonModel } from '../picture/use-lesson-model.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { isProtocolTab } from '../store/pictures/protocol-tabs.ts'
import { figuresOfTab } from '../store/pictures/tab.ts'
import { highlightProblem } from '../timeline/unmatched-highlights.ts'
import { ChartField } from './chart-field.tsx'
import { NEW_QUESTION } from './deciders.ts'
import { HighlightField } from './highlight-field.tsx'
import { PictureForm } from './picture-form.tsx'
import { QuestionForm } from './question-form.tsx'
import { TieForm } from './tie-form.tsx'

interface Props {
  readonly step: AnnotatedStep
  readonly onChange: (step: AnnotatedStep) => void
  readonly captionRef: Ref<HTMLTextAreaElement>
}

export function StepForm({ step, onChange, captionRef }: Props): ReactElement {
  const model = useLessonModel(useApp((s) => s.run))
  const usual = useApp((s) => s.document?.view?.figure) ?? model?.defaultFigure ?? 'sequence'
  const now = useApp((s) => (s.playing ? step.time : Math.round(s.cursor.time)))
  const end = useApp((s) => s.run?.summary?.simulatedNs)
  const { question, ...plain } = step
  // By the step's time. Ticking the box again brings a question back.
  const unticked = useRef(new Map<number, AnnotatedQuestion>()).current
  const toggleQuestion = (): void => {
    if (question) unticked.set(step.time, question)
    onChange(question ? plain : { ...step, question: unticked.get(step.time) ?? NEW_QUESTION })
  }
  const figures = ['sequence', ...(model?.figures.keys() ?? [])]
  return (
    <>
      <StepWords {...{ step, onChange, captionRef }} />
      <div className="form-row">
        <HighlightField
          label="Highlight (optional)"
          placeholder="labels, such as A, REPLY, P*"
          value={step.highlight ?? ''}
          onChange={(highlight) => onChange({ ...step, highlight })}
        />
        <ChartField {...{ step, figures, usual, onChange }} />
      </div>
      <HighlightNote step={step} />
      <TieForm step={step} now={now} onChange={onChange} />
      <PictureForm
        step={step}
        figures={figures}
        onChange={(changed) => onChange(changed.beside ? { figure: usual, ...changed } : changed)}
      />
      {end !== undefined && step.time > end ? (
        <p role="alert">The run now ends at {moment(end)}, so this step would not be shown.</p>
      ) : null}
      {now === step.time ? null : (
        <Button look="line" onClick={() => onChange({ ...step, time: now })}>
          Move this step to {moment(now)}
        </Button>
      )}
      <label className="tick">
        <input type="checkbox" checked={question !== undefined} onChange={toggleQuestion} />
        Ask a question
      </label>
      {question ? (
        <QuestionForm
          question={question}
          time={step.time}
          onChange={(changed) => onChange({ ...step, question: changed })}
        />
      ) : null}
    </>
  )
}

function StepWords({ step, onChange, captionRef }: Props): ReactElement {
  return (
    <>
      <TextField
        label="Caption"
        rows={3}
        ref={captionRef}
        value={step.text}
        maxLength={TEXT_LIMITS.prose}
        onChange={(text) => onChange(withCaption(step, text))}
      />
      <TextField
        label="Heading (optional)"
        value={step.title}
        maxLength={TEXT_LIMITS.title}
        onChange={(title) => onChange({ ...step, title })}
      />
      <TextField
        label="Note, which is not projected (optional)"
        rows={2}
        value={step.note ?? ''}
        maxLength={TEXT_LIMITS.note}
        onChange={(note) => onChange({ ...step, note })}
      />
    </>
  )
}

function HighlightNote({ step }: { readonly step: AnnotatedStep }): ReactElement {
  const store = useAppStore()
  const model = useLessonModel(useApp((s) => s.run))
  const document = useApp((s) => s.document)
  const { tab = 'diagram', time } = step
  const own =
    model && document && stepOfPicture(document, pictureOfStep(step), model, { time, ordinal: -1 })
  const ofTab = isProtocolTab(tab) && { figures: figuresOfTab(store.getState(), tab) }
  return (
    <p className="form-note" aria-live="polite">
      {model && own && highlightProblem(model, { ...own, ...ofTab }, tab)}
    </p>
  )
}
