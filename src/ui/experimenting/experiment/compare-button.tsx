/** The button that draws the run from before a change beside the present one. */
import type { MouseEvent, ReactElement } from 'react'
import { stopComparing } from '../../authoring/scenario-text/parts.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { isNarrowWindow } from '../../drawing/controls/use-narrow.ts'
import { scrollToPicture } from '../../lesson/story/page-scrolling.ts'
import type { AppState } from '../../store/app-state.ts'
import { canCompareValue, comparedByText, comparisonsHere } from '../../store/changes/before.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { differingValues } from '../../store/changes/values.ts'
import { useApp, useAppStore } from '../../store/context.ts'

interface Props {
  /** Without it, the change is the user's faults, or else their latest value. */
  readonly parameter?: string
  readonly look?: 'line' | 'quiet'
}

function isComparing(state: AppState, key: string | undefined): boolean {
  const { comparison, document, inputs } = state
  if (!key) return comparison !== null
  const second = comparison?.kind === 'text' && comparedByText(state)?.inputs
  if (second && document && inputs) return key in differingValues(document, inputs, second)
  return comparison?.kind === 'value' && comparison.key === key
}

export function CompareButton({ parameter: key, look = 'line' }: Props): ReactElement | null {
  const store = useAppStore()
  const { compare } = store.getState()
  const isShown = useApp((s) => isComparing(s, key))
  const hasChange = useApp((s) => Boolean(key ? canCompareValue(s, key) : comparisonsHere(s)[0]))
  if (useApp(isAmongOtherUsers) || (!isShown && !hasChange)) return null
  const show = ({ currentTarget }: MouseEvent): void => {
    compare(key ? { kind: 'value', key } : undefined)
    if (isNarrowWindow()) scrollToPicture(currentTarget)
  }
  // Under Parameters the button writes anybody's `compare` line, and so it also removes that.
  const stop = (): void => stopComparing(store, key !== undefined)
  return (
    <Button look={look} className="compare-button" onClick={isShown ? stop : show}>
      {isShown ? 'Stop comparing' : 'Compare'}
    </Button>
  )
}
