/** The side column inside a level: what the level is, what has happened so far, and the ways down and up. */
import { type ReactElement, useLayoutEffect, useRef } from 'react'
import type { Level } from '../../../analysis/inside/level.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { LaterActions } from '../../experimenting/sandbox/pending-actions.tsx'
import { SandboxButtons } from '../../experimenting/sandbox/sandbox-buttons.tsx'
import { returnLabel } from '../../lesson/story/return-label.ts'
import { cardsOf } from '../../site/loading/library.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { goBack, levelBehind } from '../../store/inside/entering.ts'
import { findLevel, levelHere } from '../../store/inside/level-here.ts'
import { isAtLevelEnd, seekInLevel } from '../../store/inside/level-playback.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { shownState } from '../../store/runs/held.ts'
import { Fields, MachineTable, TimeShares } from './level-facts.tsx'
import { LookInsideButton } from './look-inside-button.tsx'
import './inside.css'

function countHappened({ run, cursor }: AppState, { events }: Level): number {
  const prefix = run?.trace.prefix(cursor) ?? 0
  return events.filter(({ at }) => at < prefix).length
}

function TableAtCursor({ tables = [] }: Pick<Level, 'tables'>): ReactElement | null {
  const table = useApp((s) => {
    const { run, cursor } = shownState(s)
    return latest(tables, run?.trace.prefix(cursor) ?? 0)
  })
  return table ? <MachineTable {...table} /> : null
}

function LevelText({ level }: { readonly level: Level }): ReactElement {
  const count = useApp((s) => countHappened(shownState(s), level))
  const isOver = useApp((s) => shownState(s).cursor.time >= level.to)
  const awaitsAnswer = useApp((s) => isAtLevelEnd(shownState(s))) && !isOver
  const isPresented = useApp((s) => s.presenting)
  const store = useAppStore()
  const seek = (record: number): void => {
    const { run, held } = store.getState()
    if (run && !held) seekInLevel(store, run.trace.time(record))
  }
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (count > 0 || isOver) box.current?.scrollTo({ top: box.current.scrollHeight })
  }, [count, isOver])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <div ref={box} className="level-text" tabIndex={0}>
      {isPresented ? null : (
        <p>
          <Bold text={level.about} />
        </p>
      )}
      <Fields fields={level.fields} />
      <ol aria-label="So far">
        {level.events.slice(isPresented ? Math.max(0, count - 2) : 0, count).map(({ at, text }) => (
          <li key={`${at} ${text}`}>
            <button type="button" title="Go to this instant" onClick={() => seek(at)}>
              <Bold text={text} />
            </button>
          </li>
        ))}
      </ol>
      {isOver ? <TimeShares shares={level.shares} /> : null}
      {awaitsAnswer ? <p>The rest comes after the lesson’s question. Answer that first.</p> : null}
    </div>
  )
}

function LessonLink({ level }: { readonly level: Level }): ReactElement | null {
  const lesson = useApp((s) => {
    const happened = level.events.slice(0, countHappened(shownState(s), level))
    return happened.findLast((each) => each.lesson)?.lesson ?? level.lesson
  })
  const isOffered = useApp((s) => !s.embed && !s.presenting && s.document?.id !== lesson)
  const [card] = lesson && isOffered ? cardsOf([lesson]) : []
  return card ? (
    <a className="level-lesson" href={linkTo(card)}>
      Lesson: {card.title}
    </a>
  ) : null
}

function backLabel(state: AppState): string {
  const behind = findLevel(state, levelBehind(state))
  return behind ? `Back to “${behind.label}”` : returnLabel(state)
}

/** Later lines are the rule inside an earlier command, so only actions within the level are listed. */
const hasLaterAction = ({ inputs, cursor }: AppState, level: Level | undefined): boolean =>
  !!inputs?.interventions.some(({ time }) => cursor.time < time && time < (level?.to ?? 0))

export function LevelPanel(): ReactElement {
  const store = useAppStore()
  const level = useApp((s) => levelHere(shownState(s)))
  const back = useApp((s) => backLabel(shownState(s)))
  const isSandbox = useApp((s) => placeOf(s) === 'sandbox')
  const listsActions = useApp((s) => hasLaterAction(s, level))
  const buttons = useRef<HTMLDivElement>(null)
  // The column's own button has gone with its panel, and Enter should go on down.
  useLayoutEffect(() => {
    if (document.hasFocus() && document.activeElement === document.body)
      buttons.current?.querySelector<HTMLElement>('button + button')?.focus({ preventScroll: true })
  }, [])
  return (
    <>
      <h2 className="level-title">{level?.title ?? 'Simulating…'}</h2>
      {level ? <LevelText key={level.name} level={level} /> : null}
      {listsActions ? <LaterActions /> : null}
      <TableAtCursor tables={level?.tables} />
      {level ? <LessonLink level={level} /> : null}
      <div ref={buttons} className="foot level-buttons">
        <Button look="line" className="level-button" onClick={() => goBack(store)}>
          <span>{back}</span>
        </Button>
        <LookInsideButton />
      </div>
      {isSandbox ? <SandboxButtons /> : null}
    </>
  )
}
