/** While the student reads, a phone builds the next page's models, finds its picture's height and lays it out. */

import type { StoreApi } from 'zustand/vanilla'
import { shallow } from 'zustand/vanilla/shallow'
import { type PictureBox, searchSize } from '../../drawing/picture/kept-size.ts'
import { isPhoneWidth, sizeBeforeZoom } from '../../drawing/picture/legible-height.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { scaleFor, sceneOf } from '../../drawing/picture/scene.ts'
import type { AppState, Store } from '../app-state.ts'
import { isOnPage } from '../modes/mode.ts'
import { pageAhead } from '../story/page-ahead.ts'
import { isTimed } from './chart.ts'
import { pictureRuns, secondRunOf } from './step-focus.ts'
import { tabHere } from './tab.ts'

/** A picture that has stood still for this long has been painted, and is not being dragged. */
const RESTING_MS = 150

/** It only fills caches, and yields after each slice of that work. */
export async function* prepareNextPage(state: AppState, box: PictureBox): AsyncGenerator<void> {
  const page = pageAhead(state)
  if (!page) return
  for (const run of [page.run, secondRunOf(page)]) {
    if (run?.summary) await loadLessonModel(run)
    yield
  }
  // The Timeline and the Wire have another box.
  if (isTimed(tabHere(page))) return
  const runs = pictureRuns(page)
  const size = yield* searchSize(runs, box)
  yield
  sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size)))
}

/** Play rests at the end of each step too. */
const isReading = (state: AppState): boolean =>
  isOnPage(state) && (!state.playing || !!state.approach?.restSeconds)

const positionOf = (state: AppState): readonly unknown[] =>
  isReading(state)
    ? [state.run, state.mode, state.pinned, state.cursor, state.tab, state.prepared]
    : []

/** Returns the function that stops it. */
export function prepareNextPages(store: StoreApi<Store>, box: PictureBox): () => void {
  if (!isPhoneWidth(box)) return () => undefined
  let position: readonly unknown[] = []
  const prepareAt = async (own: readonly unknown[]): Promise<void> => {
    const staysFor = (ms: number): Promise<boolean> =>
      new Promise((resolve) => setTimeout(() => resolve(position === own), ms))
    if (!(await staysFor(RESTING_MS))) return
    for await (const _ of prepareNextPage(store.getState(), box)) if (!(await staysFor(0))) return
  }
  const onChange = (): void => {
    const now = positionOf(store.getState())
    if (shallow(now, position)) return
    position = now
    // Next repeats whatever fails here, and then reports it.
    if (now.length > 0) prepareAt(now).catch(() => undefined)
  }
  const unsubscribe = store.subscribe(onChange)
  onChange()
  return () => {
    unsubscribe()
    position = []
  }
}
