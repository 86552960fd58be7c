// The one menu of machines and messages, with motion on.

import { PHONE } from './lessons/phone.ts'
import { choose, menuIn, openList, openMenu } from './menu.ts'
import { AppPage, expect, test } from './page.ts'
import { bar, button, expectEntries, middle } from './pointing.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference', keepsApp: true })

const machine = (page, name) => page.locator(`[data-machine="${name}"] > rect`)
const items = (page) => menuIn(page).locator('.act')

async function expectBeside(page, name) {
  const overlaps = async () => {
    const [a, b] = [await menuIn(page).boundingBox(), await machine(page, name).boundingBox()]
    return (
      a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
    )
  }
  await expect.poll(overlaps).toBe(false)
  await expect(menuIn(page)).toBeInViewport({ ratio: 1 })
}

test('a machine has the same menu in a lesson, by hand and from the list', async ({
  app,
  page,
}) => {
  const usual = ['Crash it', 'Isolate P2', 'Operations…', 'More faults…', 'Details']
  await app.openLesson('two-phase-commit')
  await machine(page, 'P2').click()
  await expect(menuIn(page)).toHaveAccessibleName('Participant P2')
  await expect(items(page)).toHaveText(usual)
  await expectBeside(page, 'P2')
  expect(await app.findings()).toEqual([])
  await choose(page, 'More faults…')
  await expect(button(menuIn(page), 'Pause it')).toBeVisible()
  expect(await app.findings()).toEqual([])
  await openMenu(page, 'P2')
  await expect(items(page)).toHaveText(usual)
  await expectBeside(page, 'P2')
  await choose(page, 'Details')
  await expect(app.inspector.getByRole('heading')).toHaveText('Participant P2')
  // P2 has decided nothing yet, so there is no reason to give.
  await expect(button(app.inspector, 'Choose a fault…')).toBeVisible()
  await expect(button(app.inspector, 'Why?')).toBeHidden()
  await app.place('Sandbox').click()
  await expect(bar(app)).toBeVisible()
  await app.settled()
  await machine(page, 'P2').click()
  // The Sandbox has buttons for the other machines' operations.
  await expect(items(page)).toHaveText(usual.filter((item) => item !== 'Operations…'))
})

test('playback holds while a menu is open, and goes on afterwards', async ({ app, page }) => {
  await app.openLesson('two-phase-commit')
  const timer = page.getByRole('timer')
  for (const key of ['[', 'PageDown']) await page.keyboard.press(key)
  await expect(await openList(page)).toBeVisible()
  const held = await timer.innerText()
  await page.evaluate(async () => {
    for (let frame = 0; frame < 60; frame++) await new Promise(requestAnimationFrame)
  })
  await expect(menuIn(page)).toBeVisible()
  await expect(timer).toHaveText(held)
  await page.keyboard.press('Escape')
  await expect(timer).not.toHaveText(held)
})

test('a second click in the same place opens the menu again, which offers the repair @fast', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  const { x, y } = middle(await machine(page, 'P2').boundingBox())
  await page.mouse.dblclick(x, y)
  await choose(page, 'Crash it')
  await expect(button(app.picture, /^Participant P2.*crashed/)).toBeVisible()
  await page.mouse.click(x, y)
  await expect(items(page)).toHaveText(['Restart it', 'Operations…', 'More faults…', 'Details'])
  await choose(page, 'Restart it')
  await expectEntries(app, 'crash:P2', 'reboot:P2')
})

test('the keys go through the menu and back, and W explains its machine', async ({ app, page }) => {
  await app.openLesson('two-phase-commit')
  const focused = menuIn(page).locator(':focus')
  await openList(page)
  for (const [key, text] of [
    ['ArrowDown', /^P1/],
    ['Enter', 'Crash it'],
    ['End', 'Details'],
    ['ArrowUp', 'More faults…'],
    ['Enter', 'Halt its processor'],
    ['Backspace', 'Crash it'],
    ['Backspace', /^P1/],
    ['Enter', 'Crash it'],
  ] as const) {
    await page.keyboard.press(key)
    await expect(focused).toHaveText(text)
  }
  await page.keyboard.press('w')
  await expect(page).toHaveURL(/why=.*sel=P1/)
})

test('on a phone, a tap opens the menu beside each machine', async ({ browser, baseURL }) => {
  const page = await browser.newPage({
    viewport: PHONE,
    hasTouch: true,
    baseURL,
  })
  const app = new AppPage(page, baseURL)
  await app.openLesson('two-phase-commit')
  for (const name of ['C', 'P1', 'P2', 'P3']) {
    await machine(page, name).tap()
    await expectBeside(page, name)
    await page.locator('h1').tap()
    await expect(menuIn(page)).toBeHidden()
  }
  await machine(page, 'P3').tap()
  await button(menuIn(page), 'Crash it').tap()
  await expectEntries(app, 'crash:P3')
  await page.close()
})

test('an open menu follows its machine when the window shrinks', async ({ app, page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await app.openLesson('two-phase-commit')
  await machine(page, 'P1').click()
  const gap = async () => {
    const [menu, box] = [await menuIn(page).boundingBox(), await machine(page, 'P1').boundingBox()]
    return Math.max(menu.x - box.x - box.width, box.x - menu.x - menu.width)
  }
  await expect.poll(gap).toBeCloseTo(8, -1)
  await page.setViewportSize({ width: 1100, height: 800 })
  await expect.poll(gap).toBeCloseTo(8, -1)
})

test('on the map, X acts at the chosen case’s instant, and otherwise shows the step', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  const lines = page.locator('.map-line')
  await page.keyboard.press('k')
  await expect(lines.first()).toBeVisible()
  await expect(await openList(page)).toBeVisible()
  await expect(machine(page, 'P2')).toBeVisible()
  await expect(lines).toHaveCount(0)
  await page.keyboard.press('k')
  await expect(lines.first()).toBeVisible()
  await app.settled()
  await lines.nth(2).click()
  await expect(page).toHaveURL(/!window=/)
  const [, instant] = /!window=([^:]+):/.exec(page.url())
  await openMenu(page, 'P2')
  await choose(page, 'Isolate P2')
  await expect(page).toHaveURL(new RegExp(`${instant}:isolate:P2`))
})

test('a menu without a machine to stand beside leaves the step’s title in view', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await app.openLesson('two-phase-commit')
  await page.keyboard.press('PageDown')
  await app.settled()
  const menu = await openMenu(page, /^PREPARE/)
  await expect(button(menu, 'Details')).toBeVisible()
  const [box, story] = [await menu.boundingBox(), await app.story.boundingBox()]
  expect(box.x + box.width).toBeLessThanOrEqual(story.x)
})
