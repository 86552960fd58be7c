// A lecturer types a scenario, points at its picture, and takes edits back.
import { linkToCalls } from './lesson-links.ts'
import { openMenuFromAnywhere } from './menu.ts'
import { expect, replaceLines, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

test('the picture follows the typing, and the text follows the pointing', async ({ app, page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const text = page.getByLabel('The scenario’s lines')
  const line = (words: string) => text.locator('.cm-line').filter({ hasText: words })
  await app.openLink(linkToCalls('lost-reply', [[100, 'A', 'add 5']], { duplicateTable: 'off' }))
  await button('Edit as text').press('Enter')
  await expect(text).toBeFocused()
  await expect(line('A add 5')).toContainText('105')

  await page.keyboard.type('title Twice\ndrop RE')
  await expect(page.getByRole('option').first()).toContainText('REPLY')
  await page.keyboard.press('Tab')
  await expect(line('A add 5')).toContainText('✕ wrong: 110')
  await page.keyboard.type('\nA gte\n')
  await expect(line('A gte')).toContainText('✕ error')
  await expect(app.story.getByRole('button', { name: /^Line \d+: .*gte/ })).toBeVisible()
  await expect(app.story).toContainText('The picture shows the last text that ran.')
  await expect(app.story).not.toContainText('Violated')
  expect(await app.findings()).toEqual([])

  await (await openMenuFromAnywhere(page, 'S')).getByRole('button', { name: 'Crash it' }).click()
  await expect(line('crash S')).toContainText('done')
  await button('Undo').click()
  await expect(line('crash S')).toBeHidden()
  await page.reload()
  await button('Redo').click()
  await expect(line('crash S')).toBeVisible()

  await line('A gte').click({ clickCount: 3 })
  await page.keyboard.insertText('compare duplicateTable=kept\n')
  await expect(line('A add 5')).toContainText(/Run 1: .*110.*Run 2: .*105/)
  await expect(app.picture).toContainText('Run 2: Duplicate filter')
  await page.keyboard.press('Tab')
  await expect(page.getByLabel('Show each line’s time')).toBeFocused()
  await expect(app.story).toContainText('Violated in run 1')

  await page.locator('header.top').getByRole('button', { name: 'Stop comparing' }).click()
  await expect(line('compare')).toBeHidden()
})

test('a line without an effect says so', async ({ app, page }) => {
  await app.openLink(linkToCalls('lost-reply', [[100, 'A', 'add 5']]))
  await page.getByRole('button', { name: 'Edit as text', exact: true }).click()
  await expect(page.getByLabel('The scenario’s lines')).toContainText('105')
  await replaceLines(page, 'system lost-reply\nA add 5\nhide NOSUCH')
  await expect(page.locator('.cm-line').last()).toContainText(/hide NOSUCH.*not hidden/)
  await expect(app.story).toContainText('Nothing is hidden for “NOSUCH”.')
})

test('the guide has the system’s faults, and a parameter has no curve', async ({ app, page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const text = page.getByLabel('The scenario’s lines')
  await app.openLink(linkToCalls('lost-reply', [[100, 'A', 'add 5']]))
  await button('Edit as text').click()
  await expect(button('pause…')).toBeVisible()
  await expect(button('jump…')).toBeHidden()
  await replaceLines(page, 'system eventual-consistency\nA add milk')
  await button('jump…').click()
  await page.getByRole('option', { name: 'A by 50 ms' }).click()
  await expect(text.locator('.cm-line').last()).toContainText(/jump A by 50 ms.*done/)

  await button('Parameters').click()
  await page.locator('select:has([value=lww])').selectOption('lww')
  const card = page.getByRole('region', { name: 'Result of this parameter' })
  await expect(card).toContainText('The lines are read again')
  await card.getByRole('button', { name: 'Compare' }).click()
  await expect(app.picture).toContainText('Run 2')
})

const textFile = (text: string) => ({
  name: 'a.txt',
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
})

test('an edit that becomes a copy has only what is typed, also after Enter', async ({
  app,
  page,
}) => {
  const text = page.getByLabel('The scenario’s lines')
  const line = (words: string) => text.locator('.cm-line').filter({ hasText: words })
  await app.open()
  await app.file(textFile('title Mine\nsystem lost-reply\nA add 17\n'))
  await (await openMenuFromAnywhere(page, 'S')).getByRole('button', { name: 'Crash it' }).click()
  await expect(line('crash S')).toContainText('done')
  await page.goBack()
  await expect(line('crash S')).toBeHidden()

  await line('A add 17').click()
  for (const key of ['End', 'Backspace', 'Backspace']) await page.keyboard.press(key)
  await expect(page.getByText('your edit is kept as a copy').first()).toBeVisible()
  await page.keyboard.type('25\nA set 1')
  await expect(page.getByRole('option', { name: 'set 10' })).toBeVisible()
  await page.keyboard.type('\nA get')
  await expect(line('A add 25')).toContainText('125')
  await expect(line('A get')).toHaveText('A get1')
  await expect(line('title')).toHaveText('title Mine')
  await page.evaluate('location.hash = ""')
  await expect(
    page.getByRole('region', { name: 'Your scenarios' }).getByRole('listitem'),
  ).toHaveText([/^Mine \(2\) .*3 actions/, /^Mine .*2 actions/])
})

test('a read that is pointed at while the write still plays follows that write', async ({
  app,
  page,
}) => {
  const lines = page.getByLabel('The scenario’s lines').locator('.cm-line')
  await app.open()
  await app.file(textFile('system price-of-consistency\nset r=2\n'))
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await (await openMenuFromAnywhere(page, 'A')).getByRole('button', { name: /^Write/ }).click()
  await expect(lines.filter({ hasText: 'A write' })).toBeVisible()
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeVisible()
  await (await openMenuFromAnywhere(page, 'B')).getByRole('button', { name: /^Read/ }).click()
  await expect(lines.filter({ hasText: /\S/ })).toHaveText([
    /^system/,
    /^set/,
    /^A write/,
    /^B read/,
  ])
})
