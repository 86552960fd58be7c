/** The menu of a heading on the stage, which adds or removes a machine of that kind. */
import type { ReactElement } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { Anchor } from '../../drawing/controls/anchor.ts'
import { Popup } from '../../drawing/controls/popup.tsx'
import { hasTyped } from '../../store/changes/faults.ts'
import { countChoices, countOf, setCount } from '../../store/changes/machine-counts.ts'
import { useAppStore } from '../../store/context.ts'

interface Props {
  readonly parameter: string
  readonly anchor: Anchor
}

export function CountMenu({ parameter, ...position }: Props): ReactElement {
  const store = useAppStore()
  const state = store.getState()
  const count = countOf(state, parameter)
  const title = count
    ? `${count.label}: ${count.now}`
    : 'The number of these machines is fixed here.'
  return (
    <Popup
      {...position}
      label={title}
      className="action-menu count-menu"
      focus={['.act']}
      onClose={() => store.setState({ menu: null })}
    >
      <header>
        <p>
          <b>{title}</b>
        </p>
      </header>
      <div className="acts">
        {countChoices(state, parameter).map((choice) => (
          <button
            key={choice.label}
            type="button"
            className="act"
            aria-disabled={choice.limit !== undefined}
            onClick={() => choice.limit ?? setCount(store, choice)}
          >
            {choice.label} <small>{choice.limit}</small>
          </button>
        ))}
      </div>
      {count && hasTyped(state) ? (
        <p>Your commands and faults run again, at the same instants.</p>
      ) : null}
    </Popup>
  )
}

/** The same menus as items of the list, for the keyboard and for a picture without headings. */
export function CountList({ model }: { readonly model: LessonModel }): ReactElement | null {
  const store = useAppStore()
  const state = store.getState()
  const keys = new Set(model.stage?.machines.flatMap(({ countedBy }) => countedBy ?? []))
  const items = [...keys].flatMap((key) => {
    const count = countOf(state, key)
    return count ? (
      <button
        key={key}
        type="button"
        className="act"
        onClick={() => state.openMenu({ count: key, anchor: state.menu?.anchor })}
      >
        {count.label} <small>add or remove</small>
      </button>
    ) : (
      []
    )
  })
  return items.length > 0 ? (
    <div className="acts menu-section" role="group" aria-label="Size of the system">
      {items}
    </div>
  ) : null
}
