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

test('before a question is reached, what it asks for is veiled', async ({ app }) => {
  await app.open()
  await app.fixture('message-exchange')
  await expect(app.page.getByText('Hidden until you predict').first()).toBeVisible()
  await expect(app.question).toHaveCount(0)
  await app.page.keyboard.press('PageDown')
  await app.page.keyboard.press('PageDown')
  await expect(app.question).toBeVisible()
  await app.page.keyboard.press('2')
  await app.page.keyboard.press('r')
  // The second question is about this run too: the veil has gone on to where it will be asked.
  const veil = app.page.getByText('Hidden until you predict', { exact: true })
  await expect(veil).toBeVisible()
  for (let i = 0; i < 12 && !(await app.question.isVisible()); i++)
    await app.page.keyboard.press('PageDown')
  await app.page.keyboard.press('1')
  await app.page.keyboard.press('r')
  await expect(veil).toBeHidden()
  await expect(app.page.getByText('Next: hidden until you predict')).toHaveCount(0)
})

test('the story follows the parameters', async ({ app }) => {
  await app.open()
  await app.fixture('message-exchange')
  const last = async (): Promise<string> => {
    await app.page.keyboard.press('Home')
    for (let i = 0; i < 12; i++) {
      const title = app.story.getByRole('heading', { name: 'Send returns' })
      if (await title.isVisible()) break
      await app.page.keyboard.press('PageDown')
    }
    return (await app.story.locator('.told').first().textContent()) ?? ''
  }
  expect(await last()).toMatch(/At 10 MHz an exchange between two machines takes 2\.54 ms/)
  await app.page.getByText(/^Parameters/).click()
  const place = app.page.getByRole('combobox', { name: /Place of the server/ })
  await place.selectOption('local')
  await expect(app.story.locator('.num').first()).toHaveText(/ of 5/)
  await place.blur()
  expect(await last()).toMatch(/At 10 MHz an exchange on one machine takes 0\.77 ms/)
})

test('what if asks how much, by keyboard alone, and the link keeps it', async ({
  app,
  browser,
}) => {
  const { page } = app
  await app.openLesson('message-exchange')
  await app.details()
  await page.keyboard.press('ArrowDown')
  const dialog = await app.whatIf()
  const field = dialog.getByRole('textbox', { name: /Slow it down to/ })
  for (let i = 0; i < 20; i++) {
    if (await field.evaluate((node) => node === document.activeElement)) break
    await page.keyboard.press('Tab')
  }
  await expect(field).toBeFocused()
  await page.keyboard.press('Control+a')
  await page.keyboard.type('0')
  await expect(dialog.getByText('Write a number from 1 to 100 %.')).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(dialog).toBeVisible()
  await page.keyboard.press('Control+a')
  await page.keyboard.type('25')
  await page.keyboard.press('Enter')
  await expect(dialog).toBeHidden()
  await expect(app.story.getByText(/down to/)).toContainText('25 %')
  await expect(async () => expect(page.url()).toContain('slow')).toPass()
  const fresh = await (await browser.newContext()).newPage()
  await fresh.goto(page.url())
  await expect(fresh.getByRole('region', { name: 'Story' }).getByText(/down to/)).toContainText(
    '25 %',
  )
  await fresh.context().close()
})

test('invariants are named with their state', async ({ app }) => {
  await app.open()
  await app.fixture('lost-reply')
  const invariant = app.page
    .getByRole('button', {
      name: /\(not yet exercised\)\. /,
    })
    .first()
  await expect(invariant).toBeVisible()
})

test('of two runs each panel says which one it speaks of', async ({ app }) => {
  const { page } = app
  await app.open()
  await app.fixture('lost-reply')
  await page.keyboard.press('ArrowDown')
  const dialog = await app.whatIf()
  await dialog.getByRole('button', { name: 'Crash it' }).press('Enter')
  const invariant = page
    .getByRole('button', {
      name: /\(run 1: not yet exercised, run 2: not yet exercised\)/,
    })
    .first()
  await expect(invariant).toBeVisible()
  const inspector = page.getByRole('region', { name: 'Inspector' })
  await expect(inspector.getByRole('heading', { name: 'Differences' })).toBeVisible()
  await page.keyboard.press('ArrowDown')
  await expect(inspector.getByText('run 1', { exact: true })).toBeVisible()
  await expect(app.story.getByText('run 1', { exact: true })).toBeVisible()
  // Past the first run's four things come the second's.
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowDown')
  await expect(inspector.getByText('run 2', { exact: true })).toBeVisible()
  await page.keyboard.press('c')
  await expect(inspector.getByText(/^run \d$/)).toBeHidden()
})
