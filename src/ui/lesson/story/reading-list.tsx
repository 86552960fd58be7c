/** A lesson's further reading. A link shows its address, so that it can be judged before a click and read on paper. */

import type { ReactElement } from 'react'
import type { Reading } from '../../../scenario/document/document.ts'
import { readingAddress } from '../../../scenario/document/story/reading-address.ts'
import './reading-list.css'

export function ReadingList({ readings }: { readonly readings: readonly Reading[] }): ReactElement {
  return (
    <ul className="reading-list">
      {readings.map(({ citation, url, why }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a list may cite a work twice
        <li key={i} dir="auto">
          <div>{citation}</div>
          {why ? <div className="reading-why">{why}</div> : null}
          {url ? (
            <a href={readingAddress(url)} target="_blank" rel="noopener noreferrer" dir="ltr">
              {readingAddress(url)}
            </a>
          ) : null}
        </li>
      ))}
    </ul>
  )
}
