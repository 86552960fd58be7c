/** The terminal, in a scenario that has a shell. */
import type { ReactNode } from 'react'
import { loadTerminal } from '../../registry/views.ts'
import { SHELL_PROGRAM } from '../../trace/terminal.ts'
import { part } from '../loading/part.tsx'
import type { AppState } from '../store/app-state.ts'
import { useApp } from '../store/context.ts'
import { stepHere } from '../store/predictions.ts'
import { isInSession } from '../store/typing.ts'
import { useOpening } from './try-it.tsx'

const Terminal = part(async () => (await loadTerminal()).Terminal)

export const hasShell = ({ run, document }: AppState): boolean =>
  run !== null && (document?.processes.some(({ program }) => program === SHELL_PROGRAM) ?? false)

/** Whether the user is typing or looking into a command, or the step suggests a command. The opening's has its own button. */
export function useNeedsTerminals(): boolean {
  const isInUse = useApp((s) => isInSession(s) || s.topic !== null)
  const suggestsCommand = useApp(
    (s) => !s.finished && !!stepHere(s)?.suggestions?.some((each) => 'text' in each),
  )
  const opening = useOpening()
  return isInUse || (suggestsCommand && !opening)
}

export function SystemPanels({ hidden = false }: { readonly hidden?: boolean }): ReactNode {
  return (
    useApp(hasShell) && (
      <div className="system-panel" hidden={hidden}>
        <Terminal />
      </div>
    )
  )
}
