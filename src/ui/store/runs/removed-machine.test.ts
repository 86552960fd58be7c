// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'

test.for([
  ['leader-election', 'crash', 'P5', 'processes', 3],
  ['leader-election', 'isolate', 'P5', 'processes', 3],
  ['two-phase-commit', 'crash', 'P3', 'participants', 2],
])('in %s, “%s %s” is named when a value would remove its machine', async (row) => {
  const [id, action, target, key, value] = row
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(libraryDocument(id), { entersSandbox: true })
  await act((s) => s.intervene({ time: s.cursor.time, action, target }))
  const { inputs } = state()
  await act((s) => s.setParameter(key, value))
  expect(state().notice.sentence).toMatch(
    new RegExp(`would remove ${target}, which your action “.*${target}.*Nothing was changed`),
  )
  expect(state().inputs).toEqual(inputs)
  await act((s) => s.notice.action.run())
  expect(state().run.inputs).toMatchObject({ parameters: { [key]: value }, interventions: [] })
  await act((s) => s.undo())
  expect(state().inputs).toEqual(inputs)
})
