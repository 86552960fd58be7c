import { expect, test } from './page.ts'

test('a scenario has no finding in any theme, and nor have the dialogs', async ({ app, page }) => {
  await app.open()
  await app.fixture('lost-reply')
  for (let i = 0; i < 3; i++) await app.press('PageDown')
  await app.inEachTheme(async () => expect(await app.findings()).toEqual([]))

  for (const key of ['?', 's', 'x']) {
    await page.keyboard.press(key)
    await expect(page.getByRole('dialog')).toBeVisible()
    expect(await app.findings()).toEqual([])
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toBeHidden()
  }
})
