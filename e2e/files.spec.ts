// Files and transactions.

import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

test('the map of a transaction’s crashes opens the run of one', async ({ app }) => {
  const { page } = app
  await app.openLesson('intentions-list')
  await page.keyboard.press('k')
  await expect(page.locator('.map-status')).toHaveText(/^\d+ faults tried/)
  await page.locator('.map-window[data-target="F"]').first().click()
  await page.keyboard.press('Enter')
  await expect(app.story).toContainText('Your experiment')
  await expect(page).toHaveURL(/do=[^!]+:crash:F/)
})

test('a whole disk is a map: arrows walk its blocks, and each has a name', async ({ app }) => {
  const { page } = app
  await app.open('s=1p.half-done-work@1~filesOnDisk=5000!t=40000000000.x70w1e')
  await app.settled()
  await app.more('Results and events')
  const map = page.getByRole('slider', { name: 'Blocks of the disk of F' })
  await map.focus()
  await expect(map).toHaveAttribute('aria-valuemax', '10001')
  await expect(map).toHaveAttribute('aria-valuetext', 'Block 0: written, last read at 233.8542 ms.')
  await page.keyboard.press('ArrowRight')
  await expect(map).toHaveAttribute('aria-valuetext', /^Block 1: read at/)
  await page.keyboard.press('End')
  await expect(map).toHaveAttribute('aria-valuetext', /^Block 10001: read/)
  await page.keyboard.press('PageUp')
  await expect(map).toHaveAttribute('aria-valuetext', 'Block 10000: unchanged.')
  expect(await app.barriers()).toEqual([])
  await page.keyboard.press('Enter')
  await expect(app.inspector.getByRole('heading')).toContainText(/disk/)
})
