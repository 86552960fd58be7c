/** An explanation's folds: the plain account beneath a case, and the rest of a long list. */

import type { PropsWithChildren, ReactNode } from 'react'
import type { Explanation } from '../../../explanation/explanation.ts'
import { Prose } from '../../lesson/story/prose.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import {
  ALL_EVENTS,
  countKnown,
  isListFolded,
  isListLong,
  PLAIN_ACCOUNT,
} from '../../store/pictures/experiment-focus.ts'

export function FoldButton({
  name,
  children,
}: PropsWithChildren<{ readonly name: string }>): ReactNode {
  const store = useAppStore()
  const isOpen = useApp((s) => s.unfolded.includes(name))
  const toggle = (): void =>
    store.setState(({ unfolded }) => ({
      unfolded: isOpen ? unfolded.filter((each) => each !== name) : [...unfolded, name],
    }))
  return (
    <button type="button" className="plain-fold" aria-expanded={isOpen} onClick={toggle}>
      {children}
    </button>
  )
}

export function AllEventsButton(): ReactNode {
  const label = `All ${useApp(countKnown)} events`
  return useApp(isListLong) ? <FoldButton name={ALL_EVENTS}>{label}</FoldButton> : null
}

/** Without a case, its children stand by themselves. */
export function PlainFold({
  plain,
  children,
}: PropsWithChildren<{ readonly plain: Explanation['plain'] }>): ReactNode {
  const isFolded = useApp(isListFolded)
  if (!plain) return children
  return (
    <>
      <FoldButton name={PLAIN_ACCOUNT}>What happens in this run</FoldButton>
      {isFolded ? null : (
        <>
          <h3 className="plain-title">{plain.title}</h3>
          <Prose text={plain.text} />
          {children}
        </>
      )}
    </>
  )
}
