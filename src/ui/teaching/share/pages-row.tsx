/** The buttons of Share that export slides and a handout, the ticks that they share, and the progress of the slides. */
import { type ReactElement, useEffect, useRef, useState } from 'react'
import type { Disclosure } from '../../../sharing/links/students-steps.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { canMap, showsMap } from '../../store/changes/what-if.ts'
import { useAppStore } from '../../store/context.ts'
import { reachOf } from './addresses.ts'
import { lectureHere } from './deck/deck-contents.ts'
import { failedToLoad } from './files.ts'
import type { Task, Tasks } from './use-task.ts'

interface Props {
  readonly page: string
  readonly disclosure: Disclosure
  readonly tasks: Tasks
}

export function PagesRow({ page, disclosure: given, tasks }: Props): ReactElement {
  const { getState } = useAppStore()
  const [progress, setProgress] = useState<{ message: string; share: number } | null>(null)
  const [parts, setParts] = useState(() => ({
    answers: false,
    notes: false,
    map: showsMap(getState()),
    lecture: getState().lecture !== null,
  }))
  const pressed = useRef<HTMLElement>(null)
  const bar = useRef<HTMLDivElement>(null)
  const isExporting = progress !== null
  useEffect(() => {
    if (isExporting) bar.current?.scrollIntoView({ block: 'nearest' })
  }, [isExporting])
  const lecture = lectureHere(getState())
  const whole = parts.lecture ? lecture : null
  const disclosure = { hasNotes: parts.notes && given.hasNotes }
  const end = (): void => {
    // Cancel is about to disappear, and must not take the focus with it.
    if (bar.current?.contains(document.activeElement)) pressed.current?.focus()
    setProgress(null)
  }
  const saveSlides = (button: HTMLElement): void =>
    tasks.start(async (signal) => {
      const report = (message: string, share: number): void => {
        if (!signal.aborted) setProgress({ message, share })
      }
      pressed.current = button
      signal.addEventListener('abort', end)
      report('Loading the exporter…', 0)
      try {
        const { exportLecture, exportLesson } = await import('./deck/export-deck.ts').catch(
          failedToLoad,
        )
        const contents = { hasCases: parts.map, hasAnswers: parts.answers, hasNotes: parts.notes }
        const request = { page, disclosure, ...contents, signal, report }
        return await (whole ? exportLecture(whole, request) : exportLesson(getState(), request))
      } finally {
        if (!signal.aborted) end()
      }
    })
  const print: Task = async (signal) => {
    const { printHandout } = await import('./print-handout.tsx').catch(failedToLoad)
    const { answers, map } = parts
    await printHandout(whole ?? getState(), { page, disclosure, ...parts }, signal)
    const lacksMap = map && !answers && getState().document?.story.some(({ ask }) => ask)
    const reason = lacksMap ? ' It has no cases, because they would answer its questions.' : ''
    const gaps = answers ? '' : ' It marks any step that it leaves out to protect an answer.'
    return `The handout is ready.${gaps}${reason} The print dialog can also save it as a PDF.`
  }
  const tickbox = (label: string, part: keyof typeof parts): ReactElement => (
    <label className="tickbox">
      <input
        type="checkbox"
        checked={parts[part]}
        onChange={({ target }) => setParts({ ...parts, [part]: target.checked })}
      />
      {label}
    </label>
  )
  // A scenario's pages are its actions, which have no questions, notes or cases.
  const isScenario = getState().ownScenario !== null && !lecture
  return (
    <>
      <div className="row" role="group" aria-label="Slides and handout">
        <h3>Slides and handout</h3>
        <Button look="line" onClick={({ currentTarget }) => saveSlides(currentTarget)}>
          Save PowerPoint slides
        </Button>
        <Button look="line" onClick={() => tasks.start(print)}>
          Print a handout
        </Button>
        {isScenario ? null : (
          <div className="export-ticks">
            {lecture ? tickbox('The whole lecture', 'lecture') : null}
            {tickbox('Answers', 'answers')}
            {tickbox('Notes', 'notes')}
            {lecture || canMap(getState()) ? tickbox('“What if?” cases', 'map') : null}
          </div>
        )}
        {reachOf(page) === 'computer' ? <small>Their links need a public address.</small> : null}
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
