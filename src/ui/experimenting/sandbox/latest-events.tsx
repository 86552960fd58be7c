/** The latest few events of a sandbox with their reasons, and the whole list behind one press. */

import { type ReactElement, useState } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { missedActions } from '../../../analysis/sandbox/action-results.ts'
import { type EventLine, eventLinesOf } from '../../../analysis/sandbox/event-lines.ts'
import { countBelow, countWhile } from '../../../base/search.ts'
import { readyNs } from '../../../scenario/document/by-hand.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { allOf, ListHeader } from './folding-column.tsx'
import { rowsHere } from './press-rows.ts'
import './sandbox.css'

const NO_LINES: readonly EventLine[] = []
const lists = new WeakMap<LessonModel, readonly EventLine[]>()

function linesHere(state: AppState): readonly EventLine[] {
  const shown = shownState(state)
  const { run } = shown
  const model = lessonModelOf(run)
  if (!run || !model || placeOf(shown) !== 'sandbox') return NO_LINES
  const { interventions: all = run.inputs.interventions, given = 0 } = run
  // The system's start lies before the user's part of the run, where the slider does not reach.
  const fromNs = shown.document ? readyNs(shown.document, run.inputs) : 0
  const lines =
    lists.get(model) ??
    eventLinesOf(model, { all, given, missed: missedActions(run) }).filter(
      ({ cursor }) => cursor.time >= fromNs,
    )
  lists.set(model, lines)
  return lines
}

export function prefixOnScreen(state: AppState): number {
  const { run, cursor } = shownState(state)
  return run?.trace.prefix(cursor) ?? 0
}

function countHappened(state: AppState): number {
  const prefix = prefixOnScreen(state)
  return countWhile(linesHere(state), (line) => line.prefix <= prefix)
}

export const eventsSoFar = (state: AppState): EventLine[] =>
  linesHere(state).slice(0, countHappened(state))

/** What a screen reader hears of a sandbox. A fault is announced as it is made, and a shell's caption tells of its decisions. */
export function spokenEvents(state: AppState): EventLine[] {
  if (!hasClock(state)) return []
  const isShell = state.mode.kind === 'shell'
  return eventsSoFar(state).filter(({ kind }) => (isShell ? kind === 'result' : kind !== 'action'))
}

function Line({ line, age }: { readonly line: EventLine; readonly age: number }): ReactElement {
  const { seek } = useAppStore().getState()
  const times = useApp((s) => 1 + countBelow(line.repeats, prefixOnScreen(s)))
  return (
    <li data-kind={line.kind} data-fold={`event ${age}`}>
      <button type="button" title="Go to this event" onClick={() => seek(line.cursor)}>
        <Bold text={`${line.sentence}${times > 1 ? ` (${times}\u00a0times)` : ''}`} />
      </button>
    </li>
  )
}

export function LatestEvents({ most = 4 }: { readonly most?: number }): ReactElement | null {
  const lines = useApp(linesHere)
  const happened = useApp(countHappened)
  const rows = useApp(rowsHere)
  const [showsAll, setShowsAll] = useState(false)
  const first = showsAll ? 0 : Math.max(0, happened - most)
  // Every result has its row, and only the whole list repeats what the rows say.
  const told = rows.flatMap(({ reasons }) => reasons)
  const isTold = ({ kind, sentence }: EventLine): boolean =>
    !showsAll && (kind === 'result' || told.includes(sentence))
  const shown = lines
    .slice(first, happened)
    .flatMap((line, i) => (isTold(line) ? [] : { line, place: first + i }))
  const isCompared = useApp((s) => s.other !== null)
  if (happened === 0) return null
  return (
    <section className="sandbox-events" aria-label="Events">
      <ListHeader
        title={isCompared ? 'Events of Run 1' : 'Events'}
        all={allOf(happened, 'event')}
        showsAll={showsAll}
        onToggle={() => setShowsAll(!showsAll)}
      />
      <ol>
        {shown.map(({ line, place }, i) => (
          <Line key={place} line={line} age={shown.length - 1 - i} />
        ))}
      </ol>
    </section>
  )
}
