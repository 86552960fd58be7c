// A larger font or a zoomed page hides neither the text nor the focus.
import { linkToLesson } from './lesson-links.ts'
import { expect, test } from './page.ts'
import { openSandbox } from './pointing.ts'

test.use({ reducedMotion: 'reduce' })

/** A window of 1280 × 720 at 400 %. */
const ZOOMED = { width: 320, height: 180 }

test('the text follows the browser’s font size', async ({ app, page }) => {
  const session = await page.context().newCDPSession(page)
  const setFont = (standard: number) =>
    session.send('Page.setFontSizes', { fontSizes: { standard } })
  const sizeOf = (selector: string): Promise<number> =>
    page
      .locator(selector)
      .first()
      .evaluate((each) => Number.parseFloat(getComputedStyle(each).fontSize))
  await app.open()
  const usual = await sizeOf('.hero-words p')
  try {
    await setFont(32)
    await expect.poll(() => sizeOf('.hero-words p')).toBe(2 * usual)
    expect(await app.tooWide()).toBe(0)
    await app.open(linkToLesson('two-phase-commit'))
    await app.settled()
    expect(await sizeOf('.step-text .told')).toBeGreaterThanOrEqual(30)
    for (const name of ['Next', 'More'])
      await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 })
  } finally {
    // The next test has the same tab.
    await setFont(16)
    await session.detach()
  }
})

for (const size of [{ width: 1280, height: 720 }, ZOOMED])
  test(`the gallery’s header covers no focused control at ${size.width} px`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(size)
    await app.open()
    await page.locator('.cards a').nth(12).focus()
    const header = page.locator('.gallery-top')
    const isInHeader = () => header.evaluate((each) => each.contains(document.activeElement))
    const covered = () =>
      header.evaluate((each) => {
        const { bottom } = document.activeElement.getBoundingClientRect()
        return bottom <= each.getBoundingClientRect().bottom && document.activeElement.textContent
      })
    while (!(await isInHeader())) {
      expect(await covered()).toBe(false)
      await page.keyboard.press('Shift+Tab')
    }
  })

test('in a zoomed page, a Sandbox’s buttons scroll with it', async ({ app, page }) => {
  await page.setViewportSize(ZOOMED)
  await openSandbox(app, 'two-phase-commit')
  const bars = [page.locator('.foot'), page.locator('.playback')]
  for (const bar of bars) await expect(bar).not.toBeInViewport()
  for (const bar of bars) {
    await bar.getByRole('button').first().focus()
    await expect(bar.getByRole('button').first()).toBeInViewport({ ratio: 0.9 })
  }
  expect(await app.tooWide()).toBe(0)
})
