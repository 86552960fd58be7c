// Present in a single window: what the projector shows, and full screen.
import { choose, menuIn, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'
import { libraryDocument } from './product.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

const lesson = libraryDocument('two-phase-commit')
const screenOf = (page) => page.locator('.lesson-screen')

const isFullScreen = (page) => page.evaluate(() => document.fullscreenElement !== null)
const button = (page, name) => page.getByRole('button', { name })

test('the remote closes Code before it turns a page, and leaves a menu’s field or checkbox', async ({
  app,
  page,
}) => {
  await app.openLesson('paxos')
  await page.keyboard.press('p')
  await button(page, /^Code$/).click()
  await expect(page.locator('.code-panel')).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(page.locator('.code-panel')).toHaveCount(0)
  await expect(app.story).toContainText('Step 1 of')
  await expect(button(page, 'Exit')).toHaveCSS('opacity', '0')

  const menu = menuIn(page)
  /** Uses a control under “More faults…”, from which the key must then turn the page. */
  async function leavesBy(key, operate) {
    await openMenu(page, 'A1')
    await choose(page, 'More faults')
    await operate()
    await page.keyboard.press(key)
    await expect(menu).toHaveCount(0)
    await expect(app.story).toContainText('Step 2 of')
    await app.settled()
    await page.keyboard.press('PageUp')
    await expect(app.story).toContainText('Step 1 of')
    await app.settled()
  }
  await leavesBy('PageDown', () => menu.locator('input').first().click())
  // An arrow key leaves a field only when it cannot move the caret.
  await leavesBy('ArrowRight', async () => {
    const field = menu.getByRole('textbox').first()
    await field.press('ArrowUp')
    await expect(menu.locator('form button').first()).toBeFocused()
    await field.fill('12')
    for (const key of ['ArrowLeft', 'ArrowRight']) await page.keyboard.press(key)
    await expect(field).toBeFocused()
  })
  await leavesBy('ArrowRight', async () => {
    const checkbox = menu.getByRole('checkbox', { name: 'A2' })
    await checkbox.check()
    await page.keyboard.press('Space')
    await expect(checkbox).not.toBeChecked()
  })
})

test('Present shows the QR code on a large and a small projector, and the remote puts it away', async ({
  app,
  page,
}) => {
  await app.openLesson(lesson.id)
  for (const [width, height] of [
    [1920, 1080],
    [1024, 768],
  ]) {
    await page.setViewportSize({ width, height })
    await page.keyboard.press('p')
    await expect.poll(() => isFullScreen(page)).toBe(true)
    await app.more('Share, with a QR code')
    const code = page.getByRole('img', { name: 'The link as a QR code' })
    const warning = page.getByText('only on this computer')
    for (const part of [
      code,
      warning,
      button(page, 'Copy link'),
      button(page, 'Address and exports'),
    ])
      await expect(part).toBeInViewport({ ratio: 0.99 })
    expect((await code.boundingBox()).height).toBeGreaterThan(0.7 * height)
    await expect(page.getByRole('dialog').getByRole('button')).toHaveCount(3)
    await page.keyboard.press('Space')
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await page.keyboard.press('s')
    await expect(page.getByRole('textbox', { name: 'The link' })).toHaveValue(
      /#s=.*two-phase-commit/,
    )
    await page.keyboard.press('PageDown')
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await expect(app.story).toContainText('Step 1 of')
    // A window in full screen cannot be resized.
    await page.keyboard.press('p')
    await expect.poll(() => isFullScreen(page)).toBe(false)
  }
})

test('on a small projector an export is in view, and after More the bars fade and Enter watches a case', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await app.openLesson(lesson.id)
  await page.keyboard.press('p')
  const top = async (name) => (await button(page, name).boundingBox()).y
  expect(await top(/^More/)).toBeCloseTo(await top('Exit'), 0)
  await app.more('Share, with a QR code')
  await button(page, 'Address and exports').click()
  await page.getByLabel('The whole lecture').check()
  await button(page, 'Save PowerPoint slides').click()
  await expect(button(page, 'Cancel')).toBeInViewport({ ratio: 0.99 })
  await button(page, 'Cancel').click()
  await expect(page.getByText('The export was cancelled.')).toBeInViewport({ ratio: 0.9 })
  await button(page, 'Show a large QR code').click()
  const warning = page.locator(':popover-open').getByText('only on this computer')
  await expect(warning).toBeInViewport({ ratio: 0.99 })
  await page.keyboard.press('PageDown')
  await expect(button(page, 'Exit')).toHaveCSS('opacity', '0')
  await page.keyboard.press('k')
  await expect(page.locator('.map-line').first()).toBeVisible()
  await app.settled()
  await page.keyboard.press('PageDown')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/!watch=/)
})

test('a resting pointer marks no choice and no machine', async ({ app, page }) => {
  await openStep(app, lesson.id, 'participant-failure')
  await page.keyboard.press('p')
  const choices = page.locator('.choice')
  await choices.first().hover()
  const usual = await choices.last().evaluate((each) => getComputedStyle(each).borderColor)
  await expect(screenOf(page)).toHaveAttribute('data-pointing', 'false')
  await expect(choices.first()).toHaveCSS('border-color', usual)
  const machine = page.locator('[data-machine="P1"] > rect').first()
  const stroke = await machine.evaluate((each) => getComputedStyle(each).stroke)
  await machine.hover()
  await expect(screenOf(page)).toHaveAttribute('data-pointing', 'false')
  await expect(machine).toHaveCSS('stroke', stroke)
})

test('a blocked window is reported, and if the browser takes Escape, it closes what is open before it ends Present', async ({
  app,
  page,
}) => {
  await app.openLesson(lesson.id)
  await page.keyboard.press('p')
  await expect.poll(() => isFullScreen(page)).toBe(true)
  await page.evaluate(() => {
    const { open } = window
    window.open = () => {
      window.open = open
      return null
    }
  })
  await page.keyboard.press('n')
  await expect(page.getByText('Allow pop-ups for this page')).toBeVisible()
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
  const advice = page.locator('.notice').getByText('Press F5')
  for (const key of 'xzs') {
    await page.keyboard.press(key)
    await page.evaluate(() => document.exitFullscreen())
    await expect(advice).toBeVisible()
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
    await page.keyboard.press('F5')
    await expect(advice).toHaveCount(0)
  }
  await page.evaluate(() => document.exitFullscreen())
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'page')
})

test('Present goes on if it begins while the browser is still leaving full screen', async ({
  app,
  page,
}) => {
  await app.openLesson(lesson.id)
  await page.keyboard.press('p')
  await expect.poll(() => isFullScreen(page)).toBe(true)
  await page.evaluate(() => {
    document.exitFullscreen = async () => {
      delete document.exitFullscreen
      await new Promise((resolve) => Object.assign(window, { letGo: resolve }))
      await document.exitFullscreen()
      window.hasLeft = true
    }
  })
  for (const mode of ['page', 'presentation']) {
    await page.keyboard.press('p')
    await expect(screenOf(page)).toHaveAttribute('data-mode', mode)
  }
  await page.evaluate(() => window.letGo())
  await page.waitForFunction(() => window.hasLeft)
  await expect.poll(() => isFullScreen(page)).toBe(true)
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
})

test('a long list shows its current line on each page of an experiment', async ({ app, page }) => {
  await openStep(app, 'raft-log', 'Count only entries of the current term')
  await page.keyboard.press('p')
  // A menu that opens before the page has gone full screen stays behind it.
  await page.waitForFunction(() => document.fullscreenElement)
  await openMenu(page, 'S2')
  await choose(page, 'Crash it')
  for (const place of ['Step 1 of 3', 'Step 2 of 3', 'Result']) {
    await expect(app.story).toContainText(place)
    await app.settled()
    await expect(page.locator('.event-list [aria-current]')).toBeInViewport({ ratio: 0.95 })
    await page.keyboard.press('PageDown')
  }
})

test('the Timeline’s buttons leave Exit on a small projector', async ({ app, page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await app.openLesson('two-phase-commit')
  await page.getByRole('button', { name: 'Timeline', exact: true }).click()
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await expect(button(page, 'To scale')).toBeAttached()
  await expect(button(page, 'Exit')).toBeInViewport({ ratio: 1 })
})
