// Compare on a phone, and in a Sandbox.

import { PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })

test('a phone switches between the two runs, each at its own end', async ({ app, page }) => {
  await openStep(app, 'parallel-make', 'end')
  await page.getByRole('button', { name: 'Parameters', exact: true }).click()
  await page.setViewportSize(PHONE)
  await page.getByRole('slider', { name: /^Processors/ }).fill('8')
  await expect(app.picture).toContainText('built in 26.2 s')
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
  const before = page.getByRole('button', { name: 'Run 2: Processors: 4 (before)' })
  await expect(before).toBeInViewport({ ratio: 1 })
  await before.click()
  await expect(app.picture).toContainText('built in 31.6 s')
  await expect(app.picture).not.toContainText('built in 26.2 s')
})

test('a Sandbox shows the same operations without the faults', async ({ app, page }) => {
  await openStep(app, 'intentions-list', 'again')
  await page.getByRole('button', { name: 'Sandbox', exact: true }).click()
  await page
    .getByRole('button', { name: /Show an answer/ })
    .first()
    .click()
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
  await expect(app.picture).toContainText(
    /Run 1: F crashes.*Run 2: Without the faults? and restart/,
  )
  expect(await app.findings()).toEqual([])
  await app.story.getByRole('button', { name: 'Stop comparing' }).click()
  await expect(app.picture).not.toContainText('Run 2')
})
