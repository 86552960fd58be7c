/** When the cursor passes into another row of a scenario's Diagram, that row scrolls into view. */
import { type RefObject, useEffect, useRef } from 'react'
import type { PictureRun } from './moment.ts'
import type { Panel } from './scene.ts'

/** Only the picture's own box scrolls. If a phone's page did, the caption above it would leave the screen. */
function reveal(panel: Element): void {
  const box = panel.closest('.lesson-drawing')
  if (!box) return
  const [own, outer] = [panel.getBoundingClientRect(), box.getBoundingClientRect()]
  const pinned = box.querySelector('.pinned-outcome > svg')?.clientHeight ?? 0
  box.scrollTop += Math.min(own.top - outer.top, Math.max(0, own.bottom + pinned - outer.bottom))
}

/** An edit brings another run, and must not scroll its author away from the text. */
export function useFollowingRow(
  picture: RefObject<SVGSVGElement | null>,
  run: PictureRun | undefined,
  panels: readonly Panel[],
): void {
  const plan = run?.step?.show?.plan
  const row = panels.findIndex(({ sketch }) => sketch.range && Number.isFinite(sketch.playhead))
  const isLast = !panels[row]?.sketch.range?.continuesBelow
  const last = useRef({ plan, row })
  useEffect(() => {
    const drawn = [...(picture.current?.querySelectorAll(':scope > g') ?? [])]
    const isNewRow = plan && plan === last.current.plan && row !== last.current.row && row >= 0
    // The outcome follows the last row.
    for (const each of isNewRow ? drawn.slice(row, row + (isLast ? 2 : 1)).reverse() : [])
      reveal(each)
    last.current = { plan, row }
  }, [picture, plan, row, isLast])
}
