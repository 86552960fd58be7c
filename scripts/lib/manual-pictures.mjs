// npm run shots -- --manual: follows the guides, and saves their screenshots in docs/. Needs ImageMagick's `convert`.
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './project.mjs'

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {(page: Page) => Promise<Page | void>} Scene It may return another window to photograph. */

const TIMEOUT_MS = 120_000

/** @type {(path: string) => string} */
const read = (path) => readFileSync(join(root, path), 'utf8')

/** @type {(page: Page, name: string) => Promise<void>} */
const press = (page, name) => page.getByRole('button', { name, exact: true }).click()

/** @type {Scene} */
const settled = (page) => page.locator('[data-settled="true"]').first().waitFor()

/** @type {Scene} */
async function openCommit(page) {
  await page.locator('#scn-two-phase-commit').click()
  await settled(page)
}

/** @type {Scene} */
async function lesson(page) {
  await openCommit(page)
  for (let step = 2; step <= 3; step++) {
    await press(page, 'Next')
    await page.getByText(`Step ${step} of`).first().waitFor()
    await settled(page)
  }
}

/** @type {Scene} */
async function rules(page) {
  await openCommit(page)
  await press(page, 'Rules')
  await page.locator('[data-type="rule"]').nth(1).click({ force: true })
  await press(page, 'Why is it needed?')
  await page.getByRole('button', { name: 'The same run with the rule' }).waitFor()
  await settled(page)
}

/** @type {Scene} */
async function whatIf(page) {
  await openCommit(page)
  await press(page, 'What if?')
  await page.getByText(/^\d+ faults tried/).waitFor()
  await press(page, 'Present')
  await page.locator('[data-mode="presentation"] .map-drawing svg').waitFor()
  await page.locator('.map-window[data-target="C"] .map-label').getByText('blocks').click()
  await page.getByRole('button', { name: 'Watch it' }).waitFor()
}

/** @type {Scene} */
async function card(page) {
  await page.locator('#scn-parallel-make').click()
  await settled(page)
  for (let step = 2; step <= 4; step++) {
    await press(page, 'Next')
    await page.getByText(`Step ${step} of`).first().waitFor()
    await settled(page)
  }
  await press(page, 'Parameters')
  await page.getByRole('slider', { name: /^Processors/ }).fill('8')
  await page.locator('.parameter-card[data-progress="whole"]').getByText('→').first().waitFor()
  await settled(page)
}

/** @type {Scene} */
async function ownScenario(page) {
  await press(page, 'New scenario')
  await page.getByRole('button', { name: /^A missed multicast/ }).click()
  await page.getByText('P3 missed it').filter({ visible: true }).first().waitFor()
  await settled(page)
}

/** @type {Scene} */
async function presenter(page) {
  await openCommit(page)
  await press(page, 'Present')
  const opened = page.waitForEvent('popup')
  await press(page, 'Presenter')
  const window = await opened
  await window.setViewportSize({ width: 960, height: 600 })
  await page.keyboard.press('F5')
  while (!(await window.getByText(/^Answer: /).isVisible())) {
    await press(window, 'Next')
    await settled(page)
  }
  await window.locator('.presenter-picture svg').waitFor()
  return window
}

/** @type {Scene} */
async function question(page) {
  // Tall enough for the reasons and the results.
  await page.setViewportSize({ width: 1366, height: 900 })
  await page.locator('#scn-paxos').click()
  await press(page, 'Sandbox')
  for (const [proposer, value] of Object.entries({ P1: 'X', P2: 'Y' })) {
    await press(page, `${proposer} proposes ${value}`)
    await page.getByRole('row', { name: new RegExp(`${proposer}.*chosen`) }).waitFor()
  }
}

/** @type {Scene} */
async function outline(page) {
  await openCommit(page)
  await press(page, 'Outline')
  await page.getByRole('button', { name: /The commit point/ }).click()
  await settled(page)
  await page.getByLabel('Position in the run').fill('32')
  await press(page, 'Add what is on screen')
  await press(page, 'Dismiss')
  await page.getByLabel('Heading').fill('Why participants wait')
  await page
    .getByLabel('Caption')
    .fill('A participant that has voted YES **may not decide alone**.')
  await page.getByRole('button', { name: /Why participants wait/ }).waitFor()
  await settled(page)
}

/** @type {(page: Page) => Promise<string>} */
async function sharedLink(page) {
  await press(page, 'Share')
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  await page.keyboard.press('Escape')
  return link
}

/** @type {(page: Page, position: number) => Promise<string>} */
async function crashCoordinator(page, position) {
  await page.getByLabel('Position in the run').fill(String(position))
  await press(page, 'Choose a fault…')
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('button', { name: /^C / }).click()
  await dialog
    .getByRole('button', { name: /^Crash/ })
    .first()
    .click()
  await page.getByText('✓ Solved').first().waitFor()
  const link = await sharedLink(page)
  await press(page, 'Start again')
  await page.getByText('○ Not solved').first().waitFor()
  return link
}

/** @type {Scene} */
async function marking(page) {
  await openCommit(page)
  await press(page, 'More')
  await press(page, 'Make a challenge')
  await page.getByLabel('Goal, as students read it').fill('Leave a participant in doubt.')
  await page.getByLabel('The goal is reached if').selectOption('participantState')
  await page.getByLabel('Value', { exact: true }).fill('in-doubt')
  await press(page, 'Try it as a student')
  await settled(page)
  const unsolved = await sharedLink(page)
  // The author's own faults are left out of a shared link, so the answers are made on a student's page.
  await page.goto('about:blank')
  await page.goto(unsolved)
  await settled(page)
  const [first, second] = [await crashCoordinator(page, 32), await crashCoordinator(page, 30)]
  await press(page, 'More')
  await press(page, 'Mark a class')
  const rows = [first, second, first, unsolved].map((link, i) => `Student ${i + 1},${link}`)
  const buffer = Buffer.from(['Name,Link', ...rows].join('\n'))
  await page
    .getByLabel('Open files')
    .setInputFiles({ name: 'class.csv', mimeType: 'text/csv', buffer })
  await page.getByText('3 of 4 solved.').waitFor()
}

/** @type {Scene} */
async function protocol(page) {
  const code = read('src/testing/fixtures/paxos.py').replace('"promised", "accepted"', '"promised"')
  await page
    .getByLabel('Open a scenario file')
    .setInputFiles({ name: 'paxos.py', mimeType: 'text/x-python', buffer: Buffer.from(code) })
  await settled(page)
  await press(page, 'Check')
  await page.getByRole('status', { name: 'Result' }).getByText('Violated:').waitFor()
  await settled(page)
}

/** @type {Scene} */
async function editor(page) {
  const [, example] = read('docs/writing-a-scenario.md').matchAll(/```json\n(.*?)```/gs)
  await press(page, 'Tools')
  await page.getByRole('link', { name: 'Editor' }).click()
  const buffer = Buffer.from(example?.[1] ?? '')
  await page
    .getByLabel('Open file')
    .setInputFiles({ name: 'deposit.json', mimeType: 'application/json', buffer })
  await page.getByRole('heading', { name: 'The ACK is lost' }).waitFor()
  await settled(page)
}

/** @type {(browser: import('@playwright/test').Browser, options: object) => Promise<void>} */
export async function shootManual(browser, options) {
  const scenes = {
    'what-if': whatIf,
    rules,
    card,
    'own-scenario': ownScenario,
    question,
    lesson,
    presenter,
    outline,
    marking,
    protocol,
    editor,
  }
  for (const [name, scene] of Object.entries(scenes)) {
    const page = await browser.newPage({ ...options, reducedMotion: 'reduce' })
    page.setDefaultTimeout(TIMEOUT_MS)
    await page.goto('./')
    const shown = (await scene(page)) ?? page
    await shown.mouse.move(0, 0)
    const input = await shown.screenshot({ animations: 'disabled' })
    const file = `docs/${name}.png`
    // A palette makes the file a third as large.
    const palette = ['+dither', '-colors', '255', '-strip']
    execFileSync('convert', ['png:-', ...palette, `png8:${file}`], { cwd: root, input })
    console.log(file)
    await page.close()
  }
}
