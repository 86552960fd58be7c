/** Puts any named figure of the run in place of the step's picture. */
import type { ReactElement } from 'react'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { SelectField } from '../../drawing/controls/fields.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import { scrollToPicture } from '../../lesson/story/page-scrolling.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { tabHere } from '../../store/pictures/tab.ts'

/** Stands in the list while another tab than the Diagram is open. */
const NO_FIGURE = 'choose a figure…'

const LABELS: Readonly<Record<string, string>> = {
  '': 'Machines in detail',
  sequence: 'Sequence diagram',
  gantt: 'Activity, to scale',
  'space-time': 'Signals on the cable',
}

const labelOf = (name: string): string =>
  Object.hasOwn(LABELS, name)
    ? (LABELS[name] as string)
    : name.charAt(0).toUpperCase() + name.slice(1).replaceAll('-', ' ')

export function RunFigures(): ReactElement {
  const { setState } = useAppStore()
  const run = useApp((s) => s.run)
  const figure = useApp((s) => s.figure)
  const isDrawn = useApp((s) => tabHere(s) === 'diagram')
  const isNarrow = useIsNarrow()
  const model = useLessonModel(run, lessonModelOf(run)?.since)
  // The rules have their own tab, which keeps them from an open question.
  const figures = [...(model?.figures.keys() ?? [])].filter((name) => name !== RULES_FIGURE)
  const names = [...(isDrawn ? [] : [NO_FIGURE]), '', 'sequence', ...figures]
  return (
    <div className="run-figures">
      <SelectField
        label="Figure"
        value={isDrawn ? (figure ?? '') : NO_FIGURE}
        options={names.map((name) => [name, labelOf(name)] as const)}
        onChange={(name) => setState({ tab: 'diagram', figure: name || null })}
      />
      {isNarrow && isDrawn ? (
        <Button look="quiet" onClick={({ currentTarget }) => scrollToPicture(currentTarget)}>
          Go to the figure
        </Button>
      ) : null}
    </div>
  )
}
