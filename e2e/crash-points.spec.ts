import { expect, test } from './page.ts'

test('crash points can be run, browsed and opened by keyboard, and results are kept', async ({
  app,
}) => {
  const { page } = app
  await app.openLesson('lost-reply')
  await app.details()
  await expect(page.getByRole('region', { name: 'Inspector' })).toBeVisible()
  await page.keyboard.press('k')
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
  await expect(app.story.getByText(/^At 3\.0393 ms you/)).toBeVisible()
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
  await app.details()
  await expect(page.getByText(/^Parameters/)).toBeVisible()
  const table = page.getByRole('combobox', { name: /Duplicate filter/ })
  if (!(await table.isVisible())) await page.getByText(/^Parameters/).click()
  await table.selectOption('volatile')
  await page.getByRole('button', { name: 'All crash points' }).click()
  const dialog = page.getByRole('dialog', { name: 'All crash points' })
  await dialog.getByRole('button', { name: 'Run all crash points' }).click()
  await expect(dialog.getByRole('cell', { name: /^violated: / })).toBeVisible()
  await dialog.getByRole('row').last().getByRole('link').click()
  await expect(dialog).toBeHidden()
  await page.keyboard.press('End')
  await expect(
    page.getByRole('button', { name: /at-most-once execution \(violated\)/ }),
  ).toBeVisible()
})

test('a scenario without crash points offers none', async ({ app }) => {
  const { page } = app
  await app.open()
  await app.scenario(/Two packets or four/)
  await expect(page.getByRole('button', { name: 'What if' })).toBeVisible()
  await page.keyboard.press('k')
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(page.getByRole('button', { name: 'All crash points' })).toBeHidden()
})
