/** A sentence on what a command is doing, and the bar above the terminals. */
import { type PropsWithChildren, type ReactElement, useState } from 'react'
import { isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import { Announce } from '../../../ui/lesson/story/announce.tsx'
import type { AppState } from '../../../ui/store/app-state.ts'
import { hasTyped } from '../../../ui/store/changes/faults.ts'
import { isAmongOtherUsers } from '../../../ui/store/changes/other-users.ts'
import { useApp } from '../../../ui/store/context.ts'
import { hasBackgroundJob, isPaused } from '../../../ui/store/playback/sandbox-clock.ts'
import { shownState } from '../../../ui/store/runs/held.ts'
import { captionAt } from '../analysis/captions.ts'

const INVITATION =
  'Select a workstation for work to do, or any machine to crash it. In a terminal, help lists the commands.'

const BUSY_INVITATION = 'Run a build, or select any machine to crash it.'

function captionHere(state: AppState): string | null {
  const { run, cursor } = state
  const isEmpty = run?.inputs.interventions.every(isOpeningLine)
  return run?.summary && hasTyped(state) && !isEmpty
    ? captionAt(run, run.trace.prefix(cursor))
    : null
}

/** Announces the captions that appear while the clock runs. One that returns after a piece of news is not repeated. */
function Narration({ caption }: { readonly caption: string | null }): ReactElement {
  const playing = useApp((s) => s.playing)
  const [last, setLast] = useState({ caption, told: [] as readonly string[] })
  if (caption !== last.caption) {
    const isNew = playing && caption !== null && !last.told.includes(caption)
    setLast({ caption, told: isNew ? [...last.told, caption] : last.told })
  }
  return (
    <Announce>
      {last.told.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </Announce>
  )
}

export function CommandCaption(): ReactElement {
  const caption = useApp((s) => captionHere(shownState(s)))
  const hasJob = useApp((s) => hasBackgroundJob(shownState(s)))
  const actions = useApp((s) => shownState(s).run?.inputs.interventions.length)
  const paused = useApp(isPaused)
  const invitation = useApp(isAmongOtherUsers) ? BUSY_INVITATION : INVITATION
  return (
    <>
      <Narration key={actions} caption={caption} />
      <p className="told command-caption">
        {caption ?? invitation}
        {paused ? <b> The clock is paused.</b> : null}
        {hasJob && !paused ? <b> A job is in the background. Enter skips to its end.</b> : null}
      </p>
    </>
  )
}

export function CaptionBar({ children }: PropsWithChildren): ReactElement {
  // The Sandbox has the caption in its side column.
  const hasCaption = useApp((s) => hasTyped(s) && (s.challenge !== null || s.mode.kind === 'draft'))
  return (
    <div className="caption-bar">
      {hasCaption && <CommandCaption />}
      {children}
    </div>
  )
}
