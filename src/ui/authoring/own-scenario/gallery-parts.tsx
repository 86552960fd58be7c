/** What the gallery shows of the user's own scenarios. Their storage is loaded only if it holds one. */
import { type ReactElement, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { part } from '../../site/loading/part.tsx'
import { hasStoredScenarios } from '../../store/own-scenario.ts'

const ScenarioList = part(() => import('./scenario-list.tsx').then((its) => its.ScenarioList))
export const ScenarioChooser = part(() =>
  import('./chooser.tsx').then((its) => its.ScenarioChooser),
)

export function NewScenarioButton({
  className = '',
}: {
  readonly className?: string
}): ReactElement {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button look="line" className={className} onClick={() => setOpen(true)}>
        New scenario
      </Button>
      {isOpen ? <ScenarioChooser onClose={() => setOpen(false)} /> : null}
    </>
  )
}

export function OwnScenarios(): ReactElement | null {
  return hasStoredScenarios() ? <ScenarioList /> : null
}
