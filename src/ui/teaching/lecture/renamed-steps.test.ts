// @slow
import { afterAll, expect, test, vi } from 'vitest'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { typed } from '../../../testing/shell/session.ts'
import { offersRename, renameMachine } from '../../experimenting/act/rename.ts'
import { addWhatIsOnScreen } from './adding.ts'
import { keepCorrection, startCorrection } from './correcting.ts'
import { changeStep } from './own-steps.ts'

afterAll(() => vi.unstubAllGlobals())

test('own pages follow a machine that is renamed in their run', async () => {
  vi.stubGlobal('localStorage', newStorage())
  const user = lecturer()
  const inputs = {
    parameters: { names: 'W1:alice' },
    interventions: [typed(0, '', 'alice'), typed(0.1, 'echo alice > note', 'alice')],
  }
  await user.follow(startLink('whole-system', { cursor: { time: 170e6, ordinal: -1 } }, inputs))
  await user.finish(addWhatIsOnScreen(user.store))
  const own = async () => (await user.rows()).find(({ step }) => step)
  const { key, step } = await own()
  const words = { title: 'alice writes', text: 'F1 stores “echo alice”.', highlight: 'alice, F1' }
  await user.edit(changeStep(key, { ...step, ...words }))
  await user.jump(await own())
  await user.act(() => startCorrection(user.store, { ...step, ...words }))
  expect(offersRename(user.state())).toBe(true)
  await user.act(() => renameMachine(user.store, 'alice', 'bob'))
  await user.act(() => renameMachine(user.store, 'F1', 'north'))
  await user.finish(keepCorrection(user.store))
  const { needsCheck, ...renamed } = (await own()).step
  expect(needsCheck).toBeUndefined()
  expect(renamed).toMatchObject({
    time: step.time,
    title: 'bob writes',
    text: 'north stores “echo alice”.',
    highlight: 'bob, north',
  })
  expect(user.picture()).toContain('north')
})
