/** Tells a replay's latest actions with their results, and its author's captions. */
import type { ReactElement } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { NONE } from '../../../simulation/trace/record.ts'
import { resultsHere } from '../../experimenting/sandbox/action-results.ts'
import {
  type Listed,
  nameOfRow,
  otherWordsOf,
  resultOfRow,
} from '../../experimenting/sandbox/listed-actions.ts'
import { useListed } from '../../experimenting/sandbox/listed-here.ts'
import { runHere } from '../../experimenting/sandbox/press-rows.ts'
import { comparedWordsHere } from '../../experimenting/sandbox/scenario-lines.ts'
import { Announce } from '../../lesson/story/announce.tsx'
import { useApp } from '../../store/context.ts'
import './replay-controls.css'

export function ReplayCaption(): ReactElement | null {
  const [rows, results] = [useListed(), useApp(resultsHere)]
  const compared = useApp(useShallow(comparedWordsHere))
  const begun = useApp((s) => rows.filter(({ time }) => time <= s.cursor.time).length)
  const isPlaying = useApp((s) => s.playing)
  const trace = useApp((s) => runHere(s)?.trace)
  const past = rows.slice(0, begun)
  const since = past.findLast(({ actions }) => actions.length > 0)?.time ?? 0
  const hasEndedSince = ({ actions }: Listed): boolean =>
    actions.some((action) => {
      const end = results.get(action)?.operation?.end ?? NONE
      return end !== NONE && !!trace && trace.time(end) >= since
    })
  const told = past.flatMap((row) => {
    const result = resultOfRow(row, results, true)
    // An earlier action is told again while it waits, and when it has only just ended.
    const isEarlier = row.time < since
    if (isEarlier && result?.state !== 'waiting' && !hasEndedSince(row)) return []
    const other = otherWordsOf(row, result, compared)
    return { row, result, other, caption: isEarlier ? '' : (row.line?.caption ?? '') }
  })
  const captions = told.flatMap(({ caption }) => caption || []).join(' ')
  const lines = told.filter(
    ({ row, other }) => row.line?.isWait !== true || row.line.isMissing || other,
  )
  if (!captions && lines.length === 0) return null
  const spoken = lines.map(
    ({ row, result, other }) =>
      `${nameOfRow(row)}: ${other ? `Run 1: ${result?.words}; Run 2: ${other}` : (result?.words ?? '')}.`,
  )
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long caption scrolls
    <section className="replay-caption" aria-label="Caption" tabIndex={0}>
      {captions ? <p className="authors-caption">{captions}</p> : null}
      {lines.map(({ row, result, other }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: actions can be equal, and hold no state
        <p key={i}>
          {nameOfRow(row)} → {other ? 'Run 1: ' : null}
          <b data-outcome={result?.state}>{result?.words}</b>
          {other ? (
            <>
              ; Run 2: <strong>{other}</strong>
            </>
          ) : null}
        </p>
      ))}
      <Announce>
        {captions ? <p key={`${since} ${captions}`}>{captions}</p> : null}
        {isPlaying ? null : <p key={`${since} ${spoken}`}>{spoken.join(' ')}</p>}
      </Announce>
    </section>
  )
}
