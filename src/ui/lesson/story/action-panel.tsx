/** The panels that only an action of the user brings. They load after a lesson's first picture. */

import type { ReactElement } from 'react'
import { TextColumn } from '../../authoring/scenario-text/parts.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { DemonstrationPane } from '../../experimenting/experiment/demonstration-pane.tsx'
import { ExperimentPane, WatchPane } from '../../experimenting/experiment/experiment-pane.tsx'
import { AccountPanel } from '../../experimenting/sandbox/account-panel.tsx'
import { OperationsPanel } from '../../experimenting/sandbox/operations-panel.tsx'
import { ShellPanel } from '../../experimenting/sandbox/shell-panel.tsx'
import { useApp } from '../../store/context.ts'
import { showsEditor } from '../../store/editing-text.ts'
import { LevelPanel } from '../../views/inside/level-panel.tsx'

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
  // `showsEditor` also depends on the window.
  useIsNarrow()
  return useApp((s) => showsEditor(s)) && name !== 'level' ? <TextColumn /> : <Panel />
}
