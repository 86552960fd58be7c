/** The ways from the end of a lesson into a round of practice, and from a round's question to the rules. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { cardsOf } from '../../site/loading/library.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { offersPlainRules } from '../../store/pictures/tab.ts'
import { scrollToPicture } from './page-scrolling.ts'

export function PracticeButton(): ReactElement | null {
  const { practise } = useAppStore().getState()
  // An embed stays with what its host has chosen.
  const id = useApp((s) => (s.authored || s.embed ? '' : (s.document?.id ?? '')))
  if (!cardsOf([id])[0]?.hasPractice) return null
  return (
    <Button look="line" onClick={movingFocus(practise)}>
      Practise
    </Button>
  )
}

/** A phone keeps its tabs folded away, and an embed has none. */
export function RulesButton(): ReactElement | null {
  const { setTab } = useAppStore().getState()
  const isOpen = useApp((s) => s.tab === 'rules')
  if (!useApp(offersPlainRules)) return null
  return (
    <div className="suggestions">
      <Button
        onClick={({ currentTarget }) => {
          setTab(isOpen ? 'diagram' : 'rules')
          scrollToPicture(currentTarget)
        }}
      >
        {isOpen ? 'Back to the diagram' : 'Read the rules'}
      </Button>
    </div>
  )
}
