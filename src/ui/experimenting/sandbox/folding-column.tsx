/** The text of a sandbox's column. What is older folds away until the rest fits, and the newest result stays in view. */
import { type PropsWithChildren, type ReactElement, useLayoutEffect, useRef } from 'react'
import { count } from '../../../analysis/wording/numbers.ts'
import { keepInView } from '../../drawing/controls/keep-in-view.ts'
import { useAppStore } from '../../store/context.ts'

/** The values of `data-fold`, in the order in which they go. The number counts back from the newest, which stays. */
const FOLDS = [
  'keeping',
  'row 5',
  'row 4',
  'hint',
  'event 3',
  'event 2',
  'row 3',
  'event 1',
  'row 2',
  'row 1',
]

function fold(column: HTMLElement): void {
  for (const each of column.querySelectorAll<HTMLElement>('[data-fold]')) each.hidden = false
  // The user has asked for a whole list, and scrolls through it.
  if (column.querySelector('[aria-expanded="true"]')) return
  for (const name of FOLDS) {
    if (column.scrollHeight <= column.clientHeight) return
    const older = column.querySelector<HTMLElement>(`[data-fold="${name}"]:not(:focus-within)`)
    if (older) older.hidden = true
  }
}

/** The last line that should be in view, and the row that must be. */
function newestIn(column: HTMLElement): (Element | null)[] {
  if (column.querySelector('[aria-expanded="true"]')) return [null, null]
  const row = column.querySelector('[data-fold="row 0"]')
  return [column.querySelector('.sandbox-events, .fault-effect') ?? row, row]
}

export function FoldingColumn({
  className = '',
  children,
}: PropsWithChildren<{ className?: string }>): ReactElement {
  const store = useAppStore()
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const column = box.current
    if (!column) return
    let followed: (Element | null)[] = []
    let stop: (() => void) | undefined
    const follow = (): void => {
      stop?.()
      followed = newestIn(column)
      const [last, row] = followed
      stop = last ? keepInView(column, last, row ?? undefined) : undefined
    }
    const onChange = (): void => {
      fold(column)
      if (newestIn(column).some((each, i) => each !== followed[i])) follow()
    }
    const [size, content] = [new ResizeObserver(onChange), new MutationObserver(onChange)]
    size.observe(column)
    content.observe(column, {
      childList: true,
      subtree: true,
      characterData: true,
      attributeFilter: ['aria-expanded', 'data-fold'],
    })
    // If the user has scrolled back to read, the column follows again after an action or a rewind.
    const unsubscribe = store.subscribe((now, before) => {
      const hasActed = now.inputs?.interventions.length !== before.inputs?.interventions.length
      if (hasActed || now.cursor.time < before.cursor.time) follow()
    })
    return () => {
      unsubscribe()
      stop?.()
      size.disconnect()
      content.disconnect()
    }
  }, [store])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <div className={`sandbox-text ${className}`} tabIndex={0} ref={box}>
      {children}
    </div>
  )
}

export const allOf = (total: number, noun: string): string =>
  `${total > 1 ? 'All ' : ''}${count(total, noun)}`

/** The heading of a list that folds, with the button that shows all of it. */
export function ListHeader(props: {
  readonly title: string
  /** The button's label. Without one, there is nothing more to show. */
  readonly all: string | undefined
  readonly showsAll: boolean
  readonly onToggle: () => void
  readonly children?: ReactElement | null
}): ReactElement {
  return (
    <header>
      <h2>{props.title}</h2>
      {props.children}
      {props.all ? (
        <button type="button" aria-expanded={props.showsAll} onClick={props.onToggle}>
          {props.all}
        </button>
      ) : null}
    </header>
  )
}
