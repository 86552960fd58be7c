import { expect, test } from './page.ts'
import { decodeLink } from './product.ts'

test('a station says what it tries, and has no processor', async ({ app }) => {
  const { page } = app
  await app.open()
  await app.fixture('ethernet-collision')
  await expect(page.getByRole('region', { name: 'Wire' })).toBeVisible()
  expect(await app.playTo('S1’s frame has arrived')).toBe(2)
  await page.keyboard.press('End')
  await expect(app.stage.getByText('1 sent, 0 abandoned').first()).toBeVisible()
  await expect(app.stage).not.toContainText('CPU')
})

test('a chosen backoff changes the run and appears as the root cause', async ({ app }) => {
  const { page } = app
  await app.open()
  await app.fixture('ethernet-collision')
  for (let i = 0; i < 3; i++) {
    await page.keyboard.press('PageDown')
    await page.keyboard.press('r')
  }
  await expect(
    app.story.getByRole('heading', { name: 'S1 notices the collision too' }),
  ).toBeVisible()
  const dialog = await app.whatIf()
  await expect(dialog.getByText('is a load generator and has no processor').first()).toBeVisible()
  const slots = dialog.getByLabel(/Choose the slots of S1’s next backoff/)
  await slots.fill('2')
  await expect(dialog.getByText('Write a number from 0 to 1.')).toBeVisible()
  await slots.fill('0')
  const before = await app.fingerprint.textContent()
  await slots.press('Enter')
  await expect(app.fingerprint).not.toHaveText(before ?? '')
  await expect
    .poll(() => decodeLink(new URL(page.url()).hash).state?.inputs.interventions)
    .toMatchObject([{ action: 'pin', target: 'S1' }])
  // On to the backoff of S1, and why it was so long.
  await app.stage
    .getByRole('button', { name: /^Station S1/ })
    .first()
    .click()
  const told = page.getByRole('region', { name: 'Inspector' })
  const chosen = told.getByText(/set by an injected fault/)
  for (let i = 0; i < 40 && !(await chosen.isVisible()); i++)
    await page.keyboard.press('ArrowRight')
  await expect(chosen).toBeVisible()
  await expect(told.getByText(/you choose 0 slots for S1’s next backoff/i)).toBeVisible()
})

test('reference values do not give away an open question', async ({ app }) => {
  await app.openLesson('ethernet-collision')
  await app.details()
  for (let i = 0; i < 3; i++) await app.page.keyboard.press('PageDown')
  await expect(app.story).toContainText('Above what cable length')
  await app.page.getByText('Reference values and metrics').click()
  await expect(app.story).toContainText('Hidden until you predict.')
  await expect(app.story).not.toContainText('6,650')
})

test('greyed once a station does not back off any more', async ({ app }) => {
  const { page } = app
  await app.open()
  await app.fixture('ethernet-collision')
  expect(await app.playTo('S1’s frame has arrived')).toBe(2)
  await page.keyboard.press('End')
  const dialog = await app.whatIf()
  const s1 = dialog.getByRole('button', { name: /^S1 / })
  if (await s1.count()) await s1.click()
  await expect(dialog.getByText(/S1 does not back off after this moment/)).toBeVisible()
})

test.describe('many stations', () => {
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ])
    test(`are boxes with a state, none on another, at ${viewport.width} px`, async ({ app }) => {
      const { page } = app
      await page.setViewportSize(viewport)
      await app.openLesson('ethernet-under-load')
      await page.keyboard.press('PageDown')
      await expect(app.story).toContainText('With 24 stations')
      await app.details()
      await page.keyboard.press('ArrowRight')
      await expect(app.stage.getByText(/^(Station )?S24$/)).toBeVisible()
      const boxes = await app.stage
        .getByRole('button', { name: /^Station S\d+, \w+/ })
        .locator('rect')
        .evaluateAll((nodes) =>
          nodes.map((node) => {
            const { left, right, top, bottom } = node.getBoundingClientRect()
            // A target reaches 3 px beyond its box.
            return { left: left + 3, right: right - 3, top: top + 3, bottom: bottom - 3 }
          }),
        )
      expect(boxes).toHaveLength(24)
      boxes.forEach((one, i) => {
        for (const other of boxes.slice(i + 1))
          expect(
            one.right <= other.left + 0.5 ||
              other.right <= one.left + 0.5 ||
              one.bottom <= other.top + 0.5 ||
              other.bottom <= one.top + 0.5,
          ).toBe(true)
      })
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
        viewport.width,
      )
    })
})
