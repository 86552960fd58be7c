/** The one thing that the column offers to look inside. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { lookInside } from '../../store/inside/entering.ts'
import { offeredLevel } from '../../store/inside/level-here.ts'
import { shownState } from '../../store/runs/held.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import './inside.css'

export function LookInsideButton({
  isShort = false,
}: {
  readonly isShort?: boolean
}): ReactElement | null {
  const store = useAppStore()
  const level = useApp((s) => offeredLevel(shownState(s)))
  if (!level) return null
  const open = (): void => whenReady(store, () => lookInside(store, level.name))
  const label = `Look inside ${level.kind === 'frame' ? 'its frame' : `“${level.label}”`}`
  return (
    <Button look="line" className="level-button" aria-label={label} onClick={open}>
      <span>{isShort ? 'Look inside' : label}</span>
    </Button>
  )
}
