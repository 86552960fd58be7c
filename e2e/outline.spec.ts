// A lecturer trims, saves, presents and hands out a lecture.
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { exportDeck, slidesOf } from './decks/powerpoint.ts'
import { linkToLecture } from './lesson-links.ts'
import { expect, test } from './page.ts'
import { activeSteps, libraryDocument } from './product.ts'

const titles = activeSteps(libraryDocument('two-phase-commit')).map(({ title }) => title)
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const outlineIn = (page: Page) => page.getByRole('navigation', { name: 'Outline' })
const row = (page: Page, title: string) =>
  outlineIn(page).locator('.outline-page > button', { hasText: title })

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.setViewportSize({ width: 1366, height: 768 })
})

test('a lecturer edits a library lesson by keyboard, finds it again, and hands it out', async ({
  app,
  page,
}) => {
  const heading = app.story.getByRole('heading', { level: 2 })
  await app.openLesson('two-phase-commit')
  await button(page, 'Outline').press('Enter')
  await row(page, titles[0]).focus()
  await app.press('ArrowDown', 'Enter', 'Delete')
  await expect(row(page, titles[1])).toContainText('Skipped')
  await expect(page.getByText('This is now your own copy')).toBeVisible()
  await app.press('ArrowDown', 'Enter', 'Alt+ArrowDown')
  await expect(row(page, titles[2])).toContainText(/^3/)
  await expect(row(page, titles[2])).toBeFocused()
  await page.getByLabel('Your lecture').fill('Week <7>')
  await button(page, 'Add a lesson').press('Enter')
  await page.getByLabel('A lesson of the library').selectOption('lost-reply')
  await button(page, 'Add the lesson').press('Enter')
  await expect(page.locator('.lecture-place')).toContainText('Lesson 1 of 2 in Week <7>')
  await button(page, 'Undo the last edit').press('Enter')
  await expect(page.locator('.lecture-place')).toContainText('Lesson 1 of 1 in Week <7>')
  expect(await app.findings()).toEqual([])

  await app.open()
  await button(page, 'Lectures').click()
  await button(page, 'Your lecture: Week <7>').click()
  await app.settled()
  await app.press('PageDown')
  await expect(page.getByLabel('Heading')).toHaveValue(titles[3])
  await app.story.locator('.step-dots i').nth(2).click()
  await expect(page.getByLabel('Heading')).toHaveValue(titles[2])

  const saving = page.waitForEvent('download')
  await button(page, 'Save your own copy').click()
  const file = await saving
  expect(file.suggestedFilename()).toBe('week-7.lecture.json')
  await button(page, 'Share').click()
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  await app.exports()
  const order = [titles[0], titles[3], titles[2], titles[4]]
  await page.evaluate('window.print = () => {}')
  await page.getByLabel('Answers', { exact: true }).check()
  await button(page, 'Print a handout').click()
  await expect(page.locator('.handout h1').first()).toHaveText('Week <7>')
  await expect(page.locator('.handout > section h2')).toContainText(
    order.map((title, i) => `${i + 1}. ${title}`),
  )
  const slides = slidesOf(await exportDeck(page, 'the whole lecture'))
  expect(slides.slice(0, 6).map(({ title }) => title)).toEqual([
    'Week <7>',
    'Two-phase commit',
    ...order,
  ])

  await app.receive(link)
  await expect(heading).toHaveText(titles[0])
  await button(page, 'Outline').click()
  await expect(button(page, 'Edit a copy')).toBeVisible()
  await expect(button(page, 'Move up')).toBeHidden()
  expect(await page.evaluate('localStorage.getItem("one-machine.lectures")')).toBeNull()

  await app.open()
  await app.file({
    name: 'a.json',
    mimeType: 'application/json',
    buffer: readFileSync(await file.path()),
  })
  await expect(page.getByLabel('Your lecture')).toHaveValue('Week <7>')
  await expect(row(page, titles[1])).toContainText('Skipped')
  await button(page, 'Delete the lecture').click()
  await button(page, 'Undo').click()
  await expect(page.getByLabel('Your lecture')).toHaveValue('Week <7>')
})

test('the presenter’s window jumps, which the class does not see, and the remote goes back from there', async ({
  app,
  page,
}) => {
  await app.openLink(linkToLecture('Week 7', ['lost-reply', 'two-phase-commit']))
  await button(page, 'Outline').click()
  await app.press('p')
  await expect(outlineIn(page)).toBeHidden()
  const opening = page.waitForEvent('popup')
  await page.keyboard.press('n')
  const presenter = await opening
  await outlineIn(presenter).locator('.outline-lesson > button').last().click()
  await row(presenter, titles[0]).click()
  await expect(app.story).toContainText(titles[0])
  await presenter.keyboard.press('PageUp')
  await expect(app.story).toContainText(libraryDocument('lost-reply').takeaway.title)
  await expect(presenter.getByRole('region', { name: 'Next' }).locator('svg')).toContainText('P3')
  await presenter.close()
})

test('a lecturer rewords a page and adds a question, which students then get as text', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  await button(page, 'Outline').click()
  await row(page, titles[3]).click()
  await button(page, 'Reword').click()
  const caption = page.getByLabel('Caption')
  await caption.fill('C decides.')
  await caption.press('Home')
  await page.keyboard.type('<b>Now</b> ')
  await expect(caption).toHaveValue('<b>Now</b> C decides.')
  await expect(row(page, titles[3])).toContainText('Reworded')
  await button(page, 'Add a question').click()
  await expect(page.getByLabel('Question', { exact: true })).toBeFocused()
  await page.keyboard.type('Who forgets T1?')
  await page.getByLabel('Text', { exact: true }).first().fill('P1')
  await page.getByLabel('Text', { exact: true }).last().fill('C')
  await expect(app.story).toContainText('not asked until it has a correct choice')
  await page.getByLabel('Choice 2 is correct').check()
  await expect(row(page, titles[3])).toContainText('Your question')
  expect(await app.findings()).toEqual([])
  await button(page, 'Share').click()
  await page.getByLabel('Open from the start').uncheck()
  await app.receive(await page.getByLabel('The link', { exact: true }).inputValue())
  await expect(app.story).toContainText(/<b>Now<\/b> C decides\..*Who forgets T1\?/)
  await app.answer(2)
})

test('Reword shows a page’s fields, also from the Sandbox', async ({ app, page }) => {
  await app.openLesson('two-phase-commit')
  await button(page, 'Sandbox').click()
  await button(page, 'Outline').click()
  await button(page, 'Reword').click()
  await expect(page.getByLabel('Heading')).toHaveValue(titles[0])
})

test('the usual keys undo and redo a lecturer’s edits, also after a reload', async ({
  app,
  page,
}) => {
  const [heading, edited] = [page.getByLabel('Heading'), row(page, titles[1])]
  await app.openLesson('two-phase-commit')
  await button(page, 'Outline').click()
  await edited.click()
  await button(page, 'Reword').click()
  await heading.fill(`${titles[1]} today`)
  await edited.click()
  await page.keyboard.press('Backspace')
  await expect(edited).toContainText('Skipped')
  await page.keyboard.press('Control+z')
  await expect(edited).toContainText('today Reworded')
  await heading.press('Meta+z')
  await expect(heading).toHaveValue(titles[1])
  await expect(page.locator('body')).not.toHaveAttribute('data-address-pending')
  await page.reload()
  await heading.press('Control+y')
  await expect(heading).toHaveValue(`${titles[1]} today`)
  await page.keyboard.press('Control+Shift+z')
  await expect(edited).toContainText('Skipped')
  await expect(button(page, 'Redo the edit')).toBeDisabled()
})

test('a lecturer is told what is unfinished or left out, and the class is not', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  await button(page, 'Outline').click()
  await row(page, titles[0]).press('Delete')
  await row(page, titles[1]).click()
  await expect(app.story).toContainText('Reread this caption')
  await button(page, 'Add a question').click()
  await expect(outlineIn(page)).toContainText('Unfinished question')
  await button(page, 'Share').click()
  const share = page.getByRole('dialog', { name: 'Share this lecture' })
  await expect(share).toContainText(new RegExp(`unfinished: page \\d \\(“${titles[1]}”`))
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  await app.exports()
  await exportDeck(page, 'the whole lecture', false)
  await expect(share).toContainText(`“${titles.at(-1)}”, the takeaway of “Two-phase commit”.`)
  await share.getByRole('button', { name: 'Close' }).click()
  await button(page, 'Present').click()
  const opening = page.waitForEvent('popup')
  await page.keyboard.press('n')
  const presenter = await opening
  await expect(outlineIn(presenter)).toContainText('Unfinished question')
  await presenter.close()

  await app.receive(link)
  await button(page, 'Share').click()
  await expect(share).toContainText('The link')
  await expect(share).not.toContainText('unfinished')
})

test('on a phone, the outline is a list for jumping', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await app.openLesson('two-phase-commit')
  await app.more('Outline')
  await expect(row(page, titles[3])).toBeVisible()
  expect(await app.findings()).toEqual([])
  await row(page, titles[3]).click()
  await expect(outlineIn(page)).toBeHidden()
  await expect(app.story).toContainText(titles[3])
})

test('only a click outside a dialog closes it, and none after typing', async ({ app, page }) => {
  const [dialog, field] = [page.getByRole('dialog'), page.getByLabel('Links to add')]
  await app.openLesson('two-phase-commit')
  await button(page, 'Outline').click()
  await button(page, 'Add a lesson').click()
  const [box, start] = [await dialog.boundingBox(), await field.boundingBox()]
  await page.mouse.click(box.x + 5, box.y + 50)
  await page.mouse.move(start.x + 20, start.y + 10)
  await page.mouse.down()
  await page.mouse.move(box.x - 20, start.y + 10)
  await page.mouse.up()
  await expect(dialog).toBeVisible()
  await page.mouse.click(box.x - 20, box.y)
  await expect(dialog).toBeHidden()
  await button(page, 'Add a lesson').click()
  await field.pressSequentially('half')
  await page.mouse.click(box.x - 20, box.y)
  await expect(field).toHaveValue('half')
})
