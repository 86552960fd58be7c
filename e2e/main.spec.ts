// The shortest way through the page with motion, which plays in real time.
import { linkOf } from './address.ts'
import { expect, test } from './page.ts'

test('a lesson opens from the gallery, plays to its next step, pauses, and Back returns', async ({
  app,
  page,
}) => {
  const time = page.getByRole('timer', { name: 'Time' })
  const slider = page.getByRole('slider', { name: 'Position in the run' })
  const play = page.getByRole('button', { name: 'Play' })
  await app.open()
  await app.lesson('lost-reply')
  expect(await linkOf(page)).toContain('#s=')
  await page.goBack()
  await expect(page.getByRole('heading', { name: 'Many machines, one computer.' })).toBeVisible()
  await page.goForward()
  await app.settled()

  const start = await time.textContent()
  await app.press(']', ']', 'PageDown')
  await expect(app.story).toContainText('Step 2 of')
  await expect(time).not.toHaveText(start)
  await expect(slider).not.toHaveValue('0')

  const before = await time.textContent()
  await play.click()
  await expect(time).not.toHaveText(before)
  // Playback may have reached a question by now, so the button is looked for and pressed at once.
  await page
    .locator('.playback .play')
    .evaluate((button) => button.textContent === 'Pause' && button.click())
  await expect(play).toBeVisible()
  const held = await time.textContent()
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
  await expect(time).toHaveText(held)
})
