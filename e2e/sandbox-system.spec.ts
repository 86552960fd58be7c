// The Sandbox of the whole system: one screen, one button, and a clock that the user controls.

import { PHONE } from './lessons/phone.ts'
import { waitUntilSettled } from './lessons/walk.ts'
import { choose } from './menu.ts'
import { expect, replaceLines, test } from './page.ts'
import { openSandbox } from './pointing.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

const button = (page, name) => page.getByRole('button', { name, exact: true })
const terminal = (page) => page.getByRole('region', { name: 'Terminal on W1' })
const machine = (page, name) => page.locator(`[data-machine="${name}"]`)

test('the machines, the Timeline and the terminals are together, and the Lesson keeps its tab', async ({
  app,
  page,
}) => {
  await app.openLesson('whole-system')
  const pixelsOf = async (element) => Object.values(await element.boundingBox()).map(Math.round)
  const places = () => Promise.all([terminal(page), machine(page, 'F1')].map(pixelsOf))
  const before = await places()
  await app.place('Sandbox').click()
  await app.settled()
  expect(await places()).toEqual(before)

  await button(page, 'Run the build').click()
  const timeline = page.getByRole('region', { name: 'Timeline' })
  await expect(timeline).toContainText(/job “make -B”/)
  await expect(timeline).toContainText('T1 main.o ✓')
  await expect(timeline).toHaveAttribute('data-overflows', 'false')
  const link = terminal(page).getByRole('button', { name: /cc -o calc/ })
  const characters = await link.evaluate((element) => {
    const { font, paddingLeft } = getComputedStyle(element)
    const context = Object.assign(document.createElement('canvas').getContext('2d'), { font })
    const width = element.clientWidth - 2 * Number.parseFloat(paddingLeft)
    return width / context.measureText('0').width
  })
  expect(characters).toBeGreaterThanOrEqual(48)

  await app.place('Lesson').click()
  await expect(timeline).toBeHidden()
  await app.place('Sandbox').click()
  const commit = timeline.getByRole('button', { name: /^F3: T\d on P\d: calc · ends in commit/ })
  await expect(commit).toBeInViewport()
  await commit.press('Enter')
  await expect(timeline).toContainText('PREPARE')
  await expect(app.story).toContainText(/Transaction T\d: calc/)
  await button(page, 'Back to the Sandbox').click()
  await expect(commit).toBeVisible()
  await button(page, 'Files').click()
  await expect(app.story.getByRole('row', { name: /make -B/ })).toContainText(/done in 3\.\d s/)
  expect(await app.findings()).toEqual([])
  await page.getByRole('slider', { name: 'Position in the run' }).fill('1')
  await expect(app.story.getByRole('row', { name: /make -B/ })).toContainText('to come')
})

test('menus cut the cable, save a file, repair a server and add machines, and the terminal in use has the room', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'whole-system')
  const act = async (target, choice) => {
    await app.settled()
    await target.click({ force: true })
    await choose(page, choice)
  }
  await act(button(page, 'The cable'), 'Cut off F3 and L1')
  await act(machine(page, 'W2'), 'Write a file…')
  await page.getByRole('textbox', { name: 'Contents' }).fill('draft')
  await page.keyboard.press('Enter')
  await expect(app.story).toContainText('F3 has missed a write, and does not know that.')
  const used = await page.getByRole('region', { name: 'Terminal on W2' }).boundingBox()
  expect(used.height).toBeGreaterThan(2 * (await terminal(page).boundingBox()).height)
  await act(button(page, 'The cable'), 'Heal the partition')
  await act(machine(page, 'F3'), 'Restart it')
  await expect(app.story).not.toContainText('F3 has missed a write')

  await page.getByRole('button', { name: /^File servers: add or remove/ }).click()
  await choose(page, 'Add a second site')
  await expect(machine(page, 'G')).toHaveCount(1)
  await page.getByRole('button', { name: /^Processor pool: add or remove/ }).press('Enter')
  await expect(page.getByRole('dialog', { name: 'Pool processors: 8' })).toContainText('run again')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page.locator('[data-machine^="P"]')).toHaveCount(7)
  await expect(page.getByRole('region', { name: 'Terminal on W2' })).toContainText('echo draft')
  await expect(app.story).not.toContainText('Does the build still finish?')
  await app.place('Lesson').click()
  await expect(app.story).toContainText('A short tour follows.')
})

test('the list of commands leaves the buttons whole, and one terminal leaves room for the questions', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'whole-system')
  await terminal(page).getByRole('textbox').fill('help')
  await page.keyboard.press('Enter')
  await expect(button(page, 'Shrink the terminals')).toBeVisible()
  await expect(button(page, 'Parameters')).toBeInViewport({ ratio: 1 })

  await openSandbox(app, 'one-machine-image')
  await button(page, 'Edit the paper').click()
  await expect(app.story).toContainText('done in')
  await expect(app.story.getByText('How does W find')).toBeInViewport({ ratio: 1 })
})

test('a terminal stays scrolled back while other users work', async ({ app, page }) => {
  await openSandbox(app, 'whole-system')
  await page.getByRole('switch', { name: 'Other users' }).click()
  const rows = page.getByRole('list', { name: 'Other users' })
  await expect(rows.getByRole('listitem')).toHaveCount(3)
  await terminal(page).getByRole('textbox').fill('seq 40')
  await page.keyboard.press('Enter')
  const line = (text) => terminal(page).getByRole('log').getByText(text, { exact: true })
  await expect(line('40')).toBeInViewport()
  await terminal(page).hover()
  await page.mouse.wheel(0, -2000)
  await expect(line('$ seq 40')).toBeInViewport()
  await button(page, 'Skip ahead').click()
  await expect(rows).toContainText('done in')
  await expect(line('$ seq 40')).toBeInViewport()
})

test('other users work from result to result, a crash counts them, and a reload and a phone keep their rows', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'whole-system')
  await page.getByRole('switch', { name: 'Other users' }).click()
  const rows = page.getByRole('list', { name: 'Other users' })
  await expect(rows.getByRole('listitem')).toHaveCount(3)
  await expect(button(page, 'Play')).toBeVisible()
  await button(page, 'Skip ahead').click()
  await expect(rows).toContainText('done in')
  await button(page, 'W3').last().click()
  const theirs = page.getByRole('region', { name: 'Terminal on W3' })
  await expect(theirs).toContainText('You can only read.')
  await expect(theirs.getByRole('textbox')).toHaveCount(0)

  await button(page, 'The cable').click({ force: true })
  await choose(page, 'Cut off F2, F3 and L1')
  const effect = page.locator('.fault-effect')
  await expect(effect).toContainText(
    /ended, and 1 has failed\.[\s\S]*W\d: 1 failed\.[\s\S]*The first one affected was W/,
  )
  await expect(effect).toBeInViewport({ ratio: 0.99 })
  await expect(page.locator('.session-text > .command-caption')).toBeInViewport({ ratio: 0.99 })
  expect(await app.findings()).toEqual([])
  const text = await rows.textContent()
  await expect(page).toHaveURL(/otherUsers=on.*cable/)
  await page.reload()
  await expect(rows).toHaveText(text)

  await page.setViewportSize(PHONE)
  for (const each of [machine(page, 'F1'), rows]) await expect(each).toBeInViewport({ ratio: 0.99 })
  await rows.getByRole('button').first().click()
  await expect(page.getByRole('region', { name: 'Timeline' })).toBeVisible()
  await expect(app.story).toContainText(/W\d runs “/)
})

test('Present keeps the machines’ size, and a phone has a whole Timeline or a terminal below them', async ({
  app,
  page,
}) => {
  await app.openLesson('whole-system')
  await button(page, 'Build from the start').click()
  await app.settled()
  const timeline = page.getByRole('region', { name: 'Timeline' })
  const sizeOfP1 = async () => {
    await waitUntilSettled(page)
    return (await machine(page, 'P1').boundingBox()).width
  }
  for (const [width, height] of [
    [1024, 768],
    [1920, 1080],
  ]) {
    await page.setViewportSize({ width, height })
    const outside = await sizeOfP1()
    await page.keyboard.press('p')
    await expect(page.locator('.terminal:visible')).toHaveCount(1)
    expect(await sizeOfP1()).toBeGreaterThanOrEqual(outside)
    await expect(timeline).toHaveAttribute('data-overflows', 'false')
    await button(page, 'Exit').press('Enter')
    await page.waitForFunction(() => !document.fullscreenElement)
  }

  await page.setViewportSize(PHONE)
  await expect(terminal(page)).toBeHidden()
  await expect(timeline).toHaveAttribute('data-overflows', 'false')
  for (const each of [
    timeline,
    button(page, 'Stop'),
    page.locator('.command-caption'),
    page.locator('.latest-reason'),
  ])
    await expect(each).toBeInViewport({ ratio: 0.99 })
  const heading = await button(page, /^Processor pool: add/).boundingBox()
  expect(heading.height).toBeGreaterThanOrEqual(24)
  await button(page, 'Terminal').click()
  await expect(terminal(page)).toBeInViewport({ ratio: 1 })
  await expect(timeline).toBeHidden()
  expect(await app.findings()).toEqual([])
})

test('a pasted text becomes a list that the keyboard edits, and no other view loses what is typed', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'whole-system')
  await button(page, 'Edit as text').click()
  const [text, prompt] = [page.getByLabel('The scenario’s lines'), page.getByLabel('Command on W1')]
  await replaceLines(page, '100 ms W1 seq 40\n400 ms W2 begin\n500 ms W2 abort\n1 s W9 ls')
  await prompt.fill('cat no')
  await app.place('Lesson').click()
  await app.place('Sandbox').click()
  await expect(prompt).toHaveValue('cat no')
  await app.story.getByRole('button', { name: /^Line 4: .*W9/ }).click()
  for (const key of ['Shift+Home', 'Delete']) await page.keyboard.press(key)
  await expect(text).toContainText('aborted')
  await button(page, 'Show the list').click()
  await button(page, 'Edit as text').focus()

  const rows = page.getByRole('table', { name: 'Your actions' }).getByRole('row')
  await expect(rows).toContainText(['done', 'T1', 'aborted'])
  for (const key of ['Tab', 'ArrowUp', 'Enter']) await page.keyboard.press(key)
  await expect(rows.last()).toContainText('to come')
  expect(await app.findings()).toEqual([])
  await button(page, 'With the one above').press('Enter')
  await expect(rows.nth(1)).toHaveText(/^meanwhile W2 begin.*T1$/)
  await expect(button(page, 'With the one above')).toBeFocused()
})

test('output on W2 leaves W1 where its reader has scrolled', async ({ app, page }) => {
  await openSandbox(app, 'whole-system')
  const rows = page.getByRole('table', { name: 'Your actions' }).getByRole('row')
  await page.getByLabel('Command on W1').fill('seq 40')
  await page.keyboard.press('Enter')
  await expect(rows.last()).toContainText(/seq 40.*done/)
  const screen = terminal(page).locator('.terminal-screen')
  await screen.hover()
  await page.mouse.wheel(0, -5000)
  await expect(screen).toHaveJSProperty('scrollTop', 0)
  await page.getByLabel('Command on W2').fill('pwd')
  await page.keyboard.press('Enter')
  await expect(rows.last()).toContainText(/pwd.*\/src \(/)
  await expect(screen).toHaveJSProperty('scrollTop', 0)
})
