import { linkToPage } from './lesson-links.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

test('two groups are marked on their members, and told apart by number and name', async ({
  app,
}) => {
  const { page } = app
  await app.open()
  await app.file('e2e/fixtures/group.scenario.json')
  await page.keyboard.press('End')
  await app.more('Results and events')
  const groups = app.picture.getByRole('button', { name: /^Group / })
  await expect(groups).toHaveCount(2)
  await expect(groups.nth(0)).toHaveAccessibleName(/^Group ① fs: F1/)
  await expect(groups.nth(1)).toHaveAccessibleName(/^Group ② /)
  await expect(app.picture.getByRole('button', { name: /^On F1: .*in group fs/ })).toBeAttached()
  await groups.first().focus()
  await page.keyboard.press('Enter')
  await expect(app.inspector.getByRole('heading', { name: 'The group fs' })).toBeVisible()
  await app.inspector.getByText('More facts').press('Enter')
  await expect(app.inspector.getByText('09-00-56-FF-80-2A')).toBeVisible()
})

test('any figure of the run can be shown, and its cells select their events', async ({
  app,
  page,
}) => {
  await app.openLink(linkToPage('two-phase-commit', 'instant'))
  await app.more('Results and events')
  await page.getByRole('combobox', { name: 'Figure' }).selectOption('Disk logs')
  const cell = page.getByRole('button', { name: /^P1 #1.*T1 prepared/ })
  await cell.click()
  await expect(cell).toHaveAttribute('aria-current', 'true')
})
