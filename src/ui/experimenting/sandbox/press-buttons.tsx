/** The few buttons at the top of a sandbox, each of which asks for something with one press. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { press, pressesHere } from './pressing.ts'

export function PressButtons(): ReactElement {
  const store = useAppStore()
  // A selector must return an equal value each time, which a new list would not be.
  const labels = useApp((s) =>
    pressesHere(s)
      .map(({ label }) => label)
      .join('\n'),
  )
  return (
    <div
      className={labels ? 'foot press-buttons' : 'press-buttons'}
      role="group"
      aria-label="Ask now"
    >
      {(labels ? labels.split('\n') : []).map((label, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a button keeps the focus when its label changes
        <Button key={i} look={i === 0 ? 'solid' : 'line'} onClick={() => press(store, i)}>
          {label}
        </Button>
      ))}
    </div>
  )
}
