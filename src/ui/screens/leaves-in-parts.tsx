/** A large screen that leaves the page at once, and is taken apart when what has come in its place stands. */
import { type ReactNode, useCallback, useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import { inItsTurn } from '../turns.ts'

interface Props {
  readonly shown: boolean
  readonly children: ReactNode
}

/** React looks at each element that goes: for the gallery half a frame, just when a run wants the processors. */
export function LeavesInParts({ shown, children }: Props): ReactNode {
  const [box] = useState(unseenBox)
  const [kept, keep] = useState(shown)
  const place = useCallback((at: HTMLElement | null) => at?.append(box), [box])
  useEffect(() => {
    if (shown) return keep(true)
    return kept ? inItsTurn(() => keep(false)) : undefined
  }, [shown, kept])
  return (
    <>
      {shown ? <div ref={place} style={{ display: 'contents' }} /> : null}
      {shown || kept ? createPortal(children, box) : null}
    </>
  )
}

function unseenBox(): HTMLElement {
  const box = document.createElement('div')
  box.style.display = 'contents'
  return box
}
