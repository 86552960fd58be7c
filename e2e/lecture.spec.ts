import { linkToPage } from './lesson-links.ts'
import { expect, test } from './page.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

/** Reaches a button with the Tab key, and presses it. */
async function activate(app, name) {
  const button = app.story.getByRole('button', { name })
  await expect(button).toBeVisible()
  const hasFocus = () => button.evaluate((its) => its.matches(':focus-visible'))
  for (let i = 0; i < 80 && !(await hasFocus()); i++) await app.page.keyboard.press('Tab')
  await expect(button).toBeFocused()
  await app.press('Enter')
}

test('a lesson and an experiment are completed by keyboard alone, in the dark theme', async ({
  app,
  page,
}) => {
  await app.open()
  await page.keyboard.press('t')
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await page.keyboard.press('/')
  await page.keyboard.type('two-phase commit')
  await app.press('Enter')
  await expect(page).toHaveURL(/two-phase-commit@/)

  await app.press('ArrowRight')
  await expect(app.story.getByRole('heading', { level: 2 })).toHaveText('Phase 1: voting')
  expect(await app.findings()).toEqual([])
  await app.playTo('The commit point')
  await app.press('ArrowRight')
  await expect(app.story).not.toContainText('only C knows')
  await app.press('PageUp')
  await expect(app.story).toContainText('only C knows')

  await activate(app, 'Crash the coordinator now')
  await expect(app.story.getByRole('list', { name: 'Events' })).toContainText('crashes')
  expect(await app.findings()).toEqual([])
  await activate(app, 'Back to the lesson')
  expect(await app.playTo()).toBe(2)
  await app.press('PageDown')
  await expect(app.story).toHaveAttribute('data-last', 'true')
})

test('a remote that sends arrow keys ends a lesson, and undoes one press too many', async ({
  app,
  page,
}) => {
  await app.openLink(linkToPage('two-phase-commit', 'end'))
  await app.press('p', 'ArrowDown', 'ArrowRight', 'ArrowRight', 'ArrowRight')
  await expect(app.story).toHaveAttribute('data-last', 'true')
  await page.keyboard.press('ArrowRight')
  await expect(app.story).toContainText('Step 1 of')
  await app.press('ArrowLeft')
  await expect(app.story).toHaveAttribute('data-last', 'true')
  await app.press('ArrowUp', 'ArrowUp', 'ArrowUp')
  await expect(app.story.getByRole('heading', { name: 'The answer' })).toBeVisible()
  await expect(page).toHaveURL(/two-phase-commit@/)
})
