/** What the side column shows in each mode. */

import type { ComponentType, ReactElement } from 'react'
import { DemonstrationPane } from '../experiment/demonstration-pane.tsx'
import { ExperimentPane, WatchPane } from '../experiment/experiment-pane.tsx'
import { LevelPanel } from '../inside/level-panel.tsx'
import { useShowsFields } from '../lecture/outline-form.ts'
import { part } from '../loading/part.tsx'
import { loadWhatIf } from '../loading/parts.ts'
import { AccountPanel } from '../sandbox/account-panel.tsx'
import { OperationsPanel } from '../sandbox/operations-panel.tsx'
import { ShellPanel } from '../sandbox/shell-panel.tsx'
import { isChangedHere } from '../store/changes/faults.ts'
import { useApp } from '../store/context.ts'
import { demonstrationHere, type Mode } from '../store/modes/mode.ts'
import { Challenge, Draft } from './activity.tsx'
import { StoryPane } from './story-pane.tsx'

export const MapPane = part(() => loadWhatIf().then((module) => module.MapPane))

const WordsPane = part(
  () => import('../lecture/words-pane.tsx').then((its) => its.WordsPane),
  <StoryPane />,
)

const CorrectionPane = part(() =>
  import('../lecture/correction-pane.tsx').then((its) => its.CorrectionPane),
)

function DraftOrCorrection(): ReactElement {
  return useApp((s) => s.lecture) ? <CorrectionPane /> : <Draft />
}

/** In a lecturer's own lecture, the words of a page can be typed over. */
function StoryOrWords(): ReactElement {
  const mayBeOwn = useApp((s) => s.lecture?.id !== undefined && s.mode.kind !== 'answer')
  return useShowsFields() && mayBeOwn ? <WordsPane /> : <StoryPane />
}

/** If the run cannot be explained, the story stays. */
function ExplanationOrStory(): ReactElement {
  const Pane = useApp(demonstrationHere) ? DemonstrationPane : ExperimentPane
  return useApp(isChangedHere) ? <Pane /> : <StoryPane />
}

const PANELS: Readonly<Record<Mode['kind'], ComponentType>> = {
  story: StoryOrWords,
  answer: StoryOrWords,
  takeaway: StoryOrWords,
  experiment: ExplanationOrStory,
  operations: OperationsPanel,
  account: AccountPanel,
  shell: ShellPanel,
  map: MapPane,
  watch: WatchPane,
  challenge: Challenge,
  draft: DraftOrCorrection,
  code: ExplanationOrStory,
}

export function ModePanel(): ReactElement {
  const Panel = useApp(({ mode, inside }) => (inside ? LevelPanel : PANELS[mode.kind]))
  return <Panel />
}
