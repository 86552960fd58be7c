// What a lecturer can do in Present with the remote alone, and what a screen reader hears of it.
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true, viewport: { width: 1366, height: 768 } })

async function openPresenter(page) {
  const opened = page.waitForEvent('popup')
  await page.keyboard.press('n')
  const presenter = await opened
  await expect(presenter.getByRole('region', { name: 'This step' })).toBeVisible()
  return presenter
}

test('a page is announced in the presenter’s window while that has the focus', async ({
  app,
  page,
}) => {
  await openStep(app, 'two-phase-commit', 'problem')
  await page.keyboard.press('p')
  const presenter = await openPresenter(page)
  const title = presenter.getByRole('region', { name: 'Next' }).locator('p > b').first()
  await expect(title).not.toBeEmpty()
  const next = await title.innerText()
  await presenter.keyboard.press('PageDown')
  await expect(presenter.locator('[aria-live]')).toContainText(next)
  await expect(page.locator('.announcements')).toBeEmpty()
  await presenter.close()
  await page.keyboard.press('PageUp')
  await expect(page.locator('.announcements')).not.toBeEmpty()
})
