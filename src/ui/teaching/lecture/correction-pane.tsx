/** The side column while the run of a lecturer's own steps is corrected. */

import { type ReactElement, useRef } from 'react'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import { MenuButton } from '../../experimenting/act/menu-button.tsx'
import { Done } from '../../lesson/story/done.tsx'
import { unmovedField } from '../../lesson/story/move-form.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { cancelCorrection, correctedSteps, keepCorrection } from './correcting.ts'
import { CHECK } from './outline.ts'
import './words-pane.css'

const UNMOVED = 'You have typed a new time. Press Move to apply it, and then keep the run.'

export function CorrectionPane(): ReactElement {
  const store = useAppStore()
  const [run, inputs] = [useApp((s) => s.run), useApp((s) => s.inputs)]
  const annotation = useApp((s) => s.annotation)
  const document = useApp((s) => s.document)
  const steps = useLessonModel(run) && correctedSteps({ annotation, document, run, inputs })
  const pane = useRef<HTMLDivElement>(null)
  const keep = (): void => {
    const field = unmovedField(pane.current)
    if (!field) return whenReady(store, () => keepCorrection(store))
    store.getState().notify({ sentence: UNMOVED })
    field.focus()
  }
  return (
    <>
      <div className="pane-content form words-pane" ref={pane}>
        <h2>Correct the run</h2>
        <p className="form-note">
          Change its faults or its parameters. Each page moves with its event. If that has gone, or
          the crashes, decisions or results up to it differ, it says {CHECK}, as do all later pages.
          No caption is compared with the new run, so read them all again.
        </p>
        <Done />
        <MenuButton look="line" />
        <div className="done-list">
          <h3>Your pages in this run</h3>
          <ul>
            {steps
              ?.toSorted((a, b) => a.time - b.time)
              .map(({ id, title, time, needsCheck }) => (
                <li key={id}>
                  <span>
                    At {shortTime(time)}: {title || 'Untitled'}
                  </span>
                  {needsCheck ? <b>{CHECK}</b> : null}
                </li>
              ))}
          </ul>
        </div>
      </div>
      <div className="foot step-buttons">
        <Button look="line" onClick={movingFocus(() => cancelCorrection(store))}>
          Cancel
        </Button>
        <Button look="solid" className="next" onClick={movingFocus(keep)}>
          Keep this run
        </Button>
      </div>
    </>
  )
}
