// The protocol screen: code beside the run, and Check.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { HALF_SENT } from '../src/testing/fixtures/half-sent.ts'
import { PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'
import {
  button,
  code,
  codeText,
  executedLines,
  expectSettled,
  linkAfter,
  openFile,
  PAXOS,
  panel,
  replace,
  result,
  sampleCheck,
  steps,
} from './protocol-page.ts'

test.use({ reducedMotion: 'reduce' })

const COUNTING = `
class Counter(Node):
    def start(self):
        self.total, self.log = 0, []
        self.set_timer("tick", 10)
    def on_tick(self):
        self.total += 1
        self.log.append((self.total, "a"))
        print("total", self.total)
        self.set_timer("tick", 10)
        if self.total > 9:
            self.total = 0
@always
def small():
    """The total stays below 3"""
    return states(Counter)[0].total < 3
@sometimes
def two():
    return states(Counter)[0].total == 2
@sometimes
def nine():
    return states(Counter)[0].total == 9
run_for(45)
`

test('each step marks its own code, and a renamed message does not pass for a repair', async ({
  app,
  page,
}) => {
  await openFile(app, HALF_SENT['a timer’s test'])
  await button(page, 'Check').click()
  const named = page.locator('.cm-named').last()
  await steps(page).filter({ hasText: 'crashes between its sends' }).click()
  await expect(named).toContainText('self.send(')
  await expect(named).toBeInViewport()
  await steps(page).filter({ hasText: 'O restarts' }).click()
  await expect(page.locator('.cm-executed')).toHaveCount(0)
  await steps(page).filter({ hasText: 'sends nothing' }).click()
  await expect(named).toContainText('if not self.purged')
  await replace(page, 'purge', 'evict')
  await expect(panel(page)).toContainText('A fault of the last counterexample no longer strikes')
})

const DURABLE = 'durable = ["promised", "accepted"]'
const FORGETFUL = 'durable = ["promised"]'

test('Paxos is broken, checked, stepped through and repaired, and its links open elsewhere', async ({
  app,
  page,
}) => {
  test.slow()
  await openFile(app, PAXOS)
  await expect(result(page)).toHaveText('This run violates no invariant.')
  await replace(page, DURABLE, FORGETFUL)
  const broken = await linkAfter(page, async () => {
    await button(page, 'Check').click()
    await expect(result(page)).toHaveText(
      /^✕ Violated: No two proposers decide differently\. Found in run\s[\d,]+\.$/,
      {
        timeout: 60_000,
      },
    )
    await expectSettled(page)
  })
  const told = await steps(page).allTextContents()
  expect(told.join()).toMatch(
    /A\d.* restarts\. It loses its accepted, which is now None \(line \d+\)\./,
  )
  await expect(page.locator('.cause-marks text').first()).toHaveText('1')
  expect(await app.findings()).toEqual([])

  await expect(executedLines(page)).toHaveText(/^P\d runs on_accepted/)
  await expect(
    page.locator('.cm-executed', { hasText: 'self.decided = self.value' }),
  ).toBeInViewport()
  await expect(page.locator('.cm-condition').last()).toHaveText(/^\s*if /)
  // A slide remote steps through the faults, and does not undo them.
  await page.keyboard.press('PageUp')
  await expect(panel(page)).toContainText(/Back(\d+) of (?!\1Next)\d/)
  await page.keyboard.press('PageDown')
  await expect(executedLines(page)).toHaveText(/^P\d runs on_accepted/)
  const last = await executedLines(page).textContent()
  await button(page, 'Previous event').click()
  await expect(executedLines(page)).not.toHaveText(last)
  await button(page, 'Next event').click()
  await expect(executedLines(page)).toHaveText(last)

  const repaired = await linkAfter(page, () => replace(page, FORGETFUL, DURABLE))
  await expect(result(page)).toHaveText('This run violates no invariant.')
  await expect(panel(page)).toContainText(/A\d crashes and restarts\. It keeps/)
  await expect(panel(page)).toContainText('Runs near the last counterexample pass too.', {
    timeout: 60_000,
  })

  // The recipient of a link has none of the drafts.
  await page.goto('/blank')
  await page.evaluate('localStorage.clear(); sessionStorage.clear()')
  await page.goto(broken)
  await expect(result(page)).toHaveText('✕ Violated: No two proposers decide differently.')
  await expect(steps(page)).toHaveText(told)
  await page.goto(repaired)
  await expect(result(page)).toHaveText('This run violates no invariant.')
  const download = page.waitForEvent('download')
  await button(page, 'Download .py').click()
  expect(readFileSync(await (await download).path(), 'utf8')).toBe(PAXOS)
  await button(page, 'Check').click()
  await expect(page.getByRole('progressbar', { name: 'Runs' })).not.toHaveAttribute('value', '0')
  await button(page, 'Cancel').click()
  await expect(result(page)).toHaveText(
    /^Cancelled after (1 run|[\d,]+ runs) without a violation\.$/,
  )
})

test('a counterexample marks its lines and values, and a variable leads to its previous change', async ({
  app,
  page,
}) => {
  test.slow()
  await page.addInitScript(sampleCheck)
  await openFile(app, COUNTING)
  await expect(result(page)).toHaveText('✕ Violated: The total stays below 3.')
  await expectSettled(page)
  await steps(page).last().getByRole('button').click()
  await expect(page.locator('.cm-named')).toHaveText(/self\.total \+= 1/)
  const total = page.getByTitle(/^C’s total is/)
  await expect(total).toHaveAccessibleDescription(/is 3, and was 2/)
  await expect(page.getByTitle(/^C’s log is \[\(1, 'a'\), /)).toBeVisible()
  expect(await app.findings()).toEqual([])
  await total.press('Enter')
  await expect(total).toHaveAccessibleDescription(/is 2, and was 1/)
  await page.getByText('Printed lines (4)').click()
  await page.getByRole('list', { name: 'Printed lines' }).getByText('total 1').click()
  await expect(total).toHaveAccessibleDescription(/is 1, and was 0/)

  await replace(page, '< 3', '< 30')
  await button(page, 'Check').click()
  await expect(result(page)).toHaveText('✓ No violation in 50,000 runs.', { timeout: 60_000 })
  await expect(page.locator('.cm-never-run')).toHaveText(/self\.total = 0/)
  await expect(panel(page).getByRole('alert')).toContainText(/never reached: nine/i)
  await page.getByRole('button', { name: /Show an example: two/i }).click()
  await expect(total).toHaveAccessibleDescription(/is 2, and was 1/)
})

test('a long counterexample folds its earlier steps, which open by keyboard', async ({
  app,
  page,
}) => {
  await openFile(
    app,
    `class Clock(Node):
    def start(self):
        self.ticks = 0
        self.set_timer("tick", 1)
    def on_tick(self):
        self.ticks += 1
        self.set_timer("tick", 1)
@always
def early():
    return states(Clock)[0].ticks < 30
run_for(50)
`,
  )
  await expect(steps(page)).toHaveCount(12)
  const fold = page.getByRole('button', { name: '18 earlier steps' })
  await fold.press('Enter')
  await expect(fold).toHaveAttribute('aria-expanded', 'true')
  await expect(steps(page)).toHaveCount(30)
  await steps(page).nth(1).getByRole('button').press('Enter')
  await expect(page.locator('.cause-marks text')).toHaveText(['1', '2'])
  expect(await app.findings()).toEqual([])
})

test('a file with an error opens for correction, and an unfinished edit survives a reload', async ({
  app,
  page,
}) => {
  await openFile(app, PAXOS.replace('self.promised = 0', 'self.promised = zero'))
  await expect(result(page)).toContainText('Error in line 9:')
  await expect(page.locator('.cm-lintRange-error')).toHaveText('zero')
  await replace(page, 'zero', '0')
  await expect(result(page)).toHaveText('This run violates no invariant.')
  await expect(code(page)).toBeFocused()
  await expect(page).toHaveURL(/#s=/)

  await replace(page, '"prepare"', '"prepar"')
  await expect(result(page)).toContainText('prepar')
  await expect(page.getByLabel('Lesson picture')).toBeVisible()
  await app.page.reload()
  await expect(result(page)).toContainText('prepar')

  await replace(page, '"prepar", ballot=self.ballot', '"prepare", ballot=None')
  await expect(result(page)).toHaveText('The code stops with an error.')
  await expect(panel(page)).toContainText('Error in line 13')
  await expect(page.getByRole('list', { name: 'Variables' })).toContainText('ballot = None')
  await app.open('editor')
  await expect(page.getByLabel('Draft name')).toHaveValue('Request and reply')
})

test('a protocol that another is pasted over stays under Drafts', async ({ app, page }) => {
  await openFile(app, COUNTING)
  await replace(page, 'run_for(45)', 'run_for(46)')
  await code(page).press('ControlOrMeta+a')
  await linkAfter(page, () => page.keyboard.insertText(PAXOS))
  await page.reload()
  await expect.poll(() => codeText(page)).toContain('self.promised')
  await button(page, 'Drafts').click()
  const drafts = page.getByRole('dialog').getByRole('button', { name: /Python/ })
  await expect(drafts).toHaveCount(2)
  await drafts.last().click()
  await expect.poll(() => codeText(page)).toContain('run_for(46)')
})

test('a new protocol shows the line that sent a message, completes, and passes Check', async ({
  app,
  page,
}) => {
  test.slow()
  if (!process.env.ONE_MACHINE_FULL) await page.addInitScript(sampleCheck)
  await app.open()
  await page.getByRole('button', { name: 'Tools' }).click()
  await page.getByRole('link', { name: 'New protocol' }).click()
  await expectSettled(page)
  await page
    .getByLabel('Sequence diagram')
    .getByRole('button', { name: /ADDED/ })
    .last()
    .press('Enter')
  await expect(page.getByRole('group', { name: 'Selected message' })).toContainText('number=3')
  await expect(page.locator('.cm-executed')).toHaveText(/self\.send\(sender, "added"/)

  await page.locator('.cm-line', { hasText: 'self.total += 1' }).click()
  await page.keyboard.press('End')
  await page.keyboard.type('\nself.las')
  await expect(page.getByRole('option').first()).toHaveText('last')
  await page.keyboard.press('Enter')
  await page.keyboard.type(' = number')
  await page.keyboard.press('Escape')
  await page.keyboard.press('Tab')
  await expect(button(page, 'Check')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(result(page)).toHaveText('✓ No violation in 50,000 runs.', { timeout: 120_000 })
  await expect(panel(page)).toContainText('reboots of Server')
})

test('a lesson shows its code, and an edit keeps its step', async ({ app, page }) => {
  const story = [6, 12].map((ms) => ({
    id: `at-${ms}`,
    at: { ms },
    title: `At ${ms}`,
    text: 'Text.',
  }))
  await openFile(app, JSON.stringify({ title: 'Lesson', protocol: PAXOS, story }))
  await app.settled()
  await page.keyboard.press('PageDown')
  await app.settled()
  await button(page, 'Code').click()
  await expect(executedLines(page)).toHaveText(/^[AP]\d runs on_/)
  await replace(page, 'count = 3', 'count = 5')
  await expect(page.getByLabel('Lesson picture')).toContainText('A5')
  await button(page, 'Code').click()
  await expect(app.story.getByRole('heading', { name: 'At 6' })).toBeVisible()
  await page.setViewportSize({ width: 320, height: 640 })
  await app.more('Code')
  await expect.poll(() => codeText(page)).toContain('count = 5')
  await button(page, 'Find').focus()
  expect(await app.tooWide()).toBe(0)
  expect(await app.findings()).toEqual([])
})

test('an edited lesson’s link is short and opens with its story, and Share admits to older code', async ({
  app,
  page,
}) => {
  const paxos = await app.linkTo('paxos')
  await app.open(paxos)
  await button(page, 'Code').click()
  await replace(page, 'def validity():', 'def validity()')
  await button(page, 'Share').click()
  await expect(page.getByRole('dialog')).toContainText(
    /older code than the editor, because line \d+/,
  )
  await page.keyboard.press('Escape')
  await page.goto('/blank')
  await app.open(paxos)
  await button(page, 'Code').click()
  await expect(page.getByText('This is your earlier draft.')).toBeVisible()
  await button(page, 'Restore the original').click()
  const link = await linkAfter(page, () =>
    replace(page, 'def validity():', 'def validity():  # Mine'),
  )
  expect(link.length).toBeLessThan(2000)
  await page.goto('/blank')
  await page.goto(link)
  await expect.poll(() => codeText(page)).toContain('# Mine')
  await button(page, 'Code').click()
  await expect(app.story).toContainText(/Step \d+ of \d+/)
})

test('a lesson edited in 1.0.0 opens with its story, and gets a short link that survives a reload', async ({
  app,
  page,
}) => {
  const { link } = String(gunzipSync(readFileSync('src/testing/release/fbbbe1bb/edited.jsonl.gz')))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .find(({ scenario }) => scenario === 'paxos')
  await app.open(link.slice(1))
  await expect(app.story).toContainText(/Step \d+ of \d+/)
  await expect(page.getByText('default picture')).toBeHidden()
  await button(page, 'Code').click()
  await expect.poll(() => page.url().length).toBeLessThan(1000)
  await page.reload()
  await expect.poll(() => codeText(page)).toContain('# Mine')
  await button(page, 'Code').click()
  await expect(app.story).toContainText(/Step \d+ of \d+/)
})

test('on a phone, an arrow says that the picture has more lanes below', async ({ app, page }) => {
  await page.setViewportSize(PHONE)
  await openFile(app, PAXOS)
  await expectSettled(page)
  const drawing = page.locator('.lesson-drawing')
  const arrow = () => drawing.evaluate((element) => getComputedStyle(element, '::after').content)
  await expect.poll(arrow).toContain('↓')
  await drawing.evaluate((element) => element.scrollTo({ top: element.scrollHeight }))
  await expect.poll(arrow).toBe('none')
})
