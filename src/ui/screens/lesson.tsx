/** The Lesson view, which is also the presentation and the embedded view. */

import { type ReactElement, useEffect, useMemo, useState } from 'react'
import { eventScale } from '../lesson/event-scale.ts'
import { LessonPicture } from '../lesson/lesson-picture.tsx'
import { useLessonModel } from '../lesson/use-lesson-model.ts'
import { comparedRunTitle } from '../stage/compared-run-title.ts'
import type { RunView } from '../store/app-state.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { hasTyped } from '../store/typing.ts'
import { LessonPanel } from '../story/lesson-panel.tsx'
import { TopBar } from '../top-bar.tsx'
import { LessonBar } from '../transport/lesson-bar.tsx'
import { stepFocus } from './step-focus.ts'
import { usePresentation } from './use-presentation.ts'
import './lesson-screen.css'

export function Lesson(): ReactElement {
  const mode = useApp((s) => (s.presenting ? 'presentation' : s.embed ? 'embed' : 'page'))
  usePresentation()
  return (
    <main className="lesson-screen" data-mode={mode}>
      <TopBar />
      <div className="picture-place">
        <Picture />
      </div>
      <LessonPanel />
      <LessonBar />
    </main>
  )
}

export function Picture(): ReactElement {
  const store = useAppStore()
  const state = useApp((s) => s)
  const { run, other, cursor, selection, document, refused } = state
  const latest = useLessonModel(run)
  // While a typed command is simulated, the previous picture stays.
  const [kept, keep] = useState(latest)
  if (latest && latest !== kept) keep(latest)
  const model = latest ?? (hasTyped(state) && state.apart?.trace === kept?.trace ? kept : null)
  const otherModel = useLessonModel(other)
  useEffect(() => {
    if (model) store.setState({ scale: eventScale(model) })
  }, [model, store])
  const titles = useMemo(() => {
    const title = (a: RunView, b: RunView): string =>
      comparedRunTitle(a, b, document?.switches)[0] ?? ''
    return run && other ? ([title(run, other), title(other, run)] as const) : null
  }, [run, other, document])
  if (!model) return <p className="picture-wait">{refused ?? 'Simulating…'}</p>
  const runs =
    otherModel && titles
      ? [
          { model, cursor, title: `Run 1: ${titles[0]}` },
          { model: otherModel, cursor, title: `Run 2: ${titles[1]}` },
        ]
      : [{ model, cursor }]
  return (
    <LessonPicture
      runs={runs}
      step={stepFocus(state)}
      selection={selection}
      onPick={({ type, entity, record, comparedRun }) => {
        state.select({
          entity,
          ...(record === undefined ? {} : { record }),
          ...(comparedRun === 2 ? { comparedRun } : {}),
        })
        if (type === 'event') state.setPane('why')
        else state.show('what-if')
      }}
    />
  )
}
