/**
 * Renders a card's first page outside the document while the gallery is being read. Most of the time of a first opening
 * goes to compiling code that has never run, and to building the model, so the click then finds both done.
 */
import { Activity, type ReactElement } from 'react'
import { createRoot } from 'react-dom/client'
import type { StoreApi } from 'zustand/vanilla'
import type { FinishedRun } from '../../worker/client-early-runs.ts'
import { LessonSvg } from '../drawing/picture/lesson-svg.tsx'
import { Announcements } from '../lesson/story/announcements.tsx'
import type { Store } from '../store/app-state.ts'
import { StoreContext, useApp } from '../store/context.ts'
import { pictureRuns } from '../store/pictures/step-focus.ts'
import { rehearsedStore } from '../store/runs/rehearsed-store.ts'
import { Lesson } from './lesson.tsx'

/** The screen's own picture has no box to measure here, and so draws nothing. Any size runs the same code. */
const SIZE = { width: 900, height: 600 }

const ignore = (): undefined => undefined

function Picture(): ReactElement {
  return <LessonSvg runs={pictureRuns(useApp((s) => s))} size={SIZE} onPick={ignore} />
}

export async function rehearse(store: StoreApi<Store>, run: FinishedRun): Promise<void> {
  const own = await rehearsedStore(run, () => store.getState().screen === 'gallery')
  // React renders a hidden activity in idle slices, and runs none of its effects. So nothing keeps this root alive.
  createRoot(document.createElement('div'), { onUncaughtError: ignore }).render(
    <Activity mode="hidden">
      <StoreContext value={own}>
        <Lesson />
        <Picture />
        <Announcements />
      </StoreContext>
    </Activity>,
  )
}
