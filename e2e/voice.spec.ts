import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

test('a tied sentence keeps its space and waits for its event, unless motion is reduced', async ({
  app,
  page,
}) => {
  await openStep(app, 'lost-reply', 'A cannot tell which message was lost')
  const sentence = app.story.locator('.told', { hasText: 'A hears nothing' })
  await expect(sentence).toHaveAttribute('data-tie', 'current')
  const ink = await page
    .locator('svg text', { hasText: /^timeout$/ })
    .first()
    .evaluate((label) => getComputedStyle(label).fill)
  await expect(sentence.getByText('timeout', { exact: true })).toHaveCSS('color', ink)
  expect(await app.findings()).toEqual([])
  const place = await sentence.boundingBox()

  await page.keyboard.press('ArrowLeft')
  await expect(sentence).toHaveAttribute('data-tie', 'ahead')
  await expect(sentence).toHaveCSS('opacity', '1')
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await expect(sentence).toHaveCSS('opacity', '0')
  expect(await sentence.boundingBox()).toEqual(place)
  expect(await app.story.ariaSnapshot()).toContain('A hears nothing')
  await page.keyboard.press('PageDown')
  await expect(sentence).toHaveCSS('opacity', '1')
})

test('when Play rewinds a step, its goal is judged at once for the first frame', async ({
  app,
  page,
}) => {
  await app.openLesson('leader-election')
  const goal = page.locator('.invariant-list summary')
  await expect(goal).toContainText('Pending: ')
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  // The picture and the goal are read in the same frame.
  const atRewind = page.waitForFunction(
    () =>
      !document.querySelector('svg[data-highlights]').textContent.includes('crashed') &&
      document.querySelector('.invariant-list summary').textContent,
  )
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  expect(await (await atRewind).jsonValue()).toContain('Met so far: ')
})
