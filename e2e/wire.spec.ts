// The Timeline and Wire tabs.

import { readFileSync, writeFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { PHONE } from './lessons/phone.ts'
import { choose } from './menu.ts'
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'

const region = (page: Page, name = 'Timeline') => page.getByRole('region', { name, exact: true })
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const picture = (page: Page) => page.locator('.timeline > svg')
const rangeOf = async (page: Page) =>
  (await picture(page).getAttribute('data-range')).split(' ').map(Number)
const durationOf = (page: Page) => rangeOf(page).then(([from, to]) => to - from)

test.use({ reducedMotion: 'reduce', keepsApp: true })

async function openCommitPoint(app) {
  await openStep(app, 'two-phase-commit', 'The commit point')
  await app.tab('Timeline')
  await expect(region(app.page)).toContainText('not to scale')
}

/** On an axis to scale, a zoom or a pan can be read from the range. */
async function openToScale(app) {
  await openCommitPoint(app)
  await button(app.page, 'To scale').click()
  await expect(button(app.page, 'To scale')).toHaveAttribute('aria-pressed', 'true')
  await expect(region(app.page)).toContainText('PREPARE × 3')
}

test('by keyboard: zoom, pan, unfold a machine and select its disk access', async ({
  app,
  page,
}) => {
  await openToScale(app)
  const step = await rangeOf(page)
  await page.keyboard.press('=')
  await expect.poll(() => durationOf(page)).toBeCloseTo((step[1] - step[0]) / 2, -1)
  const [zoomed] = await rangeOf(page)
  await region(page).press('Shift+ArrowLeft')
  await expect.poll(async () => (await rangeOf(page))[0]).toBeLessThan(zoomed)
  await button(page, 'Fit step').press('Enter')
  await expect.poll(() => rangeOf(page)).toEqual(step)
  expect(await app.findings()).toEqual([])

  await region(page).getByRole('button', { name: 'C', exact: true }).press('Enter')
  await button(page, 'C kernel').press('Enter')
  await expect(region(page)).toContainText('processor')
  const access = region(page).getByRole('button', { name: /^disk: force COMMIT/ })
  await access.press('Enter')
  await expect(access).toHaveAttribute('aria-current', 'true')
  await expect(region(page, 'Inspector')).toContainText(/force COMMIT.*from78\.\d+ ms.*duration15/)

  await page.keyboard.press('f')
  await expect.poll(async () => (await rangeOf(page))[0]).toBe(0)
  const whole = await rangeOf(page)
  await page.keyboard.press('PageUp')
  await app.settled()
  const [from, to] = await rangeOf(page)
  expect(from).toBe(0)
  expect(to).toBeLessThan(whole[1])
  await button(page, 'Fit step').press('Enter')
  await expect.poll(async () => (await rangeOf(page))[0]).toBeGreaterThan(0)
})

test('over the strip of the whole run, a pinch zooms and a sideways swipe pans', async ({
  app,
  page,
}) => {
  await openToScale(app)
  await button(page, 'Zoom in').click()
  await page.getByRole('img', { name: /^In view/ }).hover()
  const [from, to] = await rangeOf(page)
  await page.mouse.wheel(-60, 0)
  await expect.poll(async () => (await rangeOf(page))[0]).toBeLessThan(from)
  await page.keyboard.down('Control')
  await page.mouse.wheel(0, -40)
  await page.keyboard.up('Control')
  await expect.poll(() => durationOf(page)).toBeLessThan(0.8 * (to - from))
})

test('a drag pans, Ctrl with the wheel zooms, and only a click moves the cursor', async ({
  app,
  page,
}) => {
  await openToScale(app)
  const cursor = () => page.getByRole('slider').getAttribute('aria-valuetext')
  const [before, [from, to]] = [await cursor(), await rangeOf(page)]
  const { x, y, width } = await picture(page).boundingBox()
  await page.mouse.move(x + width / 2, y + 10)
  await page.mouse.down()
  await page.mouse.move(x + width / 2 + 100, y + 10, { steps: 2 })
  await page.mouse.up()
  await expect.poll(async () => (await rangeOf(page))[0]).toBeLessThan(from)
  expect(await durationOf(page)).toBe(to - from)
  await page.keyboard.down('Control')
  await page.mouse.wheel(0, -100)
  await page.keyboard.up('Control')
  await expect.poll(() => durationOf(page)).toBeLessThan(to - from)
  expect(await cursor()).toBe(before)
  await page.mouse.click(x + width / 2, y + 10)
  await expect.poll(cursor).not.toBe(before)
})

test('the wire shows a collision, and a signal can be selected', async ({ app, page }) => {
  await app.openLesson('ethernet-collision')
  await page.keyboard.press('v')
  await page.keyboard.press('End')
  await app.settled()
  await expect(picture(page)).toBeVisible()
  await page.keyboard.press('f')
  const wire = region(page, 'Wire')
  await expect(wire).toContainText('collision at 2,500 m')
  const signal = wire.getByRole('button', { name: /^S1 transmits/ }).first()
  await signal.press('Enter')
  await choose(app.page, 'Details')
  await expect(signal).toHaveAttribute('aria-current', 'true')
})

test('where the cable does not matter, More opens the Wire', async ({ app, page }) => {
  await openStep(app, 'two-phase-commit', 'One NO aborts everywhere')
  await expect(button(page, 'Wire')).toBeHidden()
  await app.more('Wire')
  await expect(region(page, 'Wire')).toContainText('P1 → C: NO')
  await expect(button(page, 'Wire')).toHaveAttribute('aria-pressed', 'true')
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE })
  test('it fits, and a pinch zooms it', async ({ app, page, context }) => {
    await openCommitPoint(app)
    expect(await app.tooWide()).toBe(0)
    const { x, y, width } = await picture(page).boundingBox()
    const device = await context.newCDPSession(page)
    for (const [type, offsets] of [
      ['touchStart', [-30, 30]],
      ['touchMove', [-60, 60]],
      ['touchEnd', []],
    ])
      await device.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: offsets.map((offset, id) => ({ id, x: x + width * 0.6 + offset, y: y + 60 })),
      })
    await expect
      .poll(() => Number(/magnify=(\d+(\.\d+(?=!))?)/.exec(page.url())?.[1]))
      .toBeCloseTo(2)
  })
})

test('an older file has its marks and its order of rows, and a notice names what is ignored', async ({
  app,
  page,
}, info) => {
  const older = JSON.parse(readFileSync('e2e/fixtures/teacher.scenario.json', 'utf8'))
  const story = [{ ...older.story[0], look: ['Bob'], lanes: ['Bob'] }]
  const file = info.outputPath('older.json')
  writeFileSync(file, JSON.stringify({ ...older, story, view: { lanesFirst: ['Bob'] } }))
  await app.open()
  await app.file(file)
  await expect(page.getByText('The field “lanes” is ignored').first()).toBeVisible()
  await app.settled()
  await button(page, 'Start').click()
  await app.settled()
  await app.tab('Timeline')
  await expect(picture(page).locator('[data-highlight]')).toHaveAttribute(
    'data-highlight',
    '["Bob"]',
  )
  await expect(picture(page).getByText(/^(Ann|Bob)$/)).toHaveText(['Bob', 'Ann'])
})
