/** What the selected command caused, with links into the sequence diagram and to the lessons. */

import { type ReactElement, useMemo } from 'react'
import { gallery } from '../../../ui/library.ts'
import type { RunView } from '../../../ui/store/app-state.ts'
import { useAppStore } from '../../../ui/store/context.ts'
import { linkTo } from '../../../ui/store/plain-links.ts'
import { commandEffects } from '../analysis/effects.ts'

export function Effects({
  run,
  command,
}: {
  readonly run: RunView
  readonly command: number
}): ReactElement {
  const store = useAppStore()
  const { trace } = run
  const { sections, lessons } = useMemo(() => commandEffects(run, command), [run, command])
  const show = (record: number): void => {
    store.getState().seek(trace.cursorAfter(record))
    store.getState().select({ entity: trace.nameOf(trace.entity(record)), record })
  }
  return (
    <dl className="terminal-effects">
      <div>
        <dt>Lessons</dt>
        <dd>
          {gallery
            .filter(({ id }) => lessons.includes(id))
            .map((card) => (
              <a key={card.id} href={linkTo(card)}>
                {card.title}
              </a>
            ))}
        </dd>
      </div>
      {sections.map(({ title, items }) => (
        <div key={title}>
          <dt>{title}</dt>
          <dd>
            {items.length === 0
              ? 'none'
              : items.map(({ label, record }) => (
                  <button key={label} type="button" onClick={() => show(record)}>
                    {label}
                  </button>
                ))}
          </dd>
        </div>
      ))}
    </dl>
  )
}
