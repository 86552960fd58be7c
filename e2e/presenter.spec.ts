// The presenter's window, with two real windows.
import { expect, test } from './page.ts'
import { libraryDocument } from './product.ts'

test.use({ reducedMotion: 'reduce' })

const lesson = libraryDocument('two-phase-commit')
const stepOf = (id) => lesson.story.find((each) => each.id === id)
const opening = (text) => text.slice(0, 40)
const screenOf = (page) => page.locator('.lesson-screen')

async function present(app, title) {
  await app.openLesson(lesson.id)
  if (title) await app.playTo(title)
  await app.settled()
  await app.page.keyboard.press('p')
  const opened = app.page.waitForEvent('popup')
  await app.page.keyboard.press('n')
  const presenter = await opened
  await expect(presenter.getByRole('heading', { name: lesson.title, exact: true })).toBeVisible()
  return presenter
}

test('the lecturer sees the note and the answer, and the class does not', async ({ app, page }) => {
  const { title, note, ask } = stepOf('participant-failure')
  const presenter = await present(app, title)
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
})

test('the remote works in either window, and goes on into the next lesson', async ({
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
  const heading = page.getByRole('heading', { level: 1 })
  await expect(async () => {
    await presenter.keyboard.press('PageDown')
    await expect(heading).not.toHaveText(lesson.title, { timeout: 500 })
  }).toPass()
  await expect(presenter.getByRole('heading', { level: 1 })).toHaveText(await heading.innerText())
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
})

test('neither leaving full screen nor closing the window ends Present', async ({ app, page }) => {
  const { title } = stepOf('yes')
  const presenter = await present(app, title)
  await page.evaluate(() => document.fullscreenElement && document.exitFullscreen())
  await page.getByRole('button', { name: 'Full screen' }).press('Enter')
  await page.waitForFunction(() => document.fullscreenElement)
  await presenter.close({ runBeforeUnload: true })
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
  await expect(app.story.getByRole('heading', { name: title })).toBeVisible()
  const opened = page.waitForEvent('popup')
  await page.getByRole('button', { name: 'Presenter' }).press('Enter')
  await expect((await opened).getByRole('heading', { name: title })).toBeVisible()
})

test('a blocked window is reported', async ({ app, page }) => {
  await app.openLesson(lesson.id)
  await page.evaluate(() => {
    window.open = () => null
  })
  await page.keyboard.press('p')
  await page.keyboard.press('n')
  await expect(page.getByText('Allow pop-ups for this page')).toBeVisible()
  await expect(screenOf(page)).toHaveAttribute('data-mode', 'presentation')
})

test('Present shows the QR code, and the remote puts it away', async ({ app, page }) => {
  await app.openLesson(lesson.id)
  await page.keyboard.press('p')
  await app.more('Share, with a QR code')
  await expect(page.getByRole('img', { name: 'The link as a QR code' }).first()).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(app.story).toContainText('Step 1 of')
})
