// @slow
import { afterEach, expect, test, vi } from 'vitest'
import { exercises, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { emptyBrowser, teacherTab } from '../../../testing/page/teacher-walk.ts'
import { listDrafts } from '../editor/drafts.ts'
import { openCode, replaceCode } from './session.ts'

afterEach(() => vi.unstubAllGlobals())

test('Start again leaves an answer that was opened from a link among the drafts', async () => {
  emptyBrowser(vi.stubGlobal)
  const { store, open, act } = teacherTab()
  const task = libraryDocument(exercises[0].id)
  const answer = `${task.protocol}# My answer\n`
  await open({ ...task, protocol: answer }, { authored: true })
  await act(() => openCode(store))
  await act(() => replaceCode(store, task.exercise.starter))
  expect(listDrafts().map(({ text }) => text)).toContain(answer)
})
