import { linkToFixture } from './lesson-links.ts'
import { choose } from './menu.ts'
import { expect, test } from './page.ts'
import { decodeLink } from './product.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

test('a station has no processor, but its backoff can be chosen', async ({ app, page }) => {
  await app.openLink(linkToFixture('ethernet-collision'))
  await app.playTo('S1 notices the collision too')
  await app.picture
    .getByRole('button', { name: /^Station S1/ })
    .first()
    .click()
  const dialog = await choose(page, 'More faults…')
  const slots = dialog.getByLabel(/Set S1’s next backoff/)
  await expect(dialog).toContainText('is a load generator and has no processor')
  await choose(page, /^Back$/)
  await slots.fill('2')
  await expect(dialog.getByText(/takes a whole number from 0 to 1\b.*, not “2”/)).toBeVisible()
  await slots.fill('0')
  await slots.press('Enter')
  await expect
    .poll(() => decodeLink(new URL(page.url()).hash).state?.inputs.interventions)
    .toMatchObject([{ action: 'pin', target: 'S1' }])
})
