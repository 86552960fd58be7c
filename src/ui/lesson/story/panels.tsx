/** What the side column shows in each mode. */

import type { ReactElement } from 'react'
import { ActionPanel } from '../../site/loading/idle-parts.ts'
import { part } from '../../site/loading/part.tsx'
import { loadWhatIf } from '../../site/loading/parts.ts'
import { isChangedHere } from '../../store/changes/faults.ts'
import { useApp } from '../../store/context.ts'
import { demonstrationHere, type Mode } from '../../store/modes/mode.ts'
import { useShowsFields } from '../../teaching/lecture/outline-form.ts'
import { Challenge, Draft } from './activity.tsx'
import { StoryPane } from './story-pane.tsx'
// The styles of `ActionPanel` load with the screen's, which override some of them.
import '../../experimenting/sandbox/sandbox.css'

export const MapPane = part(() => loadWhatIf().then((module) => module.MapPane))

const WordsPane = part(
  () => import('../../teaching/lecture/words-pane.tsx').then((its) => its.WordsPane),
  <StoryPane />,
)

const CorrectionPane = part(() =>
  import('../../teaching/lecture/correction-pane.tsx').then((its) => its.CorrectionPane),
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
  const name = useApp(demonstrationHere) ? 'demonstration' : 'experiment'
  return useApp(isChangedHere) ? <ActionPanel name={name} /> : <StoryPane />
}

const PANELS: Readonly<Record<Mode['kind'], ReactElement>> = {
  story: <StoryOrWords />,
  answer: <StoryOrWords />,
  takeaway: <StoryOrWords />,
  experiment: <ExplanationOrStory />,
  operations: <ActionPanel name="operations" />,
  account: <ActionPanel name="account" />,
  shell: <ActionPanel name="shell" />,
  map: <MapPane />,
  watch: <ActionPanel name="watch" />,
  challenge: <Challenge />,
  draft: <DraftOrCorrection />,
  code: <ExplanationOrStory />,
}

const LEVEL_PANEL = <ActionPanel name="level" />

export function ModePanel(): ReactElement {
  return useApp(({ mode, inside }) => (inside ? LEVEL_PANEL : PANELS[mode.kind]))
}
