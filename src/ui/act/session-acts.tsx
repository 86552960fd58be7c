/** What the menus of a system with a shell add: a workstation's commands, a processor's migration, and the repair of a stale file server. */
import type { ReactElement } from 'react'
import type { Place } from '../../analysis/faults/fault-menu.ts'
import { occupyingLine, repairAdvice, staleServers } from '../../analysis/sandbox/session-state.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import { endHeldPlayback, instantOnScreen } from '../store/action-menu.ts'
import { commandsHere } from '../store/changes/offered-commands.ts'
import { useAppStore } from '../store/context.ts'
import { offersShell, ownHosts } from '../store/modes/shell.ts'
import { isDown } from './asking.ts'
import { Acts } from './faults.tsx'
import { jobToStop, migrationOf, runCommand, stopJob } from './session-commands.ts'

interface Props {
  readonly place: Place
  readonly machine: string
}

export function SessionActs({ place: { time, prefix }, machine }: Props): ReactElement | null {
  const store = useAppStore()
  const state = store.getState()
  const model = lessonModelOf(state.run)
  if (!state.run || !model || !offersShell(state) || state.challenge) return null
  if (staleServers(model, prefix).includes(machine)) {
    const intervention = { time, action: 'reboot', target: machine } as const
    return (
      <>
        <p>{repairAdvice(model, machine, prefix)}</p>
        <Acts choices={[{ label: 'Restart it', vain: null, intervention }]} />
      </>
    )
  }
  // A line is typed at the instant on screen, whereas a lane's menu may be about another.
  const canType = time === instantOnScreen(state) && !isDown(state, machine, time)
  if (!canType) return null
  const item = (label: string, action: () => void): ReactElement => (
    <button
      key={label}
      type="button"
      className="act"
      onClick={() => {
        endHeldPlayback(store)
        store.setState({ menu: null })
        action()
      }}
    >
      {label}
    </button>
  )
  const migration = migrationOf(state, machine)
  if (migration)
    return (
      <div className="acts operations">
        {item(migration.label, () => runCommand(store, migration))}
      </div>
    )
  if (!ownHosts(state.run).includes(machine)) return null
  const job = jobToStop(state, machine)
  const commands = occupyingLine(model, machine, prefix) ? [] : commandsHere(state)
  return (
    <div className="acts operations">
      {job ? item(`Stop “${job.line}”`, () => stopJob(store, machine)) : null}
      {commands.map((each) => item(each.label, () => runCommand(store, each, machine)))}
    </div>
  )
}
