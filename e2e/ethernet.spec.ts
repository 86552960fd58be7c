import { choose, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import { decodeLink } from './product.ts'

test('a station has no processor, but its backoff can be chosen', async ({ app, page }) => {
  await app.open()
  await app.fixture('ethernet-collision')
  await app.playTo('S1 notices the collision too')
  await app.picture
    .getByRole('button', { name: /^Station S1/ })
    .first()
    .click()
  const dialog = await choose(page, 'More faults…')
  const slots = dialog.getByLabel(/Choose the slots of S1’s next backoff/)
  await expect(dialog).toContainText('is a load generator and has no processor')
  await choose(page, /^Back$/)
  await slots.fill('2')
  await expect(dialog.getByText('Write a number from 0 to 1.')).toBeVisible()
  await slots.fill('0')
  await slots.press('Enter')
  await expect
    .poll(() => decodeLink(new URL(page.url()).hash).state?.inputs.interventions)
    .toMatchObject([{ action: 'pin', target: 'S1' }])
})

test('reference values do not give away an open question', async ({ app }) => {
  await app.openLesson('ethernet-under-load')
  await app.page.emulateMedia({ reducedMotion: 'reduce' })
  for (let i = 0; i < 2; i++) await app.page.keyboard.press('PageDown')
  await expect(app.story).toContainText('How much of the 10 Mb/s')
  await app.more('Results and state')
  await app.page.getByText('Reference values and metrics').click()
  await expect(app.story).toContainText('Hidden until you predict.')
  await expect(app.story).not.toContainText(/9\.5[78]/)
})

test('greyed once a station does not back off any more', async ({ app }) => {
  const { page } = app
  await app.open()
  await app.fixture('ethernet-collision')
  await page.keyboard.press('End')
  await openMenu(page, 'S1')
  const dialog = await choose(page, 'More faults…')
  await expect(dialog.getByText(/S1 does not back off after this moment/)).toBeVisible()
})
