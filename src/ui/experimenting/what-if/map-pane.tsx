/** The map's panel: the numbered list of cases, of which the chosen one is open. */

import { type KeyboardEvent, type ReactElement, type ReactNode, useEffect, useRef } from 'react'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import {
  instantsNote,
  lineText,
  type MapLine,
  openedAt,
  withLineNumber,
} from '../../../many-runs/what-if/results/window-list.ts'
import { isTooLong, type MapWindow } from '../../../many-runs/what-if/results/windows.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { bringIntoView } from '../../drawing/controls/keep-in-view.ts'
import { usePrinting } from '../../drawing/controls/use-printing.ts'
import { AnnounceText } from '../../lesson/story/announce.tsx'
import { Prose } from '../../lesson/story/prose.tsx'
import type { AppState } from '../../store/app-state.ts'
import { mapChoice, mapLines, mapRefusal, otherRunNote } from '../../store/changes/what-if.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { chooseWindow } from '../../store/modes/map.ts'
import { placeOf, runModeOf } from '../../store/modes/mode.ts'
import { describeWindow, textOf } from './case-words.ts'
import { KIND_QUESTIONS } from './kinds.ts'
import { LineNumber, triedAt } from './window-marks.tsx'

function Windows({
  line,
  chosen,
}: {
  readonly line: MapLine
  readonly chosen: MapWindow
}): ReactElement {
  const store = useAppStore()
  // The focus stays here after a choice, but a slide remote must still go through the list.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'PageUp' && event.key !== 'PageDown') return
    event.preventDefault()
    store.getState().storyStep(event.key === 'PageUp' ? -1 : 1)
  }
  if (line.windows.length === 1) return <p className="map-windows">{describeWindow(chosen)}</p>
  return (
    <select
      className="map-windows"
      aria-label="Window"
      value={line.windows.indexOf(chosen)}
      onChange={({ target }) => chooseWindow(store, line.windows[Number(target.value)])}
      onKeyDown={onKeyDown}
    >
      {line.windows.map((window, i) => (
        <option key={`${window.point.fault.target} ${window.fromNs}`} value={i}>
          {describeWindow(window)}
        </option>
      ))}
    </select>
  )
}

/** On paper no line can be opened, so each has its text. */
function PrintedCase({ line }: { readonly line: MapLine }): ReactElement | null {
  const text = usePrinting() && textOf(line)
  return text ? (
    <div className="map-case">
      <Prose text={text} />
    </div>
  ) : null
}

function Line({
  line,
  chosen,
}: {
  readonly line: MapLine
  readonly chosen: MapWindow | undefined
}): ReactElement {
  const store = useAppStore()
  const item = useRef<HTMLLIElement>(null)
  const isChosen = chosen !== undefined
  useEffect(() => {
    if (!isChosen) return
    bringIntoView(item.current)
    // Enter must watch the chosen line, and not press the one that was clicked before.
    if (document.activeElement?.matches('.map-line, .map-kinds .btn'))
      item.current?.querySelector('button')?.focus({ preventScroll: true })
  }, [isChosen])
  const { watchChoice } = store.getState()
  const told = chosen ? openedAt(line, chosen) : line
  return (
    <li ref={item} data-result={line.result} aria-current={isChosen}>
      <button
        type="button"
        className="map-line"
        aria-expanded={isChosen}
        // A pointer leaves the chosen line as it is, so that a double click does not leave the map.
        onClick={({ detail }) => {
          if (!isChosen) chooseWindow(store, line.windows[0])
          else if (detail === 0) watchChoice()
        }}
      >
        <LineNumber line={line} />
        <span className="aside">{withLineNumber(line, '')}</span>
        <span className="map-heading">
          {told.heading} <small>({line.word})</small>
        </span>
      </button>
      {chosen ? (
        <div className="map-case">
          {textOf(told, chosen) ? <Prose text={textOf(told, chosen)} /> : null}
          <Windows line={line} chosen={chosen} />
          {triedAt(chosen) ? <p className="map-windows">{triedAt(chosen)}</p> : null}
          {isTooLong(chosen) ? null : (
            <Button look="solid" onClick={movingFocus(watchChoice)}>
              Watch it
            </Button>
          )}
        </div>
      ) : (
        <PrintedCase line={line} />
      )}
    </li>
  )
}

function emptyNote({ faultMap, whatIf, mode }: AppState): string {
  if (faultMap?.points?.length !== 0) return ''
  const missing =
    whatIf.kind === 'lose'
      ? 'The map loses only the messages that its own picture has, and has none to try in this run.'
      : 'The map tries faults only between the events that its own picture has, and has none to try in this run.'
  return placeOf({ mode: runModeOf({ mode }) }) === 'sandbox'
    ? `${missing} This is the map of your Sandbox. Give its machines some work first, or come here from the Lesson.`
    : `${missing} To cause a fault yourself, select a machine in the Lesson.`
}

function spokenChoice(state: AppState): string {
  const choice = mapChoice(state)
  if (!choice) return ''
  const { window } = choice
  const line = openedAt(choice.line, window)
  const place = window.outcome.case === null ? ` ${describeWindow(window)}.` : ''
  return withoutMarks(
    `${lineText(line)}.${place} ${textOf(line, window)} ${triedAt(window)}`.trim(),
  ).replaceAll('**', '')
}

export function MapPane({ children }: { readonly children?: ReactNode }): ReactElement {
  const kind = useApp((s) => s.whatIf.kind)
  const lines = useApp(mapLines)
  const choice = useApp(mapChoice)
  const note = useApp((s) => mapRefusal(s) ?? emptyNote(s))
  const otherRun = useApp(otherRunNote)
  const spoken = useApp((s) => mapRefusal(s) ?? spokenChoice(s))
  return (
    <div className="step-text map-list">
      <h2>{KIND_QUESTIONS[kind]}</h2>
      {children}
      {otherRun ? <p className="told">{otherRun}</p> : null}
      {note ? <p className="told">{note}</p> : null}
      {instantsNote(lines) ? <p className="map-note">{instantsNote(lines)}</p> : null}
      <ol aria-label="Cases">
        {lines.map((line) => (
          <Line
            key={line.key}
            line={line}
            chosen={choice?.line === line ? choice.window : undefined}
          />
        ))}
      </ol>
      <AnnounceText text={spoken} />
    </div>
  )
}
