/** A sentence on what is happening, or the parts of what is selected. */
import type { PropsWithChildren, ReactElement } from 'react'
import { Button } from '../../../ui/controls/button.tsx'
import type { RunView } from '../../../ui/store/app-state.ts'
import { useApp, useAppStore } from '../../../ui/store/context.ts'
import { hasTyped } from '../../../ui/store/predictions.ts'
import { isWaitingForUser } from '../../../ui/store/session-clock.ts'
import { resumeTour } from '../../../ui/store/session-experiments.ts'
import { isPlainSession } from '../../../ui/store/typing.ts'
import { captionAt } from '../analysis/captions.ts'
import { Effects } from './effects.tsx'

/** In characters. A longer sentence needs smaller type to fit on two lines. */
const LONG = 170

export function CaptionBar({
  run,
  children,
}: PropsWithChildren<{ readonly run: RunView }>): ReactElement {
  const store = useAppStore()
  const topic = useApp((s) => s.topic)
  const caption = useApp((s) => (hasTyped(s) ? captionAt(run, run.trace.prefix(s.cursor)) : null))
  const isWaiting = useApp(isWaitingForUser)
  const isSession = useApp(isPlainSession)
  const leave = (): void => {
    resumeTour(store)
    document.querySelector<HTMLElement>('.story-panel')?.focus()
  }
  return (
    <div className="caption-bar">
      {topic === null ? (
        <p
          className="command-caption"
          data-typed={caption !== null}
          data-long={(caption?.length ?? 0) > LONG}
        >
          <span>
            {caption}
            {isWaiting ? (
              <b> Time waits while the job runs: Enter skips ahead, and Play runs on.</b>
            ) : null}
          </span>
        </p>
      ) : (
        <>
          <Effects run={run} topic={topic} />
          <Button look="line" onClick={() => store.setState({ topic: null })}>
            Show all
          </Button>
        </>
      )}
      {isSession ? (
        <Button look="line" onClick={leave}>
          Resume the tour
        </Button>
      ) : null}
      {children}
    </div>
  )
}
