import { readFileSync } from 'node:fs'
import { choose, openList } from './menu.ts'
import { expect, test } from './page.ts'
import { defaultInputs, encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

const LINKS: readonly (readonly [string, RegExp])[] = [
  ['s=1p.message-exchange@1.zzzzzz', /incomplete: part of it is missing/],
  ['s=hello', /is not a link to a run/],
  ['s=9p.message-exchange@1.abcdef', /made by a newer One Machine/],
  ['s=1p.message-exchange@1!t=12', /incomplete: part of it is missing/],
  [`s=1d.${'A'.repeat(26_000)}.abcdef`, /longer than 24 KB/],
  ['s=%25%25%25', /is not a link to a run/],
]

const FILES: readonly (readonly [string, string, RegExp])[] = [
  ['no-json', '{ "format": 1,', /line/i],
  ['partial', JSON.stringify({ format: 1, id: 'x' }), /missing/i],
  ['something-else', '"hello"', /./],
]

test('a bad link or file is answered by one sentence, and the gallery stays', async ({
  app,
  page,
}) => {
  const notice = page.locator('.notice')
  const expectAnswer = async (...sentences) => {
    for (const sentence of sentences) await expect(notice).toContainText(sentence)
    await expect(page.locator('#scn-message-exchange')).toBeVisible()
    await notice.getByRole('button', { name: 'Dismiss' }).click()
  }
  // The first link is read while the app loads.
  await page.goto('/blank')
  for (const [link, sentence] of LINKS) {
    await app.open(link)
    await expect(page.getByRole('status').filter({ hasText: sentence }).first()).toBeVisible()
    await expectAnswer(sentence)
  }
  for (const [name, text, sentence] of FILES) {
    const file = { name: `${name}.json`, mimeType: 'application/json', buffer: Buffer.from(text) }
    await page.locator('input[type=file]').setInputFiles(file)
    await expectAnswer(`${file.name} cannot be opened`, sentence)
  }
})

test('a teacher’s own file opens, runs and can be linked to', async ({ app, page }) => {
  await app.open()
  await app.file('e2e/fixtures/teacher.scenario.json')
  const fingerprint = await app.fingerprint()
  await expect(async () => expect(page.url()).toContain('#s=1d.')).toPass()
  await app.receive(page.url())
  expect(await app.fingerprint()).toBe(fingerprint)
})

test('a partition must be within the cable', async ({ app }) => {
  await app.openLesson('message-exchange')
  await app.tab('Wire')
  await openList(app.page)
  const dialog = await choose(app.page, 'Network faults…')
  const metre = dialog.getByRole('textbox', { name: 'Cut the cable at' })
  const cut = dialog.getByRole('button', { name: 'Cut the cable', exact: true })
  for (const typed of ['', 'here', '-1', 'NaN', '1e400', '999999']) {
    await metre.fill(typed)
    await expect(
      dialog.getByText(/^“Cut the cable” takes a whole number from 0 to [\d,]+ m/),
    ).toBeVisible()
    await expect(cut).toBeDisabled()
  }
  await metre.fill('3')
  await expect(cut).toBeEnabled()
})

test('a link to an unknown edition shows its changed lines, and saves them', async ({
  app,
  page,
}) => {
  const line = '# <b>Mine</b>\n'
  const link = encodeLink({
    inputs: defaultInputs(libraryDocument('paxos')),
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
    edit: { edition: 'future', changes: [100, line] },
  })
  await app.open(link.slice(1))
  await expect(page.getByRole('status').filter({ hasText: 'never published' })).toContainText(line)
  const saved = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save the changed lines' }).click()
  expect(readFileSync(await (await saved).path(), 'utf8')).toBe(line)
})
