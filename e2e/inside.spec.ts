// Looking inside a build, down to one frame.
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

const path = (page) => page.getByRole('navigation', { name: 'Levels' })
const lookInside = (page) => page.getByRole('button', { name: /^Look inside/ })

test('the keys lead down to a frame, to its lesson and up again with the browser’s Back, and a teacher captures two levels as steps', async ({
  app,
  page,
}) => {
  await app.openLesson('whole-system')
  await page.getByRole('button', { name: 'Build from the start' }).click()
  await app.settled()
  const left = await page.getByRole('timer').textContent()
  await lookInside(page).press('Enter')
  await expect(path(page)).toContainText('main.o')
  // A range that has been moved away from the cursor returns as it was left.
  await page.getByRole('button', { name: 'Zoom in' }).click()
  const chart = page.getByRole('region', { name: 'Timeline' })
  for (const _ of [1, 2, 3]) await chart.press('Shift+ArrowLeft')
  await app.settled()
  const zoomed = await chart.textContent()
  await lookInside(page).press('Enter')
  await expect(chart).toContainText('F1 kernel')
  await page.keyboard.press('Backspace')
  await expect(chart).toHaveText(zoomed)
  await expect(page).toHaveURL(/inside=transaction/)
  await lookInside(page).press('Enter')
  await expect(page.getByRole('row', { name: /^On the cable/ })).toContainText('4 %')
  expect(await app.findings()).toEqual([])
  await page.keyboard.press('Enter')
  await expect(page.getByRole('region', { name: 'Wire' })).toContainText('PREPARE')
  await page.getByRole('link', { name: /^Lesson:/ }).press('Enter')
  await expect(page).toHaveTitle(/CSMA\/CD/)
  await page.goBack()
  await expect(path(page)).toContainText('the frame')
  await app.settled()
  await page.keyboard.press('Backspace')
  await expect(page).toHaveURL(/inside=message/)
  await page.goBack()
  await expect(page).toHaveURL(/inside=transaction/)
  await page.goBack()
  await expect(path(page)).toBeHidden()
  await expect(page.getByRole('timer')).toHaveText(left)

  await page.getByRole('button', { name: 'Outline', exact: true }).click()
  for (const heading of ['The transaction', 'Its message']) {
    await lookInside(page).click()
    await expect(path(page)).toBeVisible()
    await page.getByRole('button', { name: 'Add what is on screen' }).click()
    await page.getByRole('textbox', { name: 'Heading' }).fill(heading)
    await expect(page.getByRole('button', { name: heading })).toBeVisible()
  }
  await page.getByRole('button', { name: 'The transaction Your page' }).click()
  await page.getByRole('button', { name: 'Close', exact: true }).click()
  await app.settled()
  await expect(app.story).toContainText('The transaction')
  await expect(chart).toContainText('log COMMIT')
  await page.keyboard.press('PageDown')
  await expect(app.story).toContainText('Its message')
  await expect(chart).toContainText('F1 kernel')
})

test('in Present, an open level has one row of tabs, and Exit stays on the screen', async ({
  app,
  page,
}) => {
  await app.openLesson('whole-system')
  await page.getByRole('button', { name: 'Build from the start' }).click()
  await app.settled()
  await lookInside(page).press('Enter')
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Exit' })).toBeInViewport({ ratio: 1 })
  await expect(path(page)).toHaveCount(1)
})
