/** A scenario's instructions, and the buttons that go through its actions. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp } from '../../store/context.ts'
import { progressWords, replayTargetNs } from '../../store/modes/replay.ts'
import './replay-controls.css'

function TurnButton({ direction }: { readonly direction: 1 | -1 }): ReactElement {
  const storyStep = useApp((s) => s.storyStep)
  const isAtEdge = useApp((s) => replayTargetNs(s, direction) === undefined)
  return (
    <Button
      look={direction > 0 && !isAtEdge ? 'solid' : 'line'}
      aria-disabled={isAtEdge}
      onClick={() => storyStep(direction)}
    >
      {direction > 0 ? 'Next' : 'Back'}
    </Button>
  )
}

export function ReplayButtons(): ReactElement {
  return (
    <div className="replay-buttons" role="group" aria-label="Replay">
      <TurnButton direction={-1} />
      <span>{useApp((s) => progressWords(s))}</span>
      <TurnButton direction={1} />
    </div>
  )
}

export function Instructions(): ReactElement {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: long instructions scroll
    <section className="scenario-instructions" aria-label="Instructions" tabIndex={0}>
      {useApp((s) => s.ownScenario?.instructions.trim()) || 'Press Next to go through the actions.'}
    </section>
  )
}
