/** What the gallery shows of the user's own scenarios. Their storage is loaded only if it holds one. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { withRuntime } from '../../site/loading/page-store.ts'
import { part } from '../../site/loading/part.tsx'
import { useAppStore } from '../../store/context.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { readPreference, recallOfLecture } from '../../store/memory.ts'
import { SCENARIO_KEYS } from '../../store/own-scenario.ts'

const ScenarioList = part(() => import('./scenario-list.tsx').then((its) => its.ScenarioList))

export function NewScenarioButton({
  className = '',
}: {
  readonly className?: string
}): ReactElement {
  const store = useAppStore()
  const begin = (): void =>
    withRuntime(store, () =>
      import('./opening.ts').then(
        ({ beginScenario }) => beginScenario(store),
        () => store.getState().notify(loadFailure('The Sandbox')),
      ),
    )
  return (
    <Button look="line" className={className} onClick={begin}>
      New scenario
    </Button>
  )
}

export function OwnScenarios(): ReactElement | null {
  const stored = readPreference(SCENARIO_KEYS.stored) ?? recallOfLecture(SCENARIO_KEYS.unsaved)
  return stored === null ? null : <ScenarioList />
}
