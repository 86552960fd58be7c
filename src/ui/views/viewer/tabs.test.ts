// @slow
import { expect, test } from 'vitest'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { progressLabel } from '../../lesson/story/step.tsx'
import { Tabs } from './tabs.tsx'

const { follow, text, store, state } = pageUser()
const visit = (page) => follow(signLink(`p.whole-system@2!page=${page}`))

test.each([
  ['behind', 'Disks'],
  ['other-users', 'Activity'],
])('the step %s keeps a tab that leads back to its own figure', async (page, tab) => {
  await visit(page)
  store.setState({ tab: 'diagram', figure: 'replicas' })
  expect(text(Tabs)).toContain(tab)
  await visit('save')
  expect(text(Tabs)).not.toContain(tab)
})

test('no total of steps is given while the run has not reached them all', async () => {
  await visit('save')
  expect(progressLabel(state())).toBe('Step 1 of 13')
  const storySteps = state().storySteps.map((each, i) => (i < 2 ? each : null))
  expect(progressLabel({ ...state(), storySteps, stepsLocated: false })).toBe('Step 1')
})
