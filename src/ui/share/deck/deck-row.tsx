/** The buttons of Share that export a PowerPoint deck, and the progress of that export. */
import { type ReactElement, useEffect, useRef, useState } from 'react'
import type { Edition } from '../../../share/students-steps.ts'
import { Button } from '../../controls/button.tsx'
import { showsMap } from '../../store/changes/what-if.ts'
import { useAppStore } from '../../store/context.ts'
import { reachOf } from '../addresses.ts'
import { failedToLoad } from '../files.ts'
import type { Tasks } from '../use-task.ts'
import { type DeckLecture, lectureHere } from './deck-contents.ts'

interface Props {
  readonly page: string
  readonly edition: Edition
  readonly tasks: Tasks
}

export function DeckRow({ page, edition, tasks }: Props): ReactElement {
  const { getState } = useAppStore()
  const [progress, setProgress] = useState<{ message: string; share: number } | null>(null)
  const [hasCases, setCases] = useState(() => showsMap(getState()))
  const [hasAnswers, setAnswers] = useState(true)
  const pressed = useRef<HTMLElement>(null)
  const bar = useRef<HTMLDivElement>(null)
  const isExporting = progress !== null
  useEffect(() => {
    if (isExporting) bar.current?.scrollIntoView({ block: 'nearest' })
  }, [isExporting])
  const end = (): void => {
    // Cancel is about to disappear, and must not take the focus with it.
    if (bar.current?.contains(document.activeElement)) pressed.current?.focus()
    setProgress(null)
  }
  const save = (button: HTMLElement, lecture: DeckLecture | null): void =>
    tasks.start(async (signal) => {
      const report = (message: string, share: number): void => {
        if (!signal.aborted) setProgress({ message, share })
      }
      pressed.current = button
      signal.addEventListener('abort', end)
      report('Loading the exporter…', 0)
      try {
        const { exportLecture, exportLesson } = await import('./export-deck.ts').catch(failedToLoad)
        const request = { page, edition, hasCases, hasAnswers, signal, report }
        return await (lecture ? exportLecture(lecture, request) : exportLesson(getState(), request))
      } finally {
        if (!signal.aborted) end()
      }
    })
  const lecture = lectureHere(getState())
  return (
    <>
      <div className="row" role="group" aria-label="PowerPoint">
        <h3>PowerPoint</h3>
        <Button look="line" onClick={({ currentTarget }) => save(currentTarget, null)}>
          Slides of this lesson
        </Button>
        {lecture ? (
          <Button
            look="line"
            title={lecture.title}
            onClick={({ currentTarget }) => save(currentTarget, lecture)}
          >
            Slides of the whole lecture
          </Button>
        ) : null}
        <label className="tickbox">
          <input
            type="checkbox"
            checked={hasAnswers}
            onChange={({ target }) => setAnswers(target.checked)}
          />
          Answers
        </label>
        {lecture || getState().document?.whatIf ? (
          <label className="tickbox">
            <input
              type="checkbox"
              checked={hasCases}
              onChange={({ target }) => setCases(target.checked)}
            />
            “What if?” cases
          </label>
        ) : null}
        {reachOf(page) === 'computer' ? (
          <small>The slides’ links need a public address.</small>
        ) : null}
      </div>
      {progress ? (
        <div ref={bar} className="row deck-progress">
          <progress aria-label="Slides made" value={progress.share} />
          <Button look="line" onClick={tasks.cancel}>
            Cancel
          </Button>
          <span role="status">{progress.message}</span>
        </div>
      ) : null}
    </>
  )
}
