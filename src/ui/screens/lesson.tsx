/** The screen of a scenario, which is also the presentation and the embedded view. */

import { type CSSProperties, type ReactElement, useEffect, useState } from 'react'
import { Button } from '../drawing/controls/button.tsx'
import { useIsNarrow } from '../drawing/controls/use-narrow.ts'
import { ActionMenu } from '../experimenting/act/action-menu.tsx'
import { ChallengeGoal } from '../lesson/story/activity.tsx'
import { LessonPanel } from '../lesson/story/lesson-panel.tsx'
import { scrollToPicture } from '../lesson/story/page-scrolling.ts'
import { introducesRules } from '../lesson/story/skip-rules.tsx'
import {
  hasShell,
  SystemPanels,
  useNeedsTerminals,
  useSideTerminals,
  useTerminalTab,
  useUsersTab,
} from '../lesson/story/system-panels.tsx'
import { TopBar } from '../site/chrome/top-bar.tsx'
import { part } from '../site/loading/part.tsx'
import { loadWhatIf } from '../site/loading/parts.ts'
import { showsMap } from '../store/changes/what-if.ts'
import { useApp } from '../store/context.ts'
import { showsCode, showsVariables } from '../store/scenario.ts'
import { isAtReview } from '../store/story/review.ts'
import { useOutlineForm } from '../teaching/lecture/outline-form.ts'
import { Inspector } from '../views/inspector/lazy.ts'
import { LessonBar } from '../views/transport/lesson-bar.tsx'
import { Picture } from '../views/viewer/picture.tsx'
import { WithWords } from '../views/viewer/picture-words.tsx'
import { declaredShare, phoneGrowth, SESSION_GROWTH } from '../views/viewer/stage-share.ts'
import { TabDescription, Tabs } from '../views/viewer/tabs.tsx'
import { usePhonePart } from '../views/viewer/use-phone-part.ts'
import { usePointerActivity, usePresentation } from './use-presentation.ts'
import './lesson-screen.css'
import './story-column.css'
import './presentation.css'
import './terminals.css'
import './embed.css'
import './narrow.css'
import './current-sentence.css'
import './shell-phone.css'

const CodePanel = part(() =>
  import('../authoring/protocol/code-panel.tsx').then((its) => its.CodePanel),
)
const Variables = part(() =>
  import('../authoring/protocol/variables.tsx').then((its) => its.Variables),
)
const OutlinePane = part(() =>
  import('../teaching/lecture/outline-pane.tsx').then((its) => its.OutlinePane),
)

export const MapPicture = part(() => loadWhatIf().then((its) => its.MapPicture))

export function Lesson(): ReactElement {
  const mode = useApp((s) => (s.presenting ? 'presentation' : s.embed ? 'embed' : 'page'))
  const outline = useOutlineForm()
  const mayBeStored = useApp((s) => s.lecture?.id !== undefined && mode === 'page')
  const isMap = useApp(showsMap)
  const kind = useApp((s) => s.mode.kind)
  const isReview = useApp((s) => isAtReview(s) && s.pane === 'story' && !s.menu && !s.selection)
  const isAtRules = useApp(introducesRules)
  const isInside = useApp((s) => s.inside !== null)
  const isCode = useApp(showsCode)
  const hasVariables = useApp(showsVariables) && !isMap
  const hasDocument = useApp((s) => s.document !== null)
  const floats = useApp(({ selection, pane }) => {
    if (!selection || pane !== 'story') return selection !== null && pane === 'run'
    // The panel beside the code describes a selected message itself.
    return isCode && !selection.entity.includes('/')
  })
  usePresentation()
  const isPointing = usePointerActivity(mode === 'presentation')
  const needsTerminals = useNeedsTerminals()
  const foldsTerminals = useApp((s) => s.presenting && hasShell(s)) && !needsTerminals && !isMap
  const hasSideTerminals = useSideTerminals()
  const [wantsTerminals, setWantsTerminals] = useState(false)
  const isShellPhone = useTerminalTab() && !isMap
  const step = useApp((s) => (s.mode.kind === 'story' ? s.pinned : null))
  // On a phone, the terminal would cover the next step's chart.
  useEffect(() => {
    if (isShellPhone && step !== null) setWantsTerminals(false)
  }, [isShellPhone, step])
  const terminalTab = isShellPhone
    ? { isShown: wantsTerminals, show: setWantsTerminals }
    : undefined
  const usersTab = useUsersTab(isShellPhone, wantsTerminals)
  const isNarrow = useIsNarrow()
  const [hasControls, setHasControls] = useState(false)
  const phonePart = usePhonePart(hasControls || wantsTerminals)
  const phoneSizes = {
    '--stage-share': useApp((s) => (s.hidesMachines ? 0 : declaredShare(s))) ?? 0,
    '--session-growth': SESSION_GROWTH,
    '--picture-growth': useApp(phoneGrowth),
  }
  return (
    <main
      className="lesson-screen"
      data-mode={mode}
      data-outline={outline}
      data-activity={kind}
      data-pointing={isPointing}
      data-controls={hasControls}
      data-code={isCode}
      data-review={isReview}
      data-introduces-rules={isAtRules}
      data-map={isMap}
      data-side-terminals={hasSideTerminals}
      data-shell-phone={isShellPhone}
      data-inside={isInside}
      data-shows-terminal={wantsTerminals && !isInside}
      data-shows-users={usersTab?.isShown}
      style={isShellPhone ? (phoneSizes as CSSProperties) : undefined}
    >
      <TopBar>
        {foldsTerminals ? (
          <Button
            look={wantsTerminals ? 'solid' : 'line'}
            aria-pressed={wantsTerminals}
            onClick={() => setWantsTerminals(!wantsTerminals)}
          >
            Terminals
          </Button>
        ) : null}
      </TopBar>
      {outline !== 'closed' || mayBeStored ? <OutlinePane form={outline} /> : null}
      {isCode ? <CodePanel /> : null}
      <div className="picture-place">
        {isNarrow && kind === 'challenge' && !isShellPhone ? <ChallengeGoal /> : null}
        {hasVariables ? <Variables /> : null}
        {(mode === 'page' || isNarrow || hasSideTerminals || isInside) && !isMap ? (
          <Tabs terminal={terminalTab} users={usersTab} hidesChart={phonePart === 'machines'} />
        ) : null}
        {isNarrow && hasControls && !isMap && !isShellPhone ? <TabDescription /> : null}
        {isMap ? (
          <MapPicture />
        ) : hasDocument ? (
          <WithWords>
            <Picture phonePart={phonePart} />
          </WithWords>
        ) : (
          <p className="picture-wait">The run appears when the code has no errors.</p>
        )}
        <ActionMenu />
        {floats ? <Inspector isFloating /> : null}
      </div>
      <SystemPanels hidden={isMap || (foldsTerminals && !wantsTerminals)} />
      {isCode ? null : <LessonPanel />}
      {isNarrow ? (
        <Button
          look={hasControls ? 'solid' : 'line'}
          className="controls-toggle"
          aria-expanded={hasControls}
          onClick={({ currentTarget }) => {
            setHasControls(!hasControls)
            scrollToPicture(currentTarget)
          }}
        >
          Views
        </Button>
      ) : null}
      {hasDocument && !isMap ? <LessonBar /> : null}
    </main>
  )
}
