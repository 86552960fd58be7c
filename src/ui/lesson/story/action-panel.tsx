/** The panels that only an action of the user brings. They load after a lesson's first picture. */

import type { ReactElement } from 'react'
import { DemonstrationPane } from '../experiment/demonstration-pane.tsx'
import { ExperimentPane, WatchPane } from '../experiment/experiment-pane.tsx'
import { LevelPanel } from '../inside/level-panel.tsx'
import { AccountPanel } from '../sandbox/account-panel.tsx'
import { OperationsPanel } from '../sandbox/operations-panel.tsx'
import { ShellPanel } from '../sandbox/shell-panel.tsx'

const PANELS = {
  demonstration: DemonstrationPane,
  experiment: ExperimentPane,
  watch: WatchPane,
  level: LevelPanel,
  account: AccountPanel,
  operations: OperationsPanel,
  shell: ShellPanel,
}

export function ActionPanel({ name }: { readonly name: keyof typeof PANELS }): ReactElement {
  const Panel = PANELS[name]
  return <Panel />
}
