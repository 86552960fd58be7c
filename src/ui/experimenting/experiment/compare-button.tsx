/** The button that draws the run from before a change beside the present one. */
import type { MouseEvent, ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { isNarrowWindow } from '../../drawing/controls/use-narrow.ts'
import { scrollToPicture } from '../../lesson/story/page-scrolling.ts'
import type { AppState } from '../../store/app-state.ts'
import { canCompareValue, comparisonsHere } from '../../store/changes/before.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { useApp } from '../../store/context.ts'

interface Props {
  /** Without it, the change is the user's faults, or else their latest value. */
  readonly parameter?: string
  readonly look?: 'line' | 'quiet'
}

const isComparing = ({ comparison }: AppState, key: string | undefined): boolean =>
  key ? comparison?.kind === 'value' && comparison.key === key : comparison !== null

export function CompareButton({ parameter: key, look = 'line' }: Props): ReactElement | null {
  const compare = useApp((s) => s.compare)
  const isShown = useApp((s) => isComparing(s, key))
  const hasChange = useApp((s) => Boolean(key ? canCompareValue(s, key) : comparisonsHere(s)[0]))
  if (useApp(isAmongOtherUsers) || (!isShown && !hasChange)) return null
  const show = ({ currentTarget }: MouseEvent): void => {
    compare(key ? { kind: 'value', key } : undefined)
    if (isNarrowWindow()) scrollToPicture(currentTarget)
  }
  return (
    <Button look={look} className="compare-button" onClick={isShown ? () => compare(null) : show}>
      {isShown ? 'Stop comparing' : 'Compare'}
    </Button>
  )
}
