/** The words of the drawings on the screen, once those have come to rest. */
import { type ReactElement, useEffect, useState } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import type { Section } from '../../drawing/picture/words/blocks.ts'
import { wordsOf } from '../../drawing/picture/words/words.ts'
import { WordsHtml } from '../../drawing/picture/words/words-html.tsx'
import type { Drawings } from './picture-words.tsx'

const REST_MS = 150

const inPageOrder = (drawings: Drawings): Drawings =>
  drawings.toSorted((a, b) =>
    a.svg.compareDocumentPosition(b.svg) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1,
  )

export function RestingWords({
  drawings,
}: {
  readonly drawings: StoreApi<Drawings>
}): ReactElement {
  const [sections, setSections] = useState<readonly Section[] | null>()
  useEffect(() => {
    let timer: number | undefined
    let movesSince: number | undefined
    const rest = (): void => {
      movesSince = undefined
      setSections(wordsOf(inPageOrder(drawings.getState()).flatMap(({ panels }) => panels)))
    }
    // After a single change the old words stay until the new ones replace them, so the reader keeps their place.
    const move = (): void => {
      movesSince ??= performance.now()
      if (performance.now() - movesSince > REST_MS) setSections(null)
      clearTimeout(timer)
      timer = window.setTimeout(rest, REST_MS)
    }
    move()
    const stop = drawings.subscribe(move)
    return () => {
      stop()
      clearTimeout(timer)
    }
  }, [drawings])
  if (sections === null) return <p>The picture is moving. Its words appear when it rests.</p>
  if (sections?.length === 0) return <p>Nothing is drawn yet.</p>
  return <WordsHtml sections={sections ?? []} heading="h3" />
}
