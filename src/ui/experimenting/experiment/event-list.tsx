/** Numbered events in time order. The list follows the cursor, and choosing a line shows its event. */
import { type ReactElement, type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import type { Cause } from '../../../explanation/explanation.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { keepInView } from '../../drawing/controls/keep-in-view.ts'
import { useApp } from '../../store/context.ts'
import { isByUser } from '../../store/pictures/experiment-focus.ts'
import './experiment.css'

interface Props {
  readonly label: string
  readonly lines: readonly Cause[]
  /** How many lines have happened at the cursor. */
  readonly happened?: number
  /** Repeats are counted up to this record, so that the words and the picture describe the same instant. */
  readonly countedUntil: RecordIndex
  /** Whether the first line that the lesson did not schedule stays in view, even if the line at the cursor then does not. */
  readonly isAtTop?: boolean
  readonly onChoose?: ((record: RecordIndex) => void) | undefined
}

function Line({
  line,
  countedUntil,
  onChoose,
}: Pick<Props, 'countedUntil' | 'onChoose'> & { readonly line: Cause }): ReactElement {
  const [isOpen, setOpen] = useState(false)
  const repeats = line.repeats?.filter(({ at }) => at < countedUntil) ?? []
  const isExact = repeats.every(({ sentence }) => sentence === line.sentence)
  const count = isExact && repeats.length > 0 ? ` (${repeats.length + 1}\u00a0times)` : ''
  const isScheduled = useApp((s) => line.isGiven && !isByUser(s, line))
  const origin = line.isRedirected
    ? 'A fault from the lesson now strikes here: '
    : 'Already scheduled: '
  const said = (at: RecordIndex, text: string): ReactNode =>
    onChoose ? (
      <button type="button" onClick={() => onChoose(at)}>
        <Bold text={text} />
      </button>
    ) : (
      <Bold text={text} />
    )
  return (
    <div>
      {said(line.end ?? line.at, `${isScheduled ? origin : ''}${line.sentence}${count}`)}
      {isExact ? null : (
        <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>{repeats.length} more like this</summary>
          {isOpen &&
            repeats.map(({ at, sentence }) => (
              <p key={`${at} ${sentence}`}>{said(at, sentence)}</p>
            ))}
        </details>
      )}
    </div>
  )
}

export function EventList({
  label,
  lines,
  happened,
  isAtTop,
  ...props
}: Props): ReactElement | null {
  const list = useRef<HTMLOListElement>(null)
  useLayoutEffect(() => {
    const box = list.current
    const current = box?.children[Math.min(happened ?? 0, lines.length) - 1]
    if (!box || !current) return
    const first =
      box.children[
        Math.max(
          0,
          lines.findIndex(({ isGiven }) => !isGiven),
        )
      ]
    return keepInView(box, current, isAtTop ? first : undefined)
  }, [happened, lines, isAtTop])
  if (lines.length === 0) return null
  return (
    <ol className="causes event-list" aria-label={label} ref={list}>
      {lines.map((line, i) => (
        <li
          key={line.number}
          data-fault={line.isFault}
          data-quiet={line.isQuiet}
          data-later={i >= (happened ?? lines.length)}
          aria-current={i + 1 === happened ? 'step' : undefined}
        >
          <i aria-hidden="true">{line.number}</i>
          <Line line={line} {...props} />
        </li>
      ))}
    </ol>
  )
}
