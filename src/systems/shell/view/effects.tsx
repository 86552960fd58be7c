/** What the selected command or transaction consists of, with links into the sequence diagram and to the lessons. */

import { type ReactElement, useMemo } from 'react'
import { cardsOf } from '../../../ui/loading/library.ts'
import { useLessonModel } from '../../../ui/picture/use-lesson-model.ts'
import type { RunView } from '../../../ui/store/app-state.ts'
import { useAppStore } from '../../../ui/store/context.ts'
import { linkTo } from '../../../ui/store/links/plain-links.ts'
import { type Effect, effectsOf } from '../analysis/effects.ts'

export function Effects({
  run,
  topic,
}: {
  readonly run: RunView
  readonly topic: string
}): ReactElement {
  const store = useAppStore()
  const { trace } = run
  const topics = useLessonModel(run)?.topics
  const { sections, lessons } = useMemo(
    () => effectsOf(run, topics ?? new Map(), topic),
    [run, topics, topic],
  )
  const show = ({ record, topic: own = topic }: Effect): void => {
    store.getState().seek(trace.cursorAfter(record))
    store.getState().select({ entity: trace.nameOf(trace.entity(record)), record })
    store.setState({ topic: own })
  }
  return (
    <dl className="terminal-effects">
      {sections
        .filter(({ items }) => items.length > 0)
        .map(({ title, items }) => (
          <div key={title}>
            <dt>{title}</dt>
            <dd>
              {items.map((item) => (
                <button key={item.label} type="button" onClick={() => show(item)}>
                  {item.label}
                </button>
              ))}
            </dd>
          </div>
        ))}
      <div>
        <dt>Lessons</dt>
        <dd>
          {cardsOf([...new Set(lessons)]).map((card) => (
            <a key={card.id} href={linkTo(card)}>
              {card.title}
            </a>
          ))}
        </dd>
      </div>
    </dl>
  )
}
