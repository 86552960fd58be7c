/** A still picture of the next page. */

import { memo, type ReactElement, useEffect, useState } from 'react'
import { LessonSvg } from '../../drawing/picture/lesson-svg.tsx'
import type { AppState } from '../../store/app-state.ts'
import { withCauses } from '../../store/pictures/experiment-focus.ts'
import { loadPlotsHere, pictureRuns } from '../../store/pictures/step-focus.ts'
import { withCharts } from '../../views/timeline/page-charts.ts'

/** It is laid out as on a projector of 1280 × 720 pixels, and then scaled. */
const SIZE = { width: 930, height: 650 }

/** The frame keeps its room while the page is unknown, so that the notes do not move. */
function Frame({ page }: { readonly page: AppState | null }): ReactElement {
  const [plotted, setPlotted] = useState<AppState>()
  useEffect(() => {
    if (!page?.document) return
    let isWanted = true
    void loadPlotsHere(page).then(() => isWanted && setPlotted(page))
    return () => {
      isWanted = false
    }
  }, [page])
  const runs = page === plotted ? withCharts(page, withCauses(page, pictureRuns(page))) : []
  return (
    <div className="presenter-picture" style={{ aspectRatio: SIZE.width / SIZE.height }}>
      {runs.length > 0 ? <LessonSvg runs={runs} size={SIZE} /> : null}
    </div>
  )
}

export const NextPicture = memo(Frame)
