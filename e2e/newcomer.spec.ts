import { PHONE } from './lessons/phone.ts'
import { menuIn } from './menu.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

// Each size is looked through for findings in the theme that it is used with most.
const SIZES = [
  [1440, 900, 'light'],
  [1280, 720, 'projector'],
  [PHONE.width, PHONE.height, 'dark'],
] as const

test('on a desktop, a projector and a phone, the gallery says where to start', async ({
  app,
  page,
}) => {
  await app.open()
  const lead = page.getByRole('link', { name: /^Lesson 1/ })
  const start = page.getByRole('link', { name: 'Start the course' })
  // Before the page is there nobody hears a key.
  await expect(lead).toBeVisible()
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  for (const [width, height, usual] of SIZES) {
    await page.setViewportSize({ width, height })
    await app.inEachTheme(async (theme) => {
      await expect(start).toBeInViewport({ ratio: 1 })
      await expect(lead).toBeInViewport({ ratio: 1 })
      if (theme === usual) expect(await app.findings(), theme).toEqual([])
      expect(await app.tooWide(), `${theme} at ${width}`).toBe(0)
    })
  }
  await page.getByRole('searchbox').fill('cache')
  await expect(lead).toBeHidden()
  await page.getByRole('searchbox').fill('')
  const title = await lead.getByRole('heading').innerText()
  await lead.click()
  await app.whole()
  await expect(page.getByRole('heading', { level: 1, name: title })).toBeVisible()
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
  await expect(dialog.getByText('takes a number from 1 to 100 %, not “0”.')).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(dialog).toBeVisible()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('25')
  await page.keyboard.press('Enter')
  await expect(dialog).toBeHidden()
  await expect(page).toHaveURL(/slow:\w+=25/)
})
