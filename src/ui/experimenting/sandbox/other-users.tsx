/** The switch that seats simulated users at the other workstations. What they do loads only when it is on. */
import type { ReactElement } from 'react'
import { part } from '../../site/loading/part.tsx'
import { isAmongOtherUsers, offersOtherUsers } from '../../store/changes/other-users.ts'
import { setOtherUsers } from '../../store/changes/parameter-actions.ts'
import { useApp, useAppStore } from '../../store/context.ts'

const UsersReport = part(() => import('./users-report.tsx').then((its) => its.UsersReport))

export function OtherUsers(): ReactElement | null {
  const store = useAppStore()
  const isOn = useApp(isAmongOtherUsers)
  if (!useApp(offersOtherUsers)) return null
  return (
    <section className="other-users" data-on={isOn}>
      <h2>
        <button
          type="button"
          role="switch"
          aria-checked={isOn}
          title="Simulated users work at the other workstations."
          onClick={() => setOtherUsers(store, !isOn)}
        >
          Other users
          <span aria-hidden="true">{isOn ? 'on' : 'off'}</span>
        </button>
      </h2>
      {isOn ? <UsersReport /> : null}
    </section>
  )
}
