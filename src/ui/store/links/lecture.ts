/** Follows a teacher's own lecture. */
import type { StoreApi } from 'zustand/vanilla'
import type { OwnLecture } from '../../../share/lecture.ts'
import type { FindScenario, Store } from '../app-state.ts'
import { readLink } from './link.ts'

export async function openLecture(
  store: StoreApi<Store>,
  find: FindScenario,
  lecture: OwnLecture,
): Promise<void> {
  const { lessons, index } = lecture
  const before = store.getState()
  const read = await readLink(lessons[index]?.link.join('') ?? '', find)
  const { screen, document, openRun, notify } = store.getState()
  // The user may have navigated away meanwhile.
  if (screen !== before.screen || document !== before.document) return
  if (read.ok) {
    openRun({ ...read.opening, lecture })
    if (read.note !== null) notify({ sentence: read.note })
    return
  }
  const skip = {
    label: 'Skip it',
    run: () => openLecture(store, find, { ...lecture, index: index + 1 }),
  }
  notify({
    sentence: `Lesson ${index + 1} of the lecture: ${read.sentence}`,
    ...(index + 1 < lessons.length ? { action: skip } : {}),
  })
}
