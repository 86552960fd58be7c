/** “The picture in words” of the live page. Its heading takes no room until it has the focus or is opened. */
import { type PropsWithChildren, type ReactElement, useCallback, useState } from 'react'
import { createStore } from 'zustand/vanilla'
import type { Panel } from '../../drawing/picture/scene.ts'
import { ShownPanels, type ShowPanels } from '../../drawing/picture/shown-panels.ts'
import { part } from '../../site/loading/part.tsx'
import { useWordsOpen } from '../../store/pictures/words-open.ts'
import './picture-words.css'

const RestingWords = part(() => import('./resting-words.tsx').then((its) => its.RestingWords))

export type Drawings = readonly { readonly svg: Element; readonly panels: readonly Panel[] }[]

export function WithWords({ children }: PropsWithChildren): ReactElement {
  const isOpen = useWordsOpen()
  const [drawings] = useState(() => createStore<Drawings>(() => []))
  const show = useCallback<ShowPanels>(
    (svg, panels) => {
      drawings.setState((all) => [...all, { svg, panels }], true)
      return () => drawings.setState((all) => all.filter((each) => each.svg !== svg), true)
    },
    [drawings],
  )
  return (
    <>
      <div className="picture-words" data-open={isOpen}>
        <h2>
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={() => useWordsOpen.setState(!isOpen, true)}
          >
            The picture in words
            <span aria-hidden="true">{isOpen ? '×' : ''}</span>
          </button>
        </h2>
        {isOpen ? (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it
          <section aria-label="The picture in words" tabIndex={0}>
            <RestingWords drawings={drawings} />
          </section>
        ) : null}
      </div>
      <ShownPanels value={isOpen ? show : null}>{children}</ShownPanels>
    </>
  )
}
