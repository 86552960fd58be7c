// What browsers do to a page: translation, printing and forced colours.
import { expect, test } from './page.ts'
import { libraryDocument } from './product.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })
test.beforeEach(({ app }) => app.openLesson('two-phase-commit'))

/** Imitates Chrome's translator. */
function translate() {
  for (const element of document.querySelectorAll('#root :not(svg *, font)'))
    for (const node of [...element.childNodes].filter((child) => child instanceof Text)) {
      node.before(Object.assign(document.createElement('font'), { textContent: node.data }))
      node.remove()
    }
}

test('a translated page keeps working and updating', async ({ app, page }) => {
  await page.evaluate(translate)
  await page.keyboard.press(']')
  await expect(page.getByRole('region', { name: 'Transport' })).toContainText('Speed 2×')
  while ((await app.story.getAttribute('data-last')) !== 'true') {
    await page.evaluate(translate)
    await app.press('PageDown')
  }
  await expect(app.story.locator('h2')).toHaveText(
    libraryDocument('two-phase-commit').takeaway.title,
  )
  await page.keyboard.press('Home')
  await app.tab('Timeline')
  for (const step of [2, 3]) {
    await page.evaluate(translate)
    await page.keyboard.press('PageDown')
    await expect(app.story).toContainText(`Step ${step} of`)
  }
})

test('printing in portrait keeps the pictures that are on screen', async ({ page }) => {
  await page.getByRole('button', { name: 'Timeline' }).click()
  const picture = await page.locator('.timeline > svg').elementHandle()
  await page.pdf({ format: 'A4' })
  expect(await picture.evaluate((element) => element.isConnected)).toBe(true)
})

test('the page asks not to be darkened, and in forced colours the chosen tab stands out', async ({
  page,
}) => {
  await expect(page.locator('meta[name="darkreader-lock"]')).toBeAttached()
  await expect(page.locator('html')).toHaveCSS('color-scheme', /only/)
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' })
  const lookOf = (name) =>
    page.getByRole('button', { name, exact: true }).evaluate((button) => {
      const { backgroundColor, borderTopWidth, outlineStyle } = getComputedStyle(button)
      return [backgroundColor, borderTopWidth, outlineStyle]
    })
  expect(await lookOf('Diagram')).not.toEqual(await lookOf('Timeline'))
})

test('a remote’s start button returns to the presentation', async ({ page }) => {
  for (const [key, mode] of [
    ['p', 'presentation'],
    ['Escape', 'page'],
    ['F5', 'presentation'],
  ]) {
    await page.keyboard.press(key)
    await expect(page.locator('main')).toHaveAttribute('data-mode', mode)
    await page.waitForFunction(
      (full) => Boolean(document.fullscreenElement) === full,
      mode !== 'page',
    )
  }
})
