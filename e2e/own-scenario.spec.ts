// A lecturer makes a scenario and returns to it, and a student replays it.
import { readFileSync } from 'node:fs'
import { expect, replaceLines, test } from './page.ts'

const TITLE = 'Savings <b>& a crash'
const INSTRUCTIONS = 'Press Next, and count the <i>votes.'

test.use({ reducedMotion: 'reduce' })

test('a scenario is made, kept, shared, replayed and projected', async ({ app, page, browser }) => {
  const button = (name: string, on = page) => on.getByRole('button', { name, exact: true })
  await page.goto('./')
  await button('New scenario').click()
  await button('Start empty').click()
  await page.getByLabel('The scenario’s title').fill(TITLE)
  const prompt = page.getByRole('region', { name: 'Terminal on W1' }).getByRole('textbox')
  for (const line of ['echo 90 > savings', 'cat savings']) {
    await prompt.fill(line)
    await prompt.press('Enter')
    await expect(page.getByLabel('The scenario’s lines')).toContainText(line)
    await app.settled()
  }
  await expect(page).toHaveTitle(`${TITLE} · One Machine`)

  // A reload must still edit the stored scenario, although the address is the students'.
  await page.reload()
  await app.settled()
  await button('Share').click()
  await page.getByLabel(/^Instructions \(/).fill(INSTRUCTIONS)
  await expect(page.getByLabel('The scenario’s lines')).toContainText(`caption ${INSTRUCTIONS}`)
  await page.goto('about:blank')
  await page.goto('./')
  await expect(
    page.getByRole('region', { name: 'Your scenarios' }).getByRole('listitem'),
  ).toHaveCount(1)
  await button(TITLE).click()
  await app.settled()
  await button('Share').click()
  await expect(page.getByLabel('Replay from the start')).toBeChecked()
  const link = await page.getByLabel('The link', { exact: true }).inputValue()

  const context = await browser.newContext({
    viewport: { width: 390, height: 664 },
    reducedMotion: 'no-preference',
  })
  const student = await context.newPage()
  await student.goto(link)
  await expect(student.getByLabel('The scenario’s title')).toHaveValue(TITLE)
  await expect(student.getByText(INSTRUCTIONS)).toBeInViewport({ ratio: 0.99 })
  const progress = student.getByRole('group', { name: 'Replay' })
  await expect(progress).toContainText('0 of 2')
  await expect(button('Next', student)).toBeInViewport({ ratio: 0.99 })
  await button('Next', student).click()
  await expect(progress).toContainText('1 of 2')
  await context.close()

  await page.keyboard.press('Escape')
  await button('Replay').click()
  await button('Present').click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(TITLE)
  for (const [key, action] of [
    ['PageDown', 1],
    ['PageDown', 2],
    ['PageUp', 1],
  ] as const) {
    await page.keyboard.press(key)
    await expect(page.getByRole('group', { name: 'Replay' })).toContainText(`${action} of 2`)
  }
})

test('no dialog, place or tab loses a typed line or text', async ({ app, page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const [prompt, text] = [page.getByLabel('Command on W1'), page.getByLabel('The scenario’s lines')]
  await page.goto('./')
  await button('New scenario').click()
  await button('Start empty').click()
  await prompt.fill('echo half')
  await replaceLines(page, '1 s W2 ls')
  await button('Share').click()
  await expect(page.getByLabel('The link', { exact: true })).toBeVisible()
  await page.keyboard.press('Escape')
  await button('Parameters').click()
  await expect(text).toBeHidden()
  await page.keyboard.press('Escape')
  for (const name of ['Lesson', 'Sandbox', 'Wire', 'W2', 'W1']) {
    await button(name).click()
    await app.settled()
  }
  await expect(prompt).toHaveValue('echo half')
  await expect(text).toContainText('1 s W2 ls')
})

test('a draft stays with its own scenario, also when that gets a title', async ({ app, page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const [prompt, text] = [page.getByLabel('Command on W1'), page.getByLabel('The scenario’s lines')]
  const toGallery = () => page.evaluate('location.hash = ""')
  await page.goto('./')
  await button('New scenario').click()
  await button('Start empty').click()
  await prompt.fill('echo half')
  await replaceLines(page, '1 s W2 ls')
  await page.getByLabel('The scenario’s title').fill('First')
  await toGallery()
  await button('New scenario').click()
  await button('Start empty').click()
  await app.settled()
  await expect(prompt).toHaveValue('')
  await expect(text).not.toContainText('W2 ls')
  await toGallery()
  await button('First').click()
  await expect(prompt).toHaveValue('echo half')
  await expect(text).toContainText('1 s W2 ls')

  // A fault that has no effect gives a notice, which leaves the column's buttons free.
  await replaceLines(page, '1 s lose W1.nobody/send1/SEND.1')
  const notice = page.locator('.notice')
  await expect(notice).toContainText('had no effect')
  const [{ x, width }, undo] = [await notice.boundingBox(), await button('Undo').boundingBox()]
  expect(x + width).toBeLessThan(undo.x)
})

test('a text file is shared without its comments, and replayed by keyboard on a phone', async ({
  app,
  page,
}) => {
  const caption = 'The <img src=x> reply is lost.'
  const text = `title ${TITLE}\nsystem lost-reply\nset duplicateTable=off\ncaption ${INSTRUCTIONS}
A add 5 # private\ndrop REPLY\ncaption ${caption}\n`
  await page.goto('./')
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'notes.md', mimeType: 'text/plain', buffer: Buffer.from(text) })
  await expect(page.getByLabel('The scenario’s title')).toHaveValue(TITLE)
  await app.settled()
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  for (const [fold, label, saved] of [
    ['Export or embed', 'Save its text', text.replace(' # private', '')],
    ['Your own copy, not for students', 'Save your own copy', text],
  ]) {
    await page.getByText(fold).click()
    const download = page.waitForEvent('download')
    await page.getByRole('button', { name: label }).click()
    expect(readFileSync(await (await download).path(), 'utf8')).toBe(saved)
  }
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  await page.evaluate('localStorage.clear()')
  await page.goto('/blank')
  await page.setViewportSize({ width: 390, height: 664 })
  const loaded: string[] = []
  page.on('request', (request) => loaded.push(request.url()))
  await page.goto(link)
  await expect(page.getByText(INSTRUCTIONS)).toBeInViewport({ ratio: 0.99 })
  await app.settled()
  await page.getByRole('button', { name: 'Next', exact: true }).focus()
  for (let i = 0; i < 2; i++) await page.keyboard.press('Enter')
  const told = page.getByRole('region', { name: 'Caption' })
  await expect(told).toContainText(`${caption}A add 5 → 110 (executed twice)drop REPLY → lost`)
  await expect(told).toBeInViewport({ ratio: 0.99 })
  await expect(page.locator('.announcements')).toContainText(`${caption} A add 5: 110`)
  expect(await app.findings()).toEqual([])
  expect(loaded.join()).toContain('/scenario-carrier-')
  expect(loaded.filter((url) => /\/(payloads|keeping|upgrade-link)-|\.worker-/.test(url))).toEqual(
    [],
  )
  expect(await page.evaluate('Object.keys(localStorage).join()')).not.toContain('scenarios')
})
