/** What the menus of a system with a shell add: the lines that they type, and the repair of a stale file server. */
import { type ReactElement, useEffect } from 'react'
import type { Place } from '../../../analysis/faults/fault-menu.ts'
import { repairAdvice, staleServers } from '../../../analysis/sandbox/session-state.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { part } from '../../site/loading/part.tsx'
import type { ActionMenu } from '../../store/action-menu.ts'
import { useAppStore } from '../../store/context.ts'
import { offersShell } from '../../store/modes/shell.ts'
import { Acts } from './faults.tsx'
import { entriesOf, typeFromMenu } from './menu-lines.ts'

export const CommandForm = part(() => import('./command-form.tsx').then((its) => its.CommandForm))

interface Props {
  readonly menu: ActionMenu
  readonly place: Place
  readonly machine: string
}

export function SessionActs({
  menu,
  place: { time, prefix },
  machine,
}: Props): ReactElement | null {
  const store = useAppStore()
  const state = store.getState()
  const model = lessonModelOf(state.run)
  const hasShell = offersShell(state) && !state.challenge
  useEffect(() => {
    // The form reports a failure when it is opened.
    if (hasShell) CommandForm.ahead().catch(() => {})
  }, [hasShell])
  if (!model || !hasShell) return null
  if (staleServers(model, prefix).includes(machine)) {
    const intervention = { time, action: 'reboot', target: machine } as const
    return (
      <>
        <p>{repairAdvice(model, machine, prefix)}</p>
        <Acts choices={[{ label: 'Restart it', vain: null, intervention }]} />
      </>
    )
  }
  return (
    <div className="acts operations">
      {entriesOf(state, machine, time).map((entry) => (
        <button
          key={entry.label}
          type="button"
          className="act"
          onClick={() =>
            'form' in entry
              ? store.setState({ menu: { ...menu, form: entry.form } })
              : typeFromMenu(store, menu, machine, entry)
          }
        >
          {entry.label}
        </button>
      ))}
    </div>
  )
}
