import { readFileSync } from 'node:fs'
import type { Route } from '@playwright/test'
import { strToU8, zipSync } from 'fflate'
import { choose, openMenuByButton } from './menu.ts'
import { expect, test } from './page.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })

const button = (page, name) => page.getByRole('button', { name, exact: true })

async function sharedLink(page) {
  await button(page, 'Share').click()
  return await page.getByLabel('The link', { exact: true }).inputValue()
}

/** Solves the challenge on screen from its start, and returns the link to hand in. */
async function solve(app, position) {
  const { page } = app
  await page.keyboard.press('Escape')
  await button(page, 'Start again').click()
  await expect(app.story).toContainText('Not solved')
  await app.settled()
  await expect(button(page, 'Show me')).toHaveCount(0)
  await page.getByLabel('Position in the run').fill(String(position))
  await openMenuByButton(page, 'C')
  await choose(page, 'Crash it')
  await expect(app.story).toContainText('✓ Solved')
  return sharedLink(page)
}

test('a teacher sets a challenge, two students solve it, and an exported spreadsheet is marked', async ({
  app,
  page,
}) => {
  test.slow()
  await app.openLesson('two-phase-commit')
  await app.more('Make a challenge')
  await page.getByLabel('Goal, as students read it').fill('Leave a participant in doubt.')
  await page.getByLabel('The goal is reached if').selectOption('participantState')
  await page.getByLabel('Value', { exact: true }).fill('in-doubt')
  const link = await sharedLink(page)
  await app.receive(link)
  const zoe = await solve(app, 32)
  const bo = await solve(app, 30)

  await page.keyboard.press('Escape')
  await button(page, 'Start again').click()
  await expect(app.story).toContainText('Not solved')
  await app.more('Mark a class')
  await expect(page.getByLabel('Your link to the challenge')).toHaveValue(/^#s=/)
  const exported = [
    '\ufeffHomework 3;;',
    'Name;ID number;Online text',
    `Zoë <b>Li</b>;001;${zoe}`,
    `Ek, Bo;002;https://filter.example.org/?url=${encodeURIComponent(bo)}&data=1`,
    ';;',
    `Cy;003;${zoe}`,
    `Di;004;${bo.slice(0, -20)}`,
    `Ed;005;${link}`,
    'Total;;5',
  ].join('\r\n')
  // The file is dropped after a reload, before the marking page's code has arrived.
  let hold: (route: Route) => void
  const held = new Promise<Route>((resolve) => {
    hold = resolve
  })
  await page.route(/\/marking-.*\.js$/, (route) => hold(route))
  await page.reload({ waitUntil: 'commit' })
  const code = await held
  await page.evaluate(
    (bytes) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([new Uint8Array(bytes)], 'class.csv'))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
    },
    [...Buffer.from(exported, 'utf16le')],
  )
  await code.continue()
  await expect(page.getByLabel('Your link to the challenge')).toHaveValue(/^#s=/)
  await expect(page.locator('tbody tr')).toHaveText([
    /^Zoë <b>Li<\/b>001✓ Solved1.*rules\..*At [\d.]+\sms: crash CGroup 1 \(2 rows\)Open$/,
    /^Ek, Bo002✓ Solved1.*rules\..*At [\d.]+\sms: crash COpen$/,
    /^Cy003✓ Solved1.*Group 1/,
    /^Di004! Damaged link.*incomplete/,
    /^Ed005✕ Not solved0/,
  ])
  await expect(page.getByText('3 of 5 solved.')).toBeVisible()
  await expect(page.getByText('not counted as students: “Homework 3”, “Total, 5”')).toBeVisible()
  expect(await app.findings()).toEqual([])

  const download = page.waitForEvent('download')
  await button(page, 'Download CSV').click()
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('"Ek, Bo",002,true,solved')
  const popup = page.context().waitForEvent('page')
  await page.getByRole('link', { name: 'Open the run of Ek, Bo' }).click()
  await expect((await popup).getByText('✓ Solved').first()).toBeVisible()
  await (await popup).close()

  // Several files, of which one is an archive; then a column is changed.
  const list = `Name,Nickname,Link\nAda Quill,Addy,${zoe}`
  const archive = zipSync({
    'Bo Marsh_72_assignsubmission_onlinetext/a.html': strToU8(`<p>${bo}</p>`),
  })
  await page.getByLabel('Open files').setInputFiles([
    { name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(list) },
    { name: 'late.zip', mimeType: 'application/zip', buffer: Buffer.from(archive) },
  ])
  await expect(page.locator('tbody th')).toHaveText(['Ada Quill', 'Bo MarshParticipant 72'])
  await page.getByRole('combobox', { name: /^Names/ }).selectOption('Nickname')
  await expect(page.locator('tbody th')).toHaveText(['Addy', 'Bo MarshParticipant 72'])
  await expect(page.getByText('Names are in “Nickname”')).toBeVisible()

  const sections = zipSync({
    'Mon/Ada/a.txt': Buffer.from(`Name: \xc0\xe4\xe0\n${zoe}`, 'latin1'),
    'Mon/Bo/a.txt': strToU8(bo),
    'Tue/Cy/a.txt': strToU8(link),
  })
  await page.getByLabel('Open files').setInputFiles({
    name: 'ds_2026_10_hw.zip',
    mimeType: 'application/zip',
    buffer: Buffer.from(sections),
  })
  await expect(page.getByText(/layout is ambiguous.*encoding was guessed/)).toBeVisible()
  await page.getByRole('combobox', { name: /^Encoding/ }).selectOption('windows-1251')
  await expect(page.locator('tbody th')).toHaveText(['Ада', 'Bo', 'Cy'])
  await page.getByRole('combobox', { name: /^Layout/ }).selectOption('folders')
  await expect(page.locator('tbody th')).toHaveText(['Ада', 'Tue'])

  // Only the first row's runs, with its fault and without, reach the worker, so the job cannot end before Cancel is pressed.
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype
    let runsLeft = 2
    Worker.prototype.postMessage = function (...args) {
      if (runsLeft-- > 0) postMessage.apply(this, args)
    }
  })
  await page.getByLabel('Students’ names and links').fill(`Al ${zoe}\n`.repeat(600))
  await button(page, 'Mark').click()
  const progress = page.getByRole('progressbar', { name: 'Rows marked' })
  await expect(progress).toHaveAttribute('max', '600')
  await expect(progress).toHaveAttribute('value', '1')
  await button(page, 'Cancel').click()
  await expect(page.getByText('Marking was stopped after 1 of 600 rows')).toBeVisible()

  // Another challenge does not show these marks, and they return with their own.
  await page.evaluate(() => location.assign('#mark?s=another'))
  await expect(page.getByLabel('Your link to the challenge')).toHaveValue('#s=another')
  await expect(page.locator('tbody tr')).toHaveCount(0)
  await expect(page.getByText('Marking was stopped')).toHaveCount(0)
  await page.goBack()
  await expect(page.locator('tbody tr')).toHaveCount(1)
})
