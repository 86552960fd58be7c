// Making the picture readable from the back row, and under the browser's zoom.
import { hiddenParts } from './lessons/phone.ts'
import { menuIn } from './menu.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

const drawing = (page) => page.locator('.lesson-drawing svg.self-styled')
const press = async (page, ...keys) => {
  for (const key of keys) await page.keyboard.press(key)
}
/** How many px a unit of the picture takes. */
const scaleOf = (page) => drawing(page).evaluate((svg) => svg.getScreenCTM().a * devicePixelRatio)
const partOf = async (page) => (await drawing(page).getAttribute('viewBox')).split(' ').map(Number)
const mapped = (page) => expect(page.locator('.map-status')).toHaveText(/faults tried/)

/** The keys alone reach both far corners at twice the size, and Next restores the picture. */
async function expectEnlarging(page): Promise<void> {
  const [scale, [, , width, height]] = [await scaleOf(page), await partOf(page)]
  await press(page, 'z')
  await expect.poll(() => scaleOf(page)).toBeCloseTo(2 * scale, 1)
  for (let i = 0; i < 4; i++) await press(page, 'Shift+ArrowLeft', 'Shift+ArrowUp')
  await expect.poll(() => partOf(page)).toEqual([0, 0, width / 2, height / 2])
  for (let i = 0; i < 4; i++) await press(page, 'Shift+ArrowRight', 'Shift+ArrowDown')
  await expect.poll(() => partOf(page)).toEqual([width / 2, height / 2, width / 2, height / 2])
  await press(page, '=')
  await expect.poll(() => scaleOf(page)).toBeCloseTo(3 * scale, 1)
  await press(page, 'PageDown')
  await expect(page.locator('.lesson-drawing')).toHaveAttribute('data-enlarged', 'false')
  expect((await partOf(page)).slice(0, 2)).toEqual([0, 0])
}

for (const viewport of [
  { width: 1024, height: 768 },
  { width: 1920, height: 1080 },
])
  test.describe(`at ${viewport.width}×${viewport.height}`, () => {
    test.use({ viewport })

    test('the keys enlarge a stage with its Diagram, a figure, and the map, which is on one page', async ({
      app,
      page,
    }) => {
      await app.openLesson('lamport-clocks')
      await press(page, 'p')
      await app.settled()
      await expectEnlarging(page)
      await press(page, 'p')
      await app.openLesson('two-phase-commit')
      await expect(page).toHaveTitle(/^Two-phase commit/)
      await press(page, 'p')
      await app.settled()
      await expectEnlarging(page)
      await press(page, 'k')
      await mapped(page)
      await expect(page.locator('.map-window[data-target="C"]')).toContainText([
        'aborts',
        'blocks',
        'commits',
      ])
      await expect(page.getByRole('button', { name: 'Later' })).toHaveCount(0)
      await expectEnlarging(page)
    })
  })

test('in Present the wheel enlarges at the pointer, a drag moves, and a machine still opens its menu', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  await press(page, 'p')
  await app.settled()
  const machine = page.locator('[data-machine="P2"]')
  const before = await machine.boundingBox()
  const [x, y] = [before.x + before.width / 2, before.y + before.height / 2]
  await page.mouse.move(x, y)
  await page.mouse.wheel(0, -500)
  await expect
    .poll(async () => (await machine.boundingBox()).width)
    .toBeGreaterThan(1.5 * before.width)
  const middle = async () => machine.boundingBox().then((box) => box.x + box.width / 2)
  expect(Math.abs((await middle()) - x)).toBeLessThan(3)
  await page.mouse.down()
  await page.mouse.move(x - 100, y, { steps: 3 })
  await page.mouse.up()
  await expect.poll(async () => Math.abs((await middle()) - (x - 100))).toBeLessThan(3)
  await expect(menuIn(page)).toHaveCount(0)
  await page.mouse.click(x - 100, y)
  await expect(menuIn(page)).toBeVisible()
  await press(page, 'Escape')
  await page.getByRole('button', { name: 'Reset view' }).click()
  await expect.poll(async () => (await machine.boundingBox()).width).toBeCloseTo(before.width, 0)
})

test('the browser’s zoom enlarges the labels, except in Present', async ({
  app,
  page,
  context,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  const client = await context.newCDPSession(page)
  const zoomTo = async (factor) => {
    const size = { width: 1920 / factor, height: 1080 / factor }
    await client.send('Emulation.setDeviceMetricsOverride', {
      ...size,
      deviceScaleFactor: factor,
      mobile: false,
    })
    await page.waitForFunction((width) => innerWidth === width, size.width)
  }
  const label = () =>
    drawing(page).evaluate((svg) => {
      const heights = [...svg.querySelectorAll('text')].map(
        (text) => text.getBoundingClientRect().height,
      )
      return heights.sort((a, b) => a - b)[heights.length >> 1] * devicePixelRatio
    })
  await app.openLesson('two-phase-commit')
  await press(page, 'PageDown', 'PageDown')
  await zoomTo(1)
  await app.settled()
  const usual = await label()
  await zoomTo(2)
  await expect.poll(label).toBeGreaterThan(1.5 * usual)
  await expect(page.locator('.lesson-drawing')).toHaveAttribute('data-overflows', 'true')
  // On the next visit, the page is zoomed from the start.
  await page.evaluate(() => sessionStorage.clear())
  await page.reload()
  await app.settled()
  await expect.poll(label).toBeGreaterThan(1.5 * usual)
  await press(page, 'p')
  await expect(page.locator('.lesson-drawing')).toHaveAttribute('data-overflows', 'false')
  await press(page, 'p')
  await zoomTo(3)
  await expect.poll(() => page.evaluate(hiddenParts)).toEqual([])
  await zoomTo(1)
  await expect.poll(label).toBeCloseTo(usual, 0)
})
