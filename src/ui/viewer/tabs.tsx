/** Chooses the picture: the diagram or the shell's figures, the timeline, or the wire. */
import type { ReactElement } from 'react'
import { Button } from '../controls/button.tsx'
import type { AppState } from '../store/app-state.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { stepFocus } from '../store/pictures/step-focus.ts'
import { hasWire, tabHere } from '../store/runs/on-screen.ts'
import { hasShell } from '../story/system-panels.tsx'
import { TimelineButtons } from '../timeline/buttons.tsx'

const SHELL_FIGURES: Readonly<Record<string, string>> = {
  sequence: 'Messages',
  activity: 'Activity',
  replicas: 'Files',
}

export function Tabs(): ReactElement {
  const { setState } = useAppStore()
  const tab = useApp(tabHere)
  const isWired = useApp(hasWire)
  const figures = useApp(hasShell) ? SHELL_FIGURES : undefined
  const figure = useApp((s) => figures && stepFocus(s).figures?.[0])
  const button = (label: string, isOn: boolean, change: Partial<AppState>): ReactElement => (
    <Button key={label} aria-pressed={isOn} onClick={() => setState(change)}>
      {label}
    </Button>
  )
  return (
    <div className="tabs" role="group" aria-label="Picture">
      {figures
        ? Object.entries(figures).map(([name, label]) =>
            button(label, tab === 'diagram' && name === (figure ?? 'sequence'), {
              tab: 'diagram',
              figure: name,
            }),
          )
        : button('Diagram', tab === 'diagram', { tab: 'diagram', figure: null })}
      {button('Timeline', tab === 'timeline', { tab: 'timeline' })}
      {isWired ? button('Wire', tab === 'wire', { tab: 'wire' }) : null}
      {tab === 'diagram' ? null : <TimelineButtons />}
    </div>
  )
}
