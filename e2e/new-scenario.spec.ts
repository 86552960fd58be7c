// New scenario offers the examples and an empty scenario in any system.
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

test('an example opens as a copy that runs, and an empty system leaves that copy alone', async ({
  app,
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const title = page.getByLabel('The scenario’s title')
  const example = page.getByRole('button', { name: /^A stale read/ })
  await page.goto('./')
  await button('New scenario').press('Enter')
  await expect(example).toBeVisible()
  expect(await app.findings()).toEqual([])
  await page.keyboard.press('Escape')
  await expect(button('New scenario')).toBeFocused()
  await page.keyboard.press('Enter')
  await example.press('Enter')
  await expect(page.getByText('v0 (stale)').first()).toBeVisible()
  await title.fill('Mine')
  await app.settled()

  await page.evaluate('location.hash = ""')
  await button('New scenario').click()
  await page.getByRole('combobox', { name: 'System' }).selectOption('two-phase-commit')
  await button('Start empty').click()
  await expect(title).toHaveValue('')
  await expect(page.getByRole('button', { name: /^Coordinator C/ }).first()).toBeVisible()
  await page.evaluate('location.hash = ""')
  await button('Mine').click()
  await expect(page.getByText('v0 (stale)').first()).toBeVisible()
})

test('a long story’s outcome stays in view while its rows scroll', async ({ app, page }) => {
  const text = `system lost-reply\n${'A add 5\n'.repeat(30)}`
  await page.goto('./')
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'long.txt', mimeType: 'text/plain', buffer: Buffer.from(text) })
  await app.settled()
  await expect(page.locator('.pinned-outcome').getByText('returns 250')).toBeInViewport({
    ratio: 1,
  })
  await expect(page.locator('[aria-label$="Outcome"]')).not.toBeInViewport()
})
