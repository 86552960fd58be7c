// The presenter's window, with two real windows.
import { choose, menuIn, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'
import { libraryDocument } from './product.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

const lesson = libraryDocument('two-phase-commit')
const stepOf = (id) => lesson.story.find((each) => each.id === id)
const opening = (text) => text.slice(0, 40)
const screenOf = (page) => page.locator('.lesson-screen')

const isFullScreen = (page) => page.evaluate(() => document.fullscreenElement !== null)
const button = (page, name) => page.getByRole('button', { name })

async function secondsIn(presenter) {
  const [minutes, seconds] = (await presenter.getByRole('timer').innerText()).split(':')
  return 60 * Number(minutes) + Number(seconds)
}

async function present(app, step = 'problem') {
  await openStep(app, lesson.id, step)
  return openPresenter(app)
}

async function openPresenter(app) {
  await app.settled()
  await app.page.keyboard.press('p')
  const opened = app.page.waitForEvent('popup')
  await app.page.keyboard.press('n')
  const presenter = await opened
  await expect(presenter.getByRole('heading', { name: lesson.title, exact: true })).toBeVisible()
  return presenter
}

test('the lecturer sees the note and the answer before the class, and the remote goes on into the next lesson', async ({
  app,
  page,
}) => {
  const { id, note, ask } = stepOf('participant-failure')
  const presenter = await present(app, id)
  await expect(presenter.getByRole('region', { name: 'This step' })).toContainText(opening(note))
  await expect(presenter.getByRole('timer', { name: 'Elapsed time' })).not.toHaveText('0:00')
  const told = await presenter.getByText(/^Answer: /).innerText()
  await expect(page.locator('body')).not.toContainText(opening(note))
  await expect(app.story.getByRole('button', { name: /correct$/ })).toHaveCount(0)
  await presenter.keyboard.press('PageDown')
  const { choices } = lesson.predictions.find(({ id }) => id === ask)
  const { text } = choices[Number(/\d/.exec(told)) - 1]
  await expect(app.story.getByRole('button', { name: /correct$/ })).toContainText(text)
  expect(told).toContain(text)

  const heading = page.getByRole('heading', { level: 1 })
  await expect(async () => {
    await presenter.keyboard.press('PageDown')
    await expect(heading).not.toHaveText(lesson.title, { timeout: 500 })
  }).toPass()
  await expect(presenter.getByRole('heading', { level: 1 })).toHaveText(await heading.innerText())
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
})

test('the remote works in either window, and neither leaving full screen nor closing the window ends Present', async ({
  app,
  page,
}) => {
  const presenter = await present(app)
  const step = presenter.getByRole('region', { name: 'This step' })
  for (const [focused, id] of [
    [presenter, 'yes'],
    [page, 'instant'],
  ]) {
    const { title } = stepOf(id)
    await expect(presenter.getByRole('region', { name: 'Next' })).toContainText(title)
    await focused.keyboard.press('ArrowRight')
    await expect(app.story.getByRole('heading', { name: title })).toBeVisible()
    await expect(step).toContainText(title)
    await app.settled()
  }
  await page.evaluate(() => document.fullscreenElement && document.exitFullscreen())
  await page.getByRole('button', { name: 'Full screen' }).press('Enter')
  await page.waitForFunction(() => document.fullscreenElement)
  await expect(presenter.getByRole('timer')).not.toHaveText(/^0:0[0-2]$/)
  const before = await secondsIn(presenter)

  // A notice is projected only if there is no presenter's window.
  await presenter.locator('[data-suggestion]').first().click()
  await app.settled()
  await button(presenter, 'Back to the lesson').click()
  await expect(presenter.locator('.notice').getByRole('button')).toHaveCount(2)
  await expect(page.locator('.notice')).toHaveCount(0)
  const sentence = await presenter.locator('.notice p').innerText()
  await presenter.close({ runBeforeUnload: true })
  await expect(page.locator('.notice p')).toHaveText(sentence)

  const { title } = stepOf('instant')
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
  await expect(app.story.getByRole('heading', { name: title })).toBeVisible()
  const opened = page.waitForEvent('popup')
  await page.getByRole('button', { name: 'Presenter' }).press('Enter')
  await expect((await opened).getByRole('heading', { name: title })).toBeVisible()
  expect(await secondsIn(await opened)).toBeGreaterThanOrEqual(before)
})

test('the keys of the presenter’s window operate the projected menu, which blanking only hides', async ({
  app,
  page,
}) => {
  const presenter = await present(app)
  const menu = menuIn(page)
  // After a click, the browser draws no focus ring of its own.
  await app.story.getByRole('heading').first().click()
  await expect(screenOf(page)).toHaveAttribute('data-pointing', 'false')
  await presenter.keyboard.press('x')
  await expect(presenter.getByText('A menu is open')).toBeVisible()
  await presenter.keyboard.press('Escape')
  await expect(menu).toHaveCount(0)
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
  await presenter.keyboard.press('x')
  await expect(button(menu, /^C /)).toBeFocused()
  await presenter.keyboard.press('ArrowDown')
  await expect(button(menu, /^P1 /)).toHaveCSS('outline-style', 'solid')
  await expect(button(menu, /^C /)).toHaveCSS('outline-style', 'none')
  await presenter.keyboard.press('Enter')
  await expect(button(menu, /^Crash/).first()).toBeFocused()
  expect(await screenOf(page).getAttribute('data-pointing')).toBe('false')
  await presenter.keyboard.press('Enter')
  await expect(page).toHaveURL(/:crash:P1/)
  await app.settled()

  await openMenu(page, 'P3')
  await choose(page, 'More faults')
  const checkbox = menu.getByRole('checkbox', { name: 'P2' })
  await menu.getByRole('checkbox', { name: 'P1' }).focus()
  for (const key of ['ArrowDown', 'Space']) await presenter.keyboard.press(key)
  await expect(checkbox).toBeChecked()
  for (const focused of [page, presenter])
    for (const key of ['b', 'Space', 'ArrowDown', 'Escape']) {
      await focused.keyboard.press('b')
      await expect(menu).toHaveCSS('opacity', '0')
      await focused.keyboard.press(key)
      await expect(menu).toHaveCSS('opacity', '1')
      await expect(checkbox).toBeFocused()
      await expect(checkbox).toBeChecked()
    }
})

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

test('the remote’s other keys work in either window, also with Share open, and its start button keeps full screen', async ({
  app,
  page,
}) => {
  const presenter = await present(app)
  await page.evaluate(() =>
    addEventListener('keydown', (event) => Object.assign(window, { lastKey: event }), true),
  )
  for (const focused of [page, presenter])
    for (const key of ['b', '.', 'Escape', 'F5']) {
      await focused.keyboard.press('s')
      await expect(page.getByRole('dialog')).toBeVisible()
      await focused.keyboard.press(key)
      await expect(page.getByRole('dialog')).toHaveCount(0)
      await expect(page.locator('.blank')).toHaveCount(key.length === 1 ? 1 : 0)
      if (key.length === 1) await focused.keyboard.press(key)
      if (key === 'F5' && focused === page)
        expect(await page.evaluate('lastKey.defaultPrevented')).toBe(true)
      await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
    }

  await page.evaluate(() => document.fullscreenElement && document.exitFullscreen())
  const advice = presenter.getByText('click the lesson’s window and press F5')
  await expect(advice).toBeVisible()
  await page.keyboard.press('F5')
  await expect(advice).toHaveCount(0)
  await presenter.keyboard.press('Escape')
  await expect(presenter.getByText('Present has ended')).toBeVisible()
  expect(await isFullScreen(page)).toBe(true)
  await page.keyboard.press('Escape')
  await expect.poll(() => isFullScreen(page)).toBe(false)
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
  await button(page, 'Slides of the whole lecture').click()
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

test('the notes fill the window beside the next picture, which has the user’s parameters', async ({
  app,
  page,
}) => {
  await app.open(
    's=1p.two-phase-commit@3~fanOut=parallel~noVotes=3!t=58200000!step=problem!mainSeed=1!print=bde1.ff52!main=noVotes=3!with=noVotes=3.d0ej3k',
  )
  const presenter = await openPresenter(app)
  const picture = presenter.getByRole('region', { name: 'Next' }).locator('svg')
  await expect(picture).toBeInViewport({ ratio: 1 })
  await expect(picture).toContainText('NO')
  const notes = presenter.getByRole('region', { name: 'This step' })
  await expect(notes).toBeInViewport({ ratio: 1 })
  const size = await notes.evaluate((each) => getComputedStyle(each).fontSize)
  expect(Number.parseFloat(size)).toBeGreaterThan(20)
  const foretold = await picture.locator('[data-machine] > title').allTextContents()
  expect(foretold).not.toEqual([])
  await page.keyboard.press('PageDown')
  await expect(app.picture.locator('[data-machine] > title')).toHaveText(foretold)
})

test('the Timeline’s buttons leave Exit on a small projector', async ({ app, page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await app.openLesson('two-phase-commit')
  await page.getByRole('button', { name: 'Timeline', exact: true }).click()
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await expect(button(page, 'To scale')).toBeAttached()
  await expect(button(page, 'Exit')).toBeInViewport({ ratio: 1 })
})
