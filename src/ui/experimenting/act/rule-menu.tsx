/** The menu of one of the protocol's rules. */
import type { ReactElement } from 'react'
import type { Demonstration } from '../../../sharing/links/state.ts'
import { ruleLabel, rulesIn } from '../../../simulation/trace/run-rules.ts'
import type { Anchor } from '../../drawing/controls/anchor.ts'
import { Popup } from '../../drawing/controls/popup.tsx'
import { demonstrate } from '../../store/changes/demonstration.ts'
import { useAppStore } from '../../store/context.ts'
import { hasStory } from '../../store/scenario.ts'

interface Props {
  readonly id: string
  readonly anchor: Anchor
}

/** A rule is as wide as its column, so a menu beside it would be far from the pointer. */
const SIDES = ['bottom', 'top'] as const

export function RuleMenu({ id, anchor }: Props): ReactElement | null {
  const store = useAppStore()
  const state = store.getState()
  const rule = rulesIn(state.run?.setup.rules).find((each) => each.id === id)
  if (!rule) return null
  const title = ruleLabel(rule)
  // The focus goes to the side column, which has the demonstration's words and buttons.
  const begin = (kind: Demonstration['kind']): void => {
    document.querySelector<HTMLElement>('.story')?.focus({ preventScroll: true })
    demonstrate(store, { rule: id, kind })
  }
  const item = (label: string, kind: Demonstration['kind']): ReactElement => (
    <button type="button" className="act" onClick={() => begin(kind)}>
      {label}
    </button>
  )
  return (
    <Popup
      anchor={anchor}
      sides={SIDES}
      label={title}
      className="action-menu"
      onClose={() => store.setState({ menu: null })}
    >
      <header>
        <p>
          <b>{title}</b>
        </p>
      </header>
      {hasStory(state) ? (
        <div className="acts">
          {rule.isNeeded ? item('Why is it needed?', 'without') : null}
          {item('Show it happen', 'example')}
        </div>
      ) : (
        <p>The lesson has runs that show this rule.</p>
      )}
    </Popup>
  )
}
