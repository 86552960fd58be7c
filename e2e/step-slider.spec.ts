import { linkToPage } from './lesson-links.ts'
import { PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'

test.use({ viewport: PHONE, hasTouch: true, isMobile: true, reducedMotion: 'reduce' })

test('a finger that scrolls leaves a slider alone, and one that drags it keeps hold of it', async ({
  app,
  browserName,
  page,
}) => {
  test.skip(browserName !== 'chromium', 'Only Chromium can be sent the parts of a touch.')
  await app.open(linkToPage('parallel-make', 'biggest-last'))
  const slider = page.getByRole('slider', { name: 'Processors' })
  const session = await page.context().newCDPSession(page)
  /** Each point is a share of the slider's width, and a distance below it. */
  async function touch(
    points: readonly [number, number][],
    afterEach = async () => {},
  ): Promise<void> {
    await slider.evaluate((element) => element.scrollIntoView({ block: 'center' }))
    const { x, y, width, height } = await slider.boundingBox()
    for (const [i, [share, down]] of points.entries()) {
      await session.send('Input.dispatchTouchEvent', {
        type: i === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x: x + share * width, y: y + height / 2 + down }],
      })
      if (i > 0) await afterEach()
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  }
  await touch([
    [0.1, 0],
    [0.1, 20],
    [0.11, 40],
  ])
  await expect(slider).toHaveValue('4')
  const result = page.locator('.step-slider [data-progress="whole"]')
  await touch(
    [
      [0.45, 0],
      [0.7, 0],
      [0.99, 0],
    ],
    () => expect(result).toContainText('→'),
  )
  await expect(slider).toHaveValue('8')
  await expect(page.getByText(/^Written for \w[\w ]* = 4\.$/)).toBeVisible()
})

test.describe('in Present', () => {
  test.use({ viewport: { width: 1366, height: 768 }, hasTouch: false, isMobile: false })

  test('a remote turns the page after a step’s slider was clicked', async ({ app, page }) => {
    await app.open(linkToPage('store-and-forward', 'forward'))
    await page.getByRole('button', { name: 'Present', exact: true }).click()
    const slider = page.getByRole('slider', { name: 'Lines on the shortest path' })
    for (const [key, back] of [
      ['PageDown', 'PageUp'],
      ['ArrowRight', 'ArrowLeft'],
    ]) {
      await expect(slider).toHaveValue('4')
      await slider.click({ position: { x: 4, y: 10 } })
      await expect(app.story).toContainText('333 ms → 87.1 ms')
      await expect(app.story.locator('.told').last()).toContainText('takes 333 ms')
      await page.keyboard.press(key)
      await expect(app.story).toContainText('When does its last byte arrive?')
      await app.settled()
      await page.keyboard.press(back)
    }
  })
})
