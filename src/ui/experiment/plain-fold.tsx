/** The fold beneath a case, which holds the plain account of the same run. */

import type { PropsWithChildren, ReactNode } from 'react'
import type { Explanation } from '../../experiment/explanation.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { isListFolded, PLAIN_ACCOUNT } from '../store/pictures/experiment-focus.ts'
import { Prose } from '../story/prose.tsx'

/** Without a case, its children stand by themselves. */
export function PlainFold({
  plain,
  children,
}: PropsWithChildren<{ readonly plain: Explanation['plain'] }>): ReactNode {
  const store = useAppStore()
  const isFolded = useApp(isListFolded)
  if (!plain) return children
  const toggle = (): void =>
    store.setState(({ unfolded }) => ({
      unfolded: isFolded
        ? [...unfolded, PLAIN_ACCOUNT]
        : unfolded.filter((name) => name !== PLAIN_ACCOUNT),
    }))
  return (
    <>
      <button type="button" className="plain-fold" aria-expanded={!isFolded} onClick={toggle}>
        What happens in this run
      </button>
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
