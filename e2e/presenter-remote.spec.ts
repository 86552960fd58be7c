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

test('no control that the lecturer has used keeps the remote’s keys', async ({ app, page }) => {
  await openStep(app, 'two-phase-commit', 'problem')
  await page.keyboard.press('p')
  const parameter = async (selector) => {
    await app.more('Parameters')
    return app.story.locator(selector).first()
  }
  const uses = {
    slider: async () =>
      (await parameter('input[type="range"]')).click({ position: { x: 4, y: 8 } }),
    list: async () => {
      const list = await parameter('select')
      await list.dispatchEvent('pointerdown')
      await list.focus()
    },
    choice: async () => (await parameter('label:has(input[type="radio"]:checked)')).click(),
    events: async () => {
      await page.keyboard.press('e')
      await app.story.getByRole('option').first().click()
    },
    footnote: () => app.picture.locator('[data-type="more"]').first().click(),
  }
  for (const [control, use] of Object.entries(uses))
    for (const key of ['PageDown', 'ArrowRight', 'ArrowDown']) {
      await use()
      const step = Number(await app.story.getAttribute('data-lesson-step'))
      await app.press(key)
      await expect(app.story.locator('.pane-content'), `${key} after ${control}`).toHaveCount(0)
      await expect(page.locator('.popup')).toHaveCount(0)
      await expect(app.story).toHaveAttribute('data-lesson-step', `${Math.max(step, 0) + 1}`)
      await app.press('PageUp')
    }

  // Without a pointer, the arrows are the only way to move a slider.
  const slider = await parameter('input[type="range"]')
  await slider.press('Shift')
  await slider.press('ArrowRight')
  await expect(slider).toHaveValue('1')
  await page.keyboard.press('?')
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('dialog')).toHaveCount(0)
})
