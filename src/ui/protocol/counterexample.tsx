/** A counterexample in words: why the invariant is false, and its causes, each of which leads to its step. */
import { type ReactElement, useEffect, useRef } from 'react'
import { brief } from '../../analysis/wording/numbers.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import type { Explanation } from '../../experiment/explanation.ts'
import { Bold } from '../controls/bold.tsx'
import { ExperimentPager } from '../experiment/experiment-pane.tsx'
import { experimentIndex, isAtResult } from '../store/changes/experiment.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { showExperimentStep } from '../store/playback/experiment-playback.ts'

export function CounterexampleSteps({ steps }: Pick<Explanation, 'steps'>): ReactElement {
  const store = useAppStore()
  const index = useApp(experimentIndex)
  // While the run plays on to its result, or a class is to predict it, nothing is told before it happens.
  const isAhead = useApp((s) => (s.presenting || Boolean(s.approach?.next)) && !isAtResult(s))
  const { text = '', causes = [] } = steps.at(-1) ?? {}
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => {
    const { current } = list
    const item = (current?.children[index] ?? current?.lastElementChild) as HTMLElement | null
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
      <ol className="causes" aria-label="Causes" ref={list}>
        {(isAhead ? causes.slice(0, index + 1) : causes).map(({ number, sentence, isFault }, i) => (
          <li key={number} data-fault={isFault}>
            <button
              type="button"
              aria-current={i === index ? 'step' : undefined}
              onClick={() => showExperimentStep(store, i, 'jump')}
            >
              <i aria-hidden="true">{number}</i>
              <span>
                <Bold text={sentence} />
              </span>
              <small>{`${brief((steps[i]?.picture.to.time ?? 0) / NS_PER_MS)} ms`}</small>
            </button>
          </li>
        ))}
      </ol>
    </div>
  )
}
