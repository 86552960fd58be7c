import { linkToFixture } from './lesson-links.ts'
import { menuIn, openList } from './menu.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

test('Tab leads from the gallery into a lesson, whose title takes the focus, and the keys play it in the Timeline', async ({
  app,
}) => {
  const { page } = app
  await app.open()
  const card = page.locator('#scn-lost-reply')
  for (
    let i = 0;
    i < 60 && !(await card.evaluate((node) => node === document.activeElement));
    i++
  ) {
    await page.keyboard.press('Tab')
  }
  await expect(card).toBeFocused()
  await page.keyboard.press('Enter')
  await app.settled()
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused()
  await page.keyboard.press('l')
  await expect(app.picture.locator('.timeline-place')).toBeVisible()
  expect(await app.playTo()).toBeGreaterThan(0)
})

test('with reduced motion nothing animates', async ({ app, page }) => {
  await app.openLink(linkToFixture('message-exchange'))
  await page.keyboard.press('PageDown')
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
})

test('a dialog left with Esc hears no more keys, and gives the keyboard its place back', async ({
  app,
}) => {
  const { page } = app
  await app.openLink(linkToFixture('lost-reply'))
  await page.getByRole('button', { name: 'Play' }).focus()
  await page.keyboard.press('s')
  await expect(page.getByRole('dialog', { name: 'Share this instant' })).toBeVisible()
  // Sent together, as fast fingers do.
  await Promise.all([page.keyboard.press('Escape'), page.keyboard.press('x')])
  await expect(menuIn(page)).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Play' })).toBeFocused()
  // As a browser may that asks nobody first.
  await page.keyboard.press('s')
  await page.getByRole('dialog').evaluate((dialog: HTMLDialogElement) => dialog.close())
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(page.getByRole('dialog', { includeHidden: true })).toHaveCount(0)
})

test('Enter chooses a machine from the list, the next Enter its first fault, and Undo keeps the focus in the story', async ({
  app,
}) => {
  const { page } = app
  await app.openLink(linkToFixture('message-exchange'))
  const dialog = await openList(page)
  await expect(dialog.getByRole('button', { name: /^A / })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('button', { name: 'Crash it' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(dialog).toBeHidden()
  await app.story.getByRole('button', { name: 'Undo' }).press('Enter')
  await expect(app.story).not.toContainText('Your experiment')
  await expect(app.story).toBeFocused()
})

test('the list of keys is read from its beginning', async ({ app }) => {
  const { page } = app
  await page.setViewportSize({ width: 1280, height: 720 })
  await app.open()
  await expect(page.getByRole('button', { name: 'Keys and help' })).toBeVisible()
  await page.keyboard.press('?')
  const dialog = page.getByRole('dialog', { name: 'Keys and help' })
  await expect(dialog.locator(':focus')).toBeInViewport({ ratio: 1 })
  await expect(dialog.getByRole('heading')).toBeInViewport({ ratio: 1 })
  await expect(dialog.getByRole('row').first()).toBeInViewport({ ratio: 1 })
})

test('a key that is held down stops where something is asked', async ({ app }) => {
  const { page } = app
  await app.openLink(linkToFixture('lost-reply'))
  // It is asked at its moment, which is still to come.
  await expect(app.question).toHaveCount(0)
  await page.keyboard.down('PageDown')
  for (let i = 0; i < 5; i++) await page.keyboard.down('PageDown')
  await expect(app.question).toBeVisible()
  await page.keyboard.up('PageDown')
  // After a pause, a press is no longer hurried.
  await app.settled()
  await page.waitForTimeout(700)
  await page.keyboard.press('PageDown')
  await expect(app.question).toBeHidden()
})
