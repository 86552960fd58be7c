// The card under a parameter: its curve, its place on the screen, and its way to the lab.
import { linkToPage } from './lesson-links.ts'
import { type AppPage, expect, test } from './page.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })

const cardOf = (app: AppPage) => app.story.getByRole('region', { name: 'Result of this parameter' })

async function openParameters(app: AppPage, lesson: string, step: string): Promise<void> {
  await app.openLink(linkToPage(lesson, step))
  await app.story.getByRole('button', { name: 'Parameters', exact: true }).click()
}

test('a key opens the card, a point moves the slider, and the lab draws the same result', async ({
  app,
  page,
}) => {
  await openParameters(app, 'how-much-of-the-wire', 'idle')
  const [card, slider] = [cardOf(app), app.story.getByRole('slider', { name: /^Protocol/ })]
  await slider.press('ArrowRight')
  await expect(card).toContainText('→')
  await expect(card).toHaveAttribute('data-progress', 'whole')
  expect(await app.findings()).toEqual([])
  const max = await slider.getAttribute('max')
  const last = card.locator(`[data-value="${max}"]`)
  await last.click()
  await expect(slider).toHaveValue(max)
  await expect(last).toHaveAttribute('data-role', 'now')
  const result = Number.parseFloat(
    (await card.locator('.card-quantity').textContent()).split('→')[1],
  )
  await card.getByRole('button', { name: 'Enlarge' }).click()
  await expect(page.getByText('All runs are done.')).toBeVisible()
  expect(Number(await page.locator('.points td').last().textContent())).toBeCloseTo(result, 1)
  await page.getByRole('link', { name: 'Back to the lesson' }).click()
  await expect(last).toHaveAttribute('data-role', 'now')
})

test('a slider stays under the pointer while the card above it closes', async ({ app, page }) => {
  await openParameters(app, 'parallel-make', 'end')
  await app.story.getByRole('slider', { name: /^Processors/ }).fill('8')
  await expect(cardOf(app)).toContainText('→')
  const slider = app.story.getByRole('slider', { name: /^The biggest file/ })
  await slider.hover()
  const { y } = await slider.boundingBox()
  await page.mouse.down()
  await expect(cardOf(app)).toContainText(/before: 4\s×/)
  expect(Math.abs((await slider.boundingBox()).y - y)).toBeLessThan(2)
  await page.mouse.up()
  await expect(cardOf(app).locator('.card-quantity')).toBeInViewport()
})

test('a phone shows the slider, the curve and the numbers together, and a higher picture moves none', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openParameters(app, 'parallel-make', 'end')
  const slider = app.story.getByRole('slider', { name: /^Processors/ })
  const quantity = cardOf(app).locator('.card-quantity')
  await slider.fill('8')
  await expect(quantity).toContainText('31.6 s → 26.2 s')
  const { y } = await slider.boundingBox()
  await slider.fill('32')
  await expect(quantity).toContainText('31.6 s → 19.2 s')
  await app.settled()
  await expect.poll(async () => Math.abs((await slider.boundingBox()).y - y)).toBeLessThan(2)
  await expect(slider).toBeInViewport({ ratio: 1 })
  const [numbers, bar] = [
    await quantity.boundingBox(),
    await page.locator('.playback').boundingBox(),
  ]
  expect(numbers.y + numbers.height).toBeLessThanOrEqual(bar.y)
})

test('the curve of a user’s own scenario is enlarged in a dialog, and saved from there', async ({
  app,
  page,
}) => {
  await app.open()
  await app.file('e2e/fixtures/teacher-moves.scenario.json')
  await app.story.getByRole('button', { name: 'Parameters', exact: true }).click()
  await app.story.getByRole('slider', { name: /^The book/ }).press('ArrowRight')
  await cardOf(app).getByRole('button', { name: 'Enlarge' }).click()
  const dialog = page.getByRole('dialog', { name: / versus / })
  await expect(dialog.getByText('All runs are done.')).toBeVisible()
  const download = page.waitForEvent('download')
  await dialog.getByRole('button', { name: 'Download CSV' }).click()
  expect((await download).suggestedFilename()).toMatch(/^passed-on-and-answered-kilobytes-.*\.csv$/)
})
