// The gallery as a place in which one finds something.
import { expect, test } from './page.ts'

test('on a phone one can read what one looks for', async ({ app }) => {
  const { page } = app
  await page.setViewportSize({ width: 390, height: 844 })
  await app.open()
  const field = page.getByRole('searchbox')
  await field.fill('two-phase commit')
  const fits = () => field.evaluate((its) => its.scrollWidth <= its.clientWidth)
  expect(await fits()).toBe(true)
  await page.keyboard.press('Tab')
  expect(await fits()).toBe(true)
  expect(await app.tooWide()).toBe(0)
})

test('the signs on the cards are whole before the styles of a scenario are there', async ({
  app,
}) => {
  const { page } = app
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/screen-.*\.css/, async (route) => {
    await held
    await route.continue()
  })
  await app.open()
  await expect(page.locator('.confidence-sign').first()).toHaveCSS('fill', 'none')
  release()
})

test('Back leads to the card that was opened, among those that were found', async ({ app }) => {
  const { page } = app
  await page.setViewportSize({ width: 390, height: 844 })
  await app.open()
  await page.getByRole('button', { name: 'Broken, fixed' }).click()
  await page.getByRole('searchbox').fill('e')
  const card = page.locator('.scn').nth(8)
  await card.focus()
  const [place, link] = [await card.boundingBox(), await card.getAttribute('href')]
  await page.keyboard.press('Enter')
  await app.whole()
  await page.goBack()
  await expect(card).toBeFocused()
  await expect(card).toHaveAttribute('href', link ?? '')
  await expect(page.getByRole('searchbox')).toHaveValue('e')
  expect(await card.boundingBox()).toEqual(place)
})
