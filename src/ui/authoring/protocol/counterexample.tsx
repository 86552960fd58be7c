/** A counterexample in words: why the invariant is false, and its causes, each of which leads to its step. */
import { type ReactElement, useEffect, useRef } from 'react'
import { brief, count } from '../../../analysis/wording/numbers.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import type { Explanation } from '../../../explanation/explanation.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { ExperimentPager } from '../../experimenting/experiment/experiment-pane.tsx'
import { FoldButton } from '../../experimenting/experiment/plain-fold.tsx'
import { experimentIndex, isAtResult } from '../../store/changes/experiment.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { ALL_EVENTS } from '../../store/pictures/experiment-focus.ts'
import { showExperimentStep } from '../../store/playback/experiment-playback.ts'

export function CounterexampleSteps({ steps }: Pick<Explanation, 'steps'>): ReactElement {
  const store = useAppStore()
  const index = useApp(experimentIndex)
  // While the run plays on to its result, or a class is to predict it, nothing is told before it happens.
  const isAhead = useApp((s) => (s.presenting || Boolean(s.approach?.next)) && !isAtResult(s))
  const { text = '', causes = [] } = steps.at(-1) ?? {}
  const isOpen = useApp((s) => s.unfolded.includes(ALL_EVENTS))
  const known = isAhead ? causes.slice(0, index + 1) : causes
  const folded = known.filter(({ isFolded }) => isFolded)
  const listed = known.filter(({ isFolded }, i) => !isFolded || isOpen || i === index)
  const list = useRef<HTMLOListElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the list follows the current step, which it finds in the page
  useEffect(() => {
    const { current } = list
    const item = (current?.querySelector('[aria-current]')?.parentElement ??
      current?.lastElementChild) as HTMLElement | null
    if (!current || !item) return
    const least = item.offsetTop + item.offsetHeight - current.clientHeight
    current.scrollTop = Math.max(least, Math.min(current.scrollTop, item.offsetTop))
  }, [index])
  return (
    <div className="counterexample">
      <div>
        <ExperimentPager />
        {isAhead ? null : (
          <p className="reason">
            <Bold text={text} />
          </p>
        )}
      </div>
      {folded.length > 0 ? (
        <FoldButton name={ALL_EVENTS}>{count(folded.length, 'earlier step')}</FoldButton>
      ) : null}
      <ol className="causes" aria-label="Causes" ref={list}>
        {listed.map(({ number, sentence, isFault }) => (
          <li key={number} value={number} data-fault={isFault}>
            <button
              type="button"
              aria-current={number === index + 1 ? 'step' : undefined}
              onClick={() => showExperimentStep(store, number - 1, 'jump')}
            >
              <i aria-hidden="true">{number}</i>
              <span>
                <Bold text={sentence} />
              </span>
              <small>{`${brief((steps[number - 1]?.picture.to.time ?? 0) / NS_PER_MS)} ms`}</small>
            </button>
          </li>
        ))}
      </ol>
    </div>
  )
}
