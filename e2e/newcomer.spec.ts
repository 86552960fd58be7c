import { menuIn } from './menu.ts'
import { expect, test } from './page.ts'

// Each size is looked through for findings in the theme that it is used with most.
for (const [width, height, usual] of [
  [1440, 900, 'light'],
  [1280, 720, 'projector'],
  [390, 844, 'dark'],
] as const) {
  test(`at ${width} × ${height} the gallery says where to start`, async ({ app }) => {
    const { page } = app
    await page.setViewportSize({ width, height })
    await app.open()
    const lead = page.getByRole('link', { name: /^Start here/ })
    // Before the page is there nobody hears a key.
    await expect(lead).toBeVisible()
    for (const theme of ['dark', 'projector', 'light']) {
      await page.keyboard.press('t')
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme)
      await expect(lead).toBeInViewport({ ratio: 1 })
      if (theme === usual) expect(await app.findings()).toEqual([])
      expect(await app.tooWide()).toBe(0)
    }
    await page.getByRole('searchbox').fill('cache')
    await expect(lead).toBeHidden()
    await page.getByRole('searchbox').fill('')
    const title = await lead.getByRole('heading').innerText()
    await lead.click()
    await app.whole()
    await expect(page.getByRole('heading', { level: 1, name: title })).toBeVisible()
  })
}

test('the story follows the parameters @fast', async ({ app }) => {
  await app.open()
  await app.fixture('message-exchange')
  const last = async (): Promise<string> => {
    await app.page.keyboard.press('Home')
    for (let i = 0; i < 12; i++) {
      const title = app.story.getByRole('heading', { name: 'Send returns' })
      if (await title.isVisible()) break
      await app.page.keyboard.press('PageDown')
      await app.settled()
    }
    return (await app.story.locator('.told').first().textContent()) ?? ''
  }
  expect(await last()).toMatch(/At 10 MHz an exchange between two machines takes 2\.54 ms/)
  await app.page.getByRole('button', { name: 'Parameters' }).click()
  const place = app.page.getByRole('combobox', { name: /Place of the server/ })
  await place.selectOption('local')
  await app.page.getByRole('button', { name: 'Back to the story' }).click()
  await app.settled()
  expect(await last()).toMatch(/At 10 MHz an exchange on one machine takes 0\.77 ms/)
})

test('a fault asks how much, by keyboard alone, and the link keeps it', async ({ app }) => {
  const { page } = app
  await app.openLesson('message-exchange')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  const dialog = menuIn(page)
  await dialog.getByRole('button', { name: 'More faults…' }).press('Enter')
  const field = dialog.getByRole('textbox', { name: /Slow it down to/ })
  for (let i = 0; i < 20; i++) {
    if (await field.evaluate((node) => node === document.activeElement)) break
    await page.keyboard.press('Tab')
  }
  await expect(field).toBeFocused()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('0')
  await expect(dialog.getByText('Write a number from 1 to 100 %.')).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(dialog).toBeVisible()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('25')
  await page.keyboard.press('Enter')
  await expect(dialog).toBeHidden()
  await expect(page).toHaveURL(/slow:\w+=25/)
})
