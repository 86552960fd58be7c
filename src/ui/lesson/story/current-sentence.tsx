/** If a high picture pushes the text out of view, its current sentence stands above the foot while it plays, and its heading afterwards. */
import { type ReactElement, type TouchEvent, useEffect, useRef } from 'react'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { heightBelowFoot, isBelowFoot, readOn, scrollersOf, watchPlace } from './page-scrolling.ts'

const sentenceIn = (panel: Element): Element | null =>
  panel.querySelector(
    '.step-text .told[data-tie="current"], .event-list > [aria-current], .level-text li:last-child',
  ) ?? panel.querySelector('.step-text > .told:not([data-tie="ahead"]), .predict > h3')

function copyOfSentence(panel: Element): Node | undefined {
  const sentence = sentenceIn(panel)
  if (!sentence || !isBelowFoot(sentence)) return undefined
  return Object.assign(sentence.cloneNode(true), { inert: true })
}

function copyOfHeading(panel: Element): Node | undefined {
  const heading = panel.querySelector(':is(.step-text, .pane-content) h2, .level-title')
  const isHidden = heading && heightBelowFoot(heading) > heading.clientHeight / 2
  return isHidden ? new Text(heading.textContent ?? '') : undefined
}

/** A Sandbox has no heading, so this says what lies below. A later fault may have outdated the latest result. */
function summaryOfSandbox(panel: Element, isAfterFault: boolean): Node | undefined {
  const leadTo = (part: Element | null, words: string): Node | undefined =>
    part && isBelowFoot(part) ? new Text(words) : undefined
  const later = panel.querySelector('.later-actions')
  if (later) return leadTo(later, 'Your later actions will happen again')
  const action = panel.querySelector('.action-rows [aria-current="true"]')
  const [line, outcome] = action?.querySelectorAll('th, .action-result') ?? []
  if (line && outcome) return leadTo(outcome, `${line.textContent}: ${outcome.textContent}`)
  if (isAfterFault)
    return leadTo(panel.querySelector('.sandbox-events li:last-child'), 'What has happened')
  const [label, result] =
    panel.querySelector('.sandbox-operations tr[data-state]:last-child')?.children ?? []
  if (label && result) return leadTo(result, `${label.textContent}: ${result.textContent}`)
  return leadTo(panel.querySelector('.sandbox-questions > p'), 'What to try here')
}

function isLastActionFault({ inputs }: AppState): boolean {
  const last = inputs?.interventions.at(-1)
  return last !== undefined && last.action !== 'call' && !isTyped(last)
}

export function CurrentSentence(): ReactElement {
  const ref = useRef<HTMLDivElement>(null)
  const playing = useApp((s) => s.playing)
  const isAfterFault = useApp(isLastActionFault)
  useEffect(() => {
    const [copy, panel] = [ref.current, ref.current?.parentElement]
    if (!copy || !panel) return undefined
    const update = (): void => {
      const words =
        summaryOfSandbox(panel, isAfterFault) ?? (playing ? copyOfSentence : copyOfHeading)(panel)
      copy.classList.toggle('heading', words instanceof Text)
      if (!words) copy.replaceChildren()
      else if (!words.isEqualNode(copy.firstChild)) copy.replaceChildren(words)
    }
    const changes = new MutationObserver(update)
    changes.observe(panel, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['data-tie', 'aria-current'],
    })
    const stop = watchPlace(panel, update)
    return () => {
      changes.disconnect()
      stop()
    }
  }, [playing, isAfterFault])
  const fingerY = useRef(0)
  // A browser gives a swipe on a fixed element to the window, which has nothing to scroll.
  const followFinger = ({ type, touches, currentTarget }: TouchEvent): void => {
    const y = touches[0]?.clientY ?? fingerY.current
    if (type === 'touchmove')
      for (const box of scrollersOf(currentTarget)) box?.scrollBy(0, fingerY.current - y)
    fingerY.current = y
  }
  return (
    <div
      ref={ref}
      className="current-sentence causes"
      aria-hidden="true"
      onTouchStart={followFinger}
      onTouchMove={followFinger}
      onClick={({ currentTarget: { parentElement: panel } }) => panel && readOn(panel)}
    />
  )
}
