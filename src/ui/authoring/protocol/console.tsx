/** What the protocol has printed. Each line leads to its instant. */
import { type ReactElement, useState } from 'react'
import { count, groupDigits, moment } from '../../../analysis/wording/numbers.ts'
import { countWhile } from '../../../base/search.ts'
import type { PrintedLine } from '../../../simulation/trace/setup.ts'
import type { RunView } from '../../store/app-state.ts'
import { useAppStore, useSettledCursor } from '../../store/context.ts'
import { jump } from '../../store/playback/lesson-playback.ts'

/** Of a longer list, those around the cursor are shown. */
const MOST_LINES = 200

export function Console({ run }: { readonly run: RunView }): ReactElement | null {
  const [isOpen, setOpen] = useState(false)
  const printed = run.summary?.printed
  if (!printed) return null
  return (
    <details
      className="console"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>Printed lines ({groupDigits(printed.length)})</summary>
      {isOpen ? <Lines run={run} printed={printed} /> : null}
    </details>
  )
}

function Lines({
  run: { trace },
  printed,
}: {
  readonly run: RunView
  readonly printed: readonly PrintedLine[]
}): ReactElement {
  const store = useAppStore()
  const prefix = trace.prefix(useSettledCursor())
  const past = countWhile(printed, ({ record }) => record < prefix)
  const first = Math.max(0, Math.min(past - MOST_LINES / 2, printed.length - MOST_LINES))
  const hidden = printed.length - MOST_LINES
  return (
    <>
      <ol aria-label="Printed lines">
        {printed.slice(first, first + MOST_LINES).map(({ time, node, text, record }, i) => (
          <li key={record} data-future={record >= prefix}>
            <button
              type="button"
              aria-current={first + i === past - 1 ? 'step' : undefined}
              onClick={() => jump(store, trace.cursorAfter(record))}
            >
              <small>{moment(time)}</small> <b>{node}</b> <code>{text}</code>
            </button>
          </li>
        ))}
      </ol>
      {hidden > 0 ? (
        <p className="check-note">
          The list follows the cursor, and omits {count(hidden, 'line')}.
        </p>
      ) : null}
    </>
  )
}
