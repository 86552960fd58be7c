/** A “What if?” map on paper, with the text of every case. */

import type { ReactElement } from 'react'
import { directionOf } from '../../../base/text-direction.ts'
import { instantsNote } from '../../../many-runs/what-if/results/window-list.ts'
import { RUNS_MAX } from '../../../many-runs/what-if/results/windows.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { MapSvg, mapPages } from '../../experimenting/what-if/map-pages.tsx'
import { LineNumber } from '../../experimenting/what-if/window-marks.tsx'
import { type LessonMap, type MapCase, mappedRunSentence } from './lesson-maps.ts'

const PICTURE = { width: 1100, height: 400 }

function Case({ line, paragraphs }: MapCase): ReactElement {
  return (
    <div className="handout-case">
      <LineNumber line={line} />
      <div>
        <h3>
          <span className="aside">{line.number}. </span>
          {line.heading} ({line.word})
        </h3>
        {paragraphs.map((text) => (
          <p key={text} dir={directionOf(text)}>
            <Bold text={text} />
          </p>
        ))}
      </div>
    </div>
  )
}

export function HandoutMap({
  map,
  values,
}: {
  readonly map: LessonMap
  readonly values: string
}): ReactElement {
  const { heading, lines, cases, isPartial } = map
  const remarks = [
    mappedRunSentence(map, values),
    instantsNote(lines),
    isPartial ? `Only the first ${RUNS_MAX} faults were tried.` : '',
  ]
  return (
    <div className="handout-map">
      {mapPages(map, PICTURE).map((page, i) => (
        <figure key={page.diagram.fromNs}>
          {i === 0 ? <h2>{heading}</h2> : null}
          <p>
            {i === 0 ? remarks.filter(Boolean).join(' ') : 'This is a later part of the same run.'}
          </p>
          <MapSvg page={page} />
        </figure>
      ))}
      <div className="handout-cases">
        {cases.map((each) => (
          <Case key={each.line.key} {...each} />
        ))}
      </div>
    </div>
  )
}
