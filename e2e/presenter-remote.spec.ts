// What a lecturer can do in Present with the remote alone, and what a screen reader hears of it.
import { choose, openMenu } from './menu.ts'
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
  // A click would open the browser's own list, or move the cursor to an event.
  const touch = async (control) => {
    await control.dispatchEvent('pointerdown')
    await control.focus()
  }
  const uses = {
    slider: async () =>
      (await parameter('input[type="range"]')).click({ position: { x: 4, y: 8 } }),
    list: async () => touch(await parameter('select')),
    choice: async () => (await parameter('label:has(input[type="radio"]:checked)')).click(),
    events: async () => {
      await page.keyboard.press('e')
      await touch(app.story.getByRole('listbox'))
    },
    footnote: async () => {
      await app.picture.locator('[data-type="more"]').first().click()
      await expect(page.locator('.popup')).toBeVisible()
    },
  }
  for (const [control, use] of Object.entries(uses))
    for (const key of ['PageDown', 'ArrowRight', 'ArrowDown']) {
      await use()
      await app.press(key)
      await expect(app.story, `${key} after ${control}`).toHaveAttribute('data-lesson-step', '1')
      await expect(page.locator('.popup')).toHaveCount(0)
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

test('the remote reads a long result to its end before it leaves, and the presenter’s window has all of it', async ({
  app,
  page,
}) => {
  await openStep(app, 'two-phase-commit', 'The commit point')
  await page.keyboard.press('p')
  await page.waitForFunction(() => document.fullscreenElement)
  await openMenu(page, 'C')
  await choose(page, 'Crash it')
  await app.settled()
  while (!(await app.story.innerText()).includes('Result')) await app.press('PageDown')
  const lines = await app.story.locator('.event-list > li').all()
  await expect(lines.at(-1)).not.toBeInViewport()
  const presenter = await openPresenter(page)
  const notes = presenter.getByRole('region', { name: 'This step' })
  await expect(notes).toContainText(`${lines.length}. `)
  const offer = presenter.getByText('Press Next again')
  const isWhole = (line) =>
    line.evaluate((each) => {
      const [own, list] = [each, each.parentElement].map((box) => box.getBoundingClientRect())
      return own.top >= list.top - 1 && own.bottom <= list.bottom + 1
    })
  for (const line of lines) {
    while (!(await isWhole(line))) {
      await expect(offer).toHaveCount(0)
      await presenter.keyboard.press('PageDown')
    }
  }
  await presenter.keyboard.press('PageDown')
  await expect(offer).toBeVisible()
  await presenter.keyboard.press('PageDown')
  await expect(app.story.locator('h2')).toHaveText('The commit point')
})
