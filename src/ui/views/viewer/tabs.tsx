/** Chooses the picture: the diagram or the shell's figures, the rules, the states, the timeline, or the wire. */

import type { MouseEvent, ReactElement } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { hasCollision, hasTransaction } from '../../../analysis/timeline/hints.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { scrollToChart, scrollToInvitation } from '../../lesson/story/page-scrolling.ts'
import { hasShell } from '../../lesson/story/system-panels.tsx'
import type { AppState } from '../../store/app-state.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { onlyTab } from '../../store/inside/level-here.ts'
import { opensOnTimeline } from '../../store/modes/shell.ts'
import { isProtocolTab, type ProtocolTab } from '../../store/pictures/protocol-tabs.ts'
import { stepFocus } from '../../store/pictures/step-focus.ts'
import { coversProtocol, hasTab, tabHere, withholdsProtocol } from '../../store/pictures/tab.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { hasWireTab } from '../../store/runs/on-screen.ts'
import { stepHere } from '../../store/story/steps.ts'
import { LevelPath } from '../inside/level-path.tsx'
import { TimelineButtons } from '../timeline/buttons.tsx'
import { useStageShare } from './stage-share.ts'

/** A tab that takes the chart's place on a phone. */
interface Cover {
  readonly isShown: boolean
  show(isShown: boolean): void
}

interface Props {
  /** Given if the terminal is one of the tabs. */
  readonly terminal?: Cover | undefined
  /** Given if the other users' rows are. */
  readonly users?: Cover | undefined
  /** A phone draws only the machines, so no tab is chosen. */
  readonly hidesChart?: boolean
  /** The editor's preview has little room, however wide the window is. */
  readonly isPreview?: boolean
}

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  Diagram: 'The Diagram shows what happens, and in which order.',
  Timeline: 'The Timeline shows when everything happens, and how long it takes.',
  Wire: 'The Wire shows where each signal is on the cable.',
  Files: 'This table shows each server’s copies of the files.',
}

/** With `isShort`, it is only a triangle, which points to where the chart's upper edge will move. */
function MachinesButton({ isShort = false }: { readonly isShort?: boolean }): ReactElement {
  const { setState } = useAppStore()
  const isHidden = useApp((s) => s.hidesMachines)
  const label = isHidden ? 'Show the machines' : 'Hide the machines'
  return (
    <Button
      className="machines-button"
      aria-label={label}
      title={isShort ? label : undefined}
      onClick={() => setState({ hidesMachines: !isHidden })}
    >
      {isShort ? (isHidden ? '▾' : '▴') : label}
    </Button>
  )
}

/** A finger cannot call up a tab's tooltip. This row also has the button for which a phone's tabs leave no room. */
export function TabDescription(): ReactElement {
  const name = useApp((s) => (hasShell(s) && tabHere(s) === 'diagram' ? '' : capital(tabHere(s))))
  return (
    <p className="tab-description">
      {DESCRIPTIONS[name]}
      <MachinesButton />
    </p>
  )
}

function shows(state: AppState, has: (model: LessonModel, prefix: number) => boolean): boolean {
  const { run, cursor } = shownState(state)
  const model = lessonModelOf(run)
  return !!model && has(model, model.trace.prefix(cursor))
}

/** While a question is open, a press still chooses the tab for the answer. */
function ProtocolButton({
  tab,
  label,
}: {
  readonly tab: ProtocolTab
  readonly label: string
}): ReactElement | null {
  const store = useAppStore()
  const isShown = useApp((s) => tabHere(s) === tab)
  const isWithheld = useApp((s) => withholdsProtocol(s, tab))
  if (!useApp((s) => hasTab(shownState(s), tab))) return null
  const reason = `The ${tab} would give the answer away. They appear when you reveal it.`
  const choose = ({ currentTarget }: MouseEvent): void => {
    const { setPane, setTab, notify } = store.getState()
    if (coversProtocol(store.getState())) setPane('story')
    setTab(tab)
    if (isWithheld) notify({ sentence: reason })
    else scrollToChart(currentTarget)
  }
  return (
    <Button
      data-tab={tab}
      aria-pressed={isShown}
      title={isWithheld ? reason : undefined}
      onClick={choose}
    >
      {label}
    </Button>
  )
}

function UsersButton({ terminal, users }: Props): ReactElement | null {
  const { setState } = useAppStore()
  const choose = (): void => {
    terminal?.show(false)
    users?.show(true)
    setState({ tab: 'timeline' })
  }
  return users ? (
    <Button aria-pressed={users.isShown} onClick={choose}>
      Users
    </Button>
  ) : null
}

function TimelineHint(): ReactElement {
  const offersTransaction = useApp((s) => shows(s, hasTransaction))
  const needsLegend = useApp((s) => shows(s, hasCollision))
  return (
    <span className="timeline-hint">
      {offersTransaction ? <span>Select a transaction to look inside.</span> : null}
      {needsLegend ? (
        <span>
          <b>▼</b> collision
        </span>
      ) : null}
    </span>
  )
}

export function Tabs({ terminal, users, hidesChart, isPreview = false }: Props): ReactElement {
  const { setState } = useAppStore()
  const tab = useApp(tabHere)
  // In real time, single messages and frames would only flash by.
  const isRealTime = useApp((s) => isAmongOtherUsers(s) && hasClock(s) && s.inside === null)
  const isWired = (useApp(hasWireTab) && !isRealTime) || tab === 'wire'
  const isShell = useApp(hasShell)
  const figure = useApp(
    (s) => isShell && tab === 'diagram' && (stepFocus(s).figures?.[0] ?? 'sequence'),
  )
  const opensAtActivity = useApp(
    (s) => isShell && s.challenge !== null && s.document?.view?.figure === 'activity',
  )
  const figureOfStep = useApp(
    (s) => isShell && s.mode.kind === 'story' && stepHere(s)?.figures?.[0],
  )
  // Where a session opens on the Timeline, that has all its messages.
  const hasOnlyTimeline = useApp(
    (s) =>
      isRealTime ||
      (isShell &&
        hasClock(s) &&
        s.inside === null &&
        !!s.run?.setup.hosts.some(({ role }) => role === 'pool') &&
        opensOnTimeline(s)),
  )
  const isNarrow = useIsNarrow()
  const isWholeSession = useApp((s) => s.mode.kind === 'shell' && s.inside === null)
  const isCovered = terminal?.isShown || users?.isShown || hidesChart
  const isInvited = useApp((s) => s.mode.kind === 'story' && !!stepHere(s)?.try)
  // The path of the levels needs the room, and so do the Timeline's buttons in the bar of Present.
  const isCrowded = useApp((s) => s.inside !== null || (s.presenting && tab !== 'diagram'))
  const hasOneChart = useApp((s) => onlyTab(shownState(s)) !== undefined)
  const { stageShare = 0, hasTabsBelow = false } = useStageShare() ?? {}
  const button = (label: string, isOn: boolean, change: Partial<AppState>): ReactElement => (
    <Button
      title={DESCRIPTIONS[label]}
      aria-pressed={isOn && !isCovered}
      onClick={({ currentTarget }) => {
        terminal?.show(false)
        users?.show(false)
        setState(change)
        scrollToChart(currentTarget)
      }}
    >
      {label}
    </Button>
  )
  const figureButton = (label: string, name: string): ReactElement =>
    button(label, name === figure, { tab: 'diagram', figure: name })
  return (
    <div
      className="tabs"
      role="group"
      aria-label="Picture"
      data-below-stage={hasTabsBelow}
      style={hasTabsBelow ? { top: `${100 * stageShare}%` } : undefined}
    >
      <LevelPath />
      {hasOneChart ? null : (
        <>
          {isShell ? null : button('Diagram', tab === 'diagram', { tab: 'diagram', figure: null })}
          {isShell && (!hasOnlyTimeline || figure === 'sequence')
            ? figureButton('Diagram', 'sequence')
            : null}
          <ProtocolButton tab="rules" label="Rules" />
          <ProtocolButton tab="states" label="States" />
          <UsersButton terminal={terminal} users={users} />
          {button('Timeline', tab === 'timeline', { tab: 'timeline' })}
          {terminal ? (
            <Button
              aria-pressed={terminal.isShown}
              onClick={({ currentTarget }) => {
                terminal.show(true)
                if (isInvited) scrollToInvitation(currentTarget)
              }}
            >
              Terminal
            </Button>
          ) : null}
          {isWired ? button('Wire', tab === 'wire', { tab: 'wire' }) : null}
          {isShell ? figureButton('Files', 'replicas') : null}
          {/* Only a step or a link chooses these figures, and the tab leads back to them. */}
          {[figure, figureOfStep].includes('disks') ? figureButton('Disks', 'disks') : null}
          {[figure, figureOfStep].includes('activity') || opensAtActivity
            ? figureButton('Activity', 'activity')
            : null}
        </>
      )}
      {hasTabsBelow && isWholeSession && tab === 'timeline' ? <TimelineHint /> : null}
      {tab === 'diagram' || isProtocolTab(tab) || isCovered ? null : <TimelineButtons />}
      {isNarrow && !terminal ? null : (
        <MachinesButton isShort={isNarrow || isCrowded || isPreview} />
      )}
    </div>
  )
}
