// The editor, under the built page's content security policy.
import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { choose, openMenu } from './menu.ts'
import { type AppPage, expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

const SCENARIO = `{
  "title": "Mine",
  "hosts": [{ "name": "Ann" }, { "name": "Bob" }],
  "processes": [
    { "name": "server", "host": "Bob", "program": "server" },
    { "name": "client", "host": "Ann", "args": { "do": [{ "send": { "to": "server" } }] } }
  ],
  "story": [
    { "id": "one", "at": { "ms": 0 }, "title": "First", "text": "Ann sends." },
    { "id": "two", "at": { "ms": 1 }, "title": "Second", "text": "Bob replies." }
  ]
}`

const code = (page: Page): Locator => page.getByRole('textbox', { name: 'Scenario text' })
const problems = (page: Page): Locator => page.getByRole('status', { name: 'Problems' })
const preview = (page: Page): Locator => page.getByRole('region', { name: 'Preview' })
const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true })

async function write(page: Page, text: string): Promise<void> {
  await code(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

async function openWith(app: AppPage, text: string): Promise<void> {
  await app.open('editor')
  await app.page
    .getByLabel('Open file')
    .setInputFiles({ name: 'mine.json', mimeType: 'application/json', buffer: Buffer.from(text) })
  await expect(app.page.getByLabel('Draft name')).toHaveValue('mine.json')
}

async function saved(page: Page, save: Locator): Promise<string> {
  const download = page.waitForEvent('download')
  await save.click()
  return readFileSync(await (await download).path(), 'utf8')
}

test('the editor loads only when it is opened', async ({ app, page }) => {
  const scripts: Promise<string>[] = []
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text()))
  const hasEditor = async (): Promise<boolean> =>
    (await Promise.all(scripts)).some((script) => script.includes('cm-content'))
  await app.open()
  await app.lesson('lost-reply')
  expect(await hasEditor()).toBe(false)
  await page.evaluate(() => location.assign('#editor'))
  await expect(problems(page)).toHaveText('✓ No problems')
  expect(await hasEditor()).toBe(true)
})

test('the preview keeps its step through edits and errors, opens as a lesson, and has the map and the menus', async ({
  app,
  page,
}) => {
  await openWith(app, SCENARIO)
  await expect(preview(page).getByRole('heading', { name: 'Mine' })).toBeVisible()
  await app.settled()
  await app.story.press('PageDown')
  await expect(app.story).toContainText('Bob replies.')
  await button(page, 'The picture in words').press('Enter')
  const words = preview(page).getByRole('region', { name: 'The picture in words' })
  await expect(words).toContainText('Ann sends SEND to Bob.')
  await button(page, 'The picture in words').press('Enter')

  // Only the simulator knows the processors.
  await write(page, SCENARIO.replace('"name": "Bob"', '"name": "Bob", "processor": "z80"'))
  await expect(problems(page)).toContainText('Error in line 3: There is no processor “z80”')
  await expect(page.locator('.cm-lintRange-error')).toHaveText('"z80"')
  await expect(preview(page)).toContainText('Showing the last valid version')
  await expect(app.story).toContainText('Bob replies.')
  await button(page, 'Open as a lesson').click()
  await expect(page.getByText('Correct the error in line 3 first.')).toBeVisible()
  await expect(code(page)).toBeFocused()

  await write(page, SCENARIO.replace('Bob replies.', '<img src=x> stays text.'))
  await expect(app.story).toContainText('<img src=x> stays text.')
  await expect(preview(page)).not.toContainText('last valid version')
  await expect(page.getByText('Correct the error')).toHaveCount(0)
  await expect(page).toHaveURL(/#editor$/)

  await button(page, 'Open as a lesson').click()
  await expect(page).toHaveTitle('Mine · One Machine')
  await expect(page).toHaveURL(/#s=/)
  await page.goBack()
  await expect(app.story).toContainText('<img src=x> stays text.')

  await app.place('What if?').click()
  await expect(preview(page).locator('.map-window').first()).toBeVisible()
  await app.place('Lesson').click()
  await app.settled()
  await openMenu(page, 'Bob')
  await choose(page, 'Crash it')
  await expect(preview(page)).toContainText('Your experiment')

  await code(page).press('ControlOrMeta+z')
  await expect(problems(page)).toContainText('no processor “z80”')
})

test('the preview has room for all the buttons beside its tabs', async ({ app, page }) => {
  await openWith(app, SCENARIO)
  const tabs = preview(page).getByRole('group', { name: 'Picture', exact: true })
  await tabs.getByRole('button', { name: 'Timeline' }).click()
  await expect(tabs.getByRole('button', { name: 'Fit run' })).toBeAttached()
  await page.setViewportSize({ width: 1100, height: 800 })
  // Some buttons come only with the run, and the row is not at its widest before that.
  for (const name of ['Wire', 'To scale', 'Hide the machines'])
    await expect(tabs.getByRole('button', { name })).toBeVisible()
  expect(await tabs.evaluate((row) => row.scrollWidth - row.clientWidth)).toBe(0)
})

test('an invalid file is corrected by keyboard, and no shortcut fires', async ({ app, page }) => {
  await openWith(app, SCENARIO.replace('"host": "Bob"', '"host": "X"'))
  await expect(preview(page)).toContainText('The preview appears when the problem is corrected.')
  await problems(page)
    .getByRole('button', { name: /line 5/ })
    .press('Enter')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Delete')
  await page.keyboard.type('t?')
  await expect(code(page)).toContainText('"host": "t?"')
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
  await page.keyboard.press('Backspace')
  await page.keyboard.press('Backspace')
  await page.keyboard.type('B')
  await expect(page.getByRole('option')).toHaveText(['Bobhost'])
  await page.keyboard.press('Enter')
  await expect(problems(page)).toHaveText('✓ No problems')
  await page.keyboard.press('Tab')
  await expect(code(page)).not.toBeFocused()
  expect(await saved(page, button(page, 'Save as file'))).toBe(SCENARIO)
})

test('a draft survives a reload, a template and a second tab, and is offered as a file if storage fails', async ({
  app,
  page,
  context,
}) => {
  await openWith(app, SCENARIO)
  await write(page, 'unfinished')
  await app.page.reload()
  await expect(code(page)).toHaveText('unfinished')

  const other = await context.newPage()
  await other.goto('./#editor')
  await expect(code(other)).toHaveText('unfinished')
  await write(other, 'from the other tab')
  await expect
    .poll(() => page.evaluate(() => JSON.stringify(localStorage)))
    .toContain('from the other tab')
  await other.close()
  await write(page, 'from this tab')
  await expect(page.getByText('Another tab changed this draft')).toBeVisible()

  await button(page, 'New').click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Request and reply/ })
    .click()
  await expect(problems(page)).toHaveText('✓ No problems')
  for (const [name, text] of [
    [/^mine\.json(?! \()/, /"title"/],
    [/^mine\.json \(3\)/, 'from this tab'],
    [/^mine\.json \(2\)/, 'from the other tab'],
  ] as const) {
    await button(page, 'Drafts').click()
    await page.getByRole('button', { name }).click()
    await expect(code(page)).toHaveText(text)
  }

  await expect(page.getByRole('alert')).toHaveCount(0)
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('Full', 'QuotaExceededError')
    }
  })
  await write(page, 'only in memory')
  await expect(page.getByRole('alert')).toContainText('Not stored')
  expect(await saved(page, page.getByRole('alert').getByRole('button'))).toBe('only in memory')
})

test('the editor meets WCAG 2.2 AA in both themes and on a phone', async ({ app, page }) => {
  await openWith(app, SCENARIO)
  await expect(preview(page).getByRole('heading', { name: 'Mine' })).toBeVisible()
  await write(page, SCENARIO.replace('"title": "Mine"', '"titel": "Mine"'))
  await expect(problems(page)).toContainText('Error in line 2')
  expect(await app.findings()).toEqual([])
  await button(page, 'Drafts').press('t')
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  expect(await app.findings()).toEqual([])
  await page.setViewportSize({ width: 320, height: 640 })
  expect(await app.tooWide()).toBe(0)
  await button(page, 'Preview').click()
  await expect(app.story).toContainText('Ann sends.')
  expect(await app.tooWide()).toBe(0)
  expect(await app.findings()).toEqual([])
})

test('the single file has a working editor', async ({ app, page }) => {
  await page.goto('one-machine.html#editor')
  await write(page, SCENARIO)
  await expect(app.story).toContainText('Ann sends.')
  await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex')
})

test('likely mistakes are warnings with their lines, and right-to-left text keeps its order', async ({
  app,
  page,
}) => {
  await openWith(
    app,
    `{ "hosts": [{ "name": "A" }, { "name": "B" }],
  "processes": [
    { "name": "a", "host": "A", "args": { "do": [
      { "post": { "to": "b", "message": "PREPARE", "with": "x = 'שלום'; y = 1; z = self" } }] } },
    { "name": "b", "host": "B", "args": { "do": [
      { "take": true, "on": { "PREPAER": [{ "let": "items = [1]" }] } }] } }],
  "assertions": [{ "id": "positive", "eventually": "all(x > 0 for x in b.items)" }],
  "story": [{ "id": "s", "at": { "kind": "runEnd" }, "title": "שלב 1", "text": "A שולח הודעה אל B.",
    "highlight": ["PREPARE", "COMMIT"] }] }`,
  )
  await expect(problems(page).getByRole('button')).toHaveText([
    /^Warning in line 6: No script posts “PREPAER”.*the nearest is PREPARE/,
    /^Warning in line 7: The assertion cannot be evaluated/,
    /^Warning in line 9: Nothing in this step’s picture is labelled “COMMIT”\./,
  ])
  await expect(preview(page).locator('p', { hasText: 'שולח' })).toHaveCSS('direction', 'rtl')
  const label = preview(page).locator('svg text', { hasText: 'שלום' }).last()
  const lefts = await label.evaluate((text: SVGTextElement) =>
    ['ש', '1', 'A)'].map((part) => text.getExtentOfChar(text.textContent.indexOf(part)).x),
  )
  expect(lefts).toEqual(lefts.toSorted((a, b) => a - b))

  // The names of the stage are checked in every run, and the preview stays meanwhile.
  const view = '"view": { "stage": { "layout": "cable", "machines": [{ "names": ["Anne"] }] } },'
  const runs = '"runs": [{ "id": "other", "title": "Another seed", "seed": 2 }],'
  await write(page, SCENARIO.replace('"story"', `${view} ${runs} "story"`))
  await expect(problems(page)).toContainText('There is no machine "Anne"; the nearest is Ann.')
  await expect(preview(page)).toContainText('Ann sends.')
})
