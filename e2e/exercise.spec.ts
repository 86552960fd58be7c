// Repair exercises: setting, solving and embedding one.
import { readFileSync } from 'node:fs'
import { answers } from '../src/testing/fixtures/answers/at-most-once.ts'
import { applyEdits } from '../src/testing/fixtures/answers/edits.ts'
import { linkToLesson } from './lesson-links.ts'
import { PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'
import { decodeLink, libraryDocument } from './product.ts'
import {
  button,
  codeText,
  expectSettled,
  linkAfter,
  openFile,
  PING,
  panel,
  replace,
  result,
  sampleCheck,
} from './protocol-page.ts'

test.use({ reducedMotion: 'reduce' })

const BROKEN_PING = PING.replace('self.set_timer("retry", 10)', 'pass')

test('a teacher sets a repair exercise, a student solves it within its locks, it is marked, and an embed reports it', async ({
  app,
  page,
}) => {
  test.slow()
  if (!process.env.ONE_MACHINE_FULL) await page.addInitScript(sampleCheck)
  await openFile(app, BROKEN_PING)
  const teacher = await linkAfter(page, async () => {
    await button(page, 'Set as exercise').click()
    await page.getByLabel('Task').fill('Survive a lost message.')
    await page.getByLabel('Your solution').fill(BROKEN_PING)
    await button(page, 'Create the exercise').click()
    const alert = page.getByRole('dialog').getByRole('alert')
    await expect(alert).toContainText('Your solution does not solve', { timeout: 60_000 })
    await page.getByLabel('Your solution').fill('')
    await button(page, 'Create the exercise').click()
    await expect(alert).toContainText('An answer that only sets', { timeout: 60_000 })
    await button(page, 'Create it anyway').click()
    await expectSettled(page)
  })
  const verdict = page.getByRole('region', { name: 'Exercise' })
  await expect(verdict).toContainText('Survive a lost message.○ Not solved')
  expect(await app.findings()).toEqual([])
  const cheat = await linkAfter(page, () => replace(page, 'loss=True', 'loss=False'))
  await expect(verdict).toContainText('Against the rules. “faults(loss=True)” is locked.')
  await button(page, 'Start again').click()
  await expect.poll(() => codeText(page)).toContain('loss=True')
  const answer = await linkAfter(page, async () => {
    await replace(page, 'pass', 'self.set_timer("retry", 10)')
    await expect(verdict).toContainText('○ Not checked yet. Press Check.')
    await button(page, 'Check').click()
    await expect(verdict).toContainText('✓ Solved', { timeout: 90_000 })
  })
  await page.reload()
  await expect(verdict).toContainText('✓ Solved', { timeout: 90_000 })
  await expect(panel(page)).toContainText(/Check did not try .*lasting crashes/)

  await button(page, 'Share').click()
  await expect(page.getByRole('dialog')).toContainText('The code in the link solves the exercise.')
  const embed = await page.getByLabel('The embed code').inputValue()
  await page.keyboard.press('Escape')

  await page.goto(teacher)
  await expect.poll(() => codeText(page)).toContain('pass')
  await app.more('Mark a class')
  const rows = ['Name,Link', `Ada,${answer}`, `Bo,${cheat}`, `Cy,${teacher}`].join('\n')
  const file = { name: 'class.csv', mimeType: 'text/csv', buffer: Buffer.from(rows) }
  await page.getByLabel('Open files').setInputFiles(file)
  await expect(page.locator('tbody tr')).toHaveText(
    [
      /^Ada.*✓ Solved.*no violation/,
      /^Bo.*Not solved.*is locked/,
      /^Cy.*Not solved.*“answered” is violated/,
    ],
    { timeout: 90_000 },
  )

  const body = `<!doctype html><link rel="icon" href="data:,">
    <script>addEventListener('message', ({ data }) => { window[data.type] = data })</script>${embed}`
  await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('course')
  await expect
    .poll(() => page.evaluate('window.solved'), { timeout: 90_000 })
    .toMatchObject({
      scenario: decodeLink(answer).state.inputs.scenario,
      link: expect.stringContaining('#s='),
    })
})

test('on a phone an exercise opens at the top, with its task in view', async ({ app, page }) => {
  await page.setViewportSize(PHONE)
  for (const id of ['repair-counter', 'repair-paxos-2']) {
    await app.open(linkToLesson(id))
    const task = page.getByRole('region', { name: 'Exercise' })
    await expect(task).toContainText(libraryDocument(id).exercise.goal)
    await expectSettled(page)
    await expect(page.locator('.lesson-screen')).toHaveJSProperty('scrollTop', 0)
    await expect(task).toBeInViewport({ ratio: 1 })
    await page.locator('.lesson-screen').evaluate((screen) => screen.scrollTo({ top: 300 }))
  }
})

test('a table of fixed size fails under a long workload, and the page shows that run', async ({
  app,
  page,
}) => {
  test.slow()
  const teacher = libraryDocument('repair-at-most-once')
  const protocol = applyEdits(teacher.protocol, answers.wrong['a table of the last 16 calls'])
  const text = JSON.stringify({ protocol, exercise: teacher.exercise })
  await app.open()
  const file = { name: 'answer.json', mimeType: 'application/json', buffer: Buffer.from(text) }
  await page.getByLabel('Open a scenario file').setInputFiles(file)
  await expect(result(page)).toContainText('Violated', { timeout: 90_000 })
  await expect(page.getByText('workload = 40')).toBeVisible()
  // The student needs the code and the whole task next.
  await page.setViewportSize({ width: 1366, height: 768 })
  await expect(button(page, 'Start again')).toBeInViewport({ ratio: 1 })
  expect((await page.locator('.protocol-code').boundingBox()).height).toBeGreaterThan(200)
})

test('an answer is offered again, and its file brings back its task and its locks', async ({
  app,
  page,
}) => {
  const { id, exercise } = libraryDocument('repair-at-most-once')
  const task = page.getByRole('region', { name: 'Exercise' })
  await app.open(linkToLesson(id))
  await expect(task).toContainText(exercise.goal)
  await expect(button(page, 'Open your earlier answer')).toBeHidden()
  await linkAfter(page, () => replace(page, 'class Server(Node):', 'class Server(Node):  # Mine'))
  await page.evaluate('sessionStorage.clear()')
  await app.open()
  await page.reload()
  await app.open(linkToLesson(id))
  await button(page, 'Open your earlier answer').click()
  const saving = page.waitForEvent('download')
  await button(page, 'Download .py').click()
  const buffer = readFileSync(await (await saving).path())
  expect(buffer.toString()).toContain('# Mine')
  await page.evaluate('localStorage.clear()')
  await app.open()
  const file = { name: 'answer.py', mimeType: 'text/x-python', buffer }
  await page.getByLabel('Open a scenario file').setInputFiles(file)
  await expect(task).toContainText(`${exercise.goal}○ Not solved`)
  await expect(button(page, 'Start again')).toBeEnabled()
  await page.getByLabel('Open file').setInputFiles({ ...file, buffer: buffer.subarray(0, -40) })
  await expect(page.getByText('The comment that ends answer.py is damaged')).toBeVisible()
  await expect(task).toBeHidden()
})
