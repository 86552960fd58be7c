import { expect, test } from './page.ts'

test('crash points can be run, browsed and opened by keyboard, and results are kept', async ({
  app,
}) => {
  const { page } = app
  await app.openLesson('lost-reply')
  await app.playTo('The server filters the duplicate')
  await app.tryIt('Try every crash point')
  const dialog = page.getByRole('dialog', { name: 'All crash points' })
  await dialog.getByRole('button', { name: 'Run all crash points' }).press('Enter')
  await expect(dialog.getByRole('status')).toHaveText(/^25 crash points, 2 distinct states\.$/)
  expect(await app.barriers()).toEqual([])
  const fan = dialog.getByRole('slider')
  await fan.focus()
  await page.keyboard.press('PageUp')
  await expect(fan).toHaveAttribute('aria-valuetext', /\(maximum\): 0\. No invariant is violated/)
  await page.keyboard.press('Enter')
  await expect(dialog).toBeHidden()
  await expect(app.story).toContainText('Your experiment')
  expect(new URL(page.url()).hash).toContain('crash:S')
  await page.keyboard.press('k')
  await expect(dialog.getByRole('status')).toHaveText(/^25 crash points/)
  await expect(dialog.getByRole('slider')).toHaveAttribute('aria-valuenow', '11')
  await dialog.getByRole('checkbox', { name: /add a second one/ }).check()
  await dialog.getByRole('button', { name: 'Run all crash points' }).click()
  await expect(dialog.getByRole('status')).toHaveText(/distinct state/)
})

test('a state names the violated invariant and links to a run that violates it', async ({
  app,
}) => {
  const { page } = app
  await app.openLesson('lost-reply')
  await page.getByRole('button', { name: 'Parameters' }).click()
  await page.getByRole('combobox', { name: /Duplicate filter/ }).selectOption('volatile')
  await app.settled()
  await app.more('Try every crash point')
  const dialog = page.getByRole('dialog', { name: 'All crash points' })
  await dialog.getByRole('button', { name: 'Run all crash points' }).click()
  await expect(dialog.getByRole('cell', { name: /^violated: / })).toBeVisible()
  await dialog.getByRole('row').last().getByRole('link').click()
  await expect(dialog).toBeHidden()
  await app.settled()
  await page.keyboard.press('End')
  await expect(app.story.locator('[data-state=violated]')).toContainText(/at-most-once execution/i)
})

test('a scenario without crash points offers none', async ({ app, page }) => {
  await app.openLesson('message-exchange')
  await page.keyboard.press('k')
  await page.getByRole('button', { name: 'More', exact: true }).click()
  await expect(page.getByRole('button', { name: 'List of events' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Try every crash point' })).toHaveCount(0)
})
