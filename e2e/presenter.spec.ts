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
