/** The button that types the author's command. */
import type { ReactElement } from 'react'
import { Button } from '../../../ui/controls/button.tsx'
import type { AppState } from '../../../ui/store/app-state.ts'
import { useApp, useAppStore } from '../../../ui/store/context.ts'
import { shellHosts } from '../../../ui/store/modes/shell.ts'
import { shownState } from '../../../ui/store/runs/held.ts'
import { type TerminalState, terminalRecords, terminalState } from '../analysis/screen.ts'

/** The first workstation that is up at the cursor. */
function firstTerminal(
  state: AppState,
): { host: string; status: TerminalState['status'] } | undefined {
  const { run, cursor } = shownState(state)
  if (!run) return undefined
  const prefix = run.trace.prefix(cursor)
  const records = terminalRecords(run.trace).filter(({ index }) => index < prefix)
  return shellHosts(run)
    .map((host) => ({ host, status: terminalState(records, host).status }))
    .find(({ status }) => status !== 'down')
}

export function SessionButton(): ReactElement | null {
  const store = useAppStore()
  const button = useApp((s) => s.document?.sessionButton)
  if (!button) return null
  const press = (): void => {
    const state = store.getState()
    const terminal = firstTerminal(state)
    if (!terminal)
      return state.notify({ sentence: 'Every workstation is down. Click one to restart it.' })
    if (terminal.status === 'busy')
      return state.notify({
        sentence: `${terminal.host} is still running a command. Wait for it, or press Skip ahead.`,
      })
    state.listSuggestions(false)
    state.typeLine(terminal.host, button.text)
  }
  return (
    <Button look="solid" onClick={press}>
      {button.label}
    </Button>
  )
}
