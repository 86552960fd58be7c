/** The fields of a step's highlights, picture and ties. */

import type { ReactElement } from 'react'
import { pictureOfStep } from '../../../scenario/document/annotation/annotated-runs.ts'
import type { AnnotatedStep } from '../../../scenario/document/schema/annotation-schema.ts'
import { stepOfPicture } from '../../drawing/picture/composition.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { isProtocolTab } from '../../store/pictures/protocol-tabs.ts'
import { figuresOfTab } from '../../store/pictures/tab.ts'
import { highlightProblem } from '../../views/timeline/unmatched-highlights.ts'
import { ChartField } from './chart-field.tsx'
import { HighlightField } from './highlight-field.tsx'
import { PictureForm } from './picture-form.tsx'
import { TieForm } from './tie-form.tsx'

interface Props {
  readonly step: AnnotatedStep
  readonly onChange: (step: AnnotatedStep) => void
}

export function StepPictureForm({ step, onChange }: Props): ReactElement {
  const model = useLessonModel(useApp((s) => s.run))
  const usual = useApp((s) => s.document?.view?.figure) ?? model?.defaultFigure ?? 'sequence'
  const now = useApp((s) => (s.playing ? step.time : Math.round(s.cursor.time)))
  const figures = ['sequence', ...(model?.figures.keys() ?? [])]
  return (
    <>
      <HighlightField
        label="Highlight"
        placeholder="labels, such as A, REPLY, P*"
        value={step.highlight ?? ''}
        onChange={(highlight) => onChange({ ...step, highlight })}
      />
      <HighlightNote step={step} />
      <ChartField {...{ step, figures, usual, onChange }} />
      <PictureForm
        step={step}
        figures={figures}
        onChange={(changed) => onChange(changed.beside ? { figure: usual, ...changed } : changed)}
      />
      <TieForm step={step} now={now} onChange={onChange} />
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
