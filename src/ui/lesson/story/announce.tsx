/** How a component speaks through the announcer (`chrome/spoken.tsx`). */
import { type PropsWithChildren, type ReactNode, useState } from 'react'
import { createPortal } from 'react-dom'
import { useApp } from '../../store/context.ts'

/** Each child is a paragraph, which is heard when its key appears. */
export function Announce({ children }: PropsWithChildren): ReactNode {
  const announcer = useApp((s) => s.announcer)
  return announcer && createPortal(children, announcer)
}

export function AnnounceText({ text }: { readonly text: string }): ReactNode {
  return <Announce>{text ? <p key={text}>{text}</p> : null}</Announce>
}

/**
 * How many lines of a growing list are not news. Undo or a step back only uncovers old lines, and so do those that
 * return while `isSilent`.
 */
export function useOldLines(count: number, oldAtFirst: number, isSilent = false): number {
  const [last, setLast] = useState({ count, old: oldAtFirst })
  if (count === last.count) return last.old
  const old = count < last.count || isSilent ? count : last.old
  setLast({ count, old })
  return old
}
