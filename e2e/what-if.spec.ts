// The “What if?” map.
import { linkTo } from '../src/ui/store/links/plain-links.ts'
import { PROJECTOR } from './lessons/walk.ts'
import { expect, test } from './page.ts'
import { defaultInputs, encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'
import { button, openFile, PING, panel, replace, settled } from './protocol-page.ts'

test.use({ reducedMotion: 'reduce' })

const lines = (page) => page.getByRole('list', { name: 'Cases' }).getByRole('listitem')
const chosen = (page) => lines(page).and(page.locator('[aria-current="true"]'))
const status = (page) => page.locator('.map-status').getByRole('status')
const bands = (page, machine) => page.locator(`.map-window[data-target="${machine}"] .map-label`)
const complete = (page) => expect(status(page)).toHaveText(/^\d+ faults tried/)
const caseOf = (lesson, effect) =>
  libraryDocument(lesson).whatIf.cases.find(
    (each) =>
      each.effect === effect && each.domains.some(({ faults }) => faults?.includes('crash')),
  )

async function openMap(app, id): Promise<void> {
  await app.openLesson(id)
  await button(app.page, 'What if?').click()
  await complete(app.page)
}

test('the map shows where two-phase commit blocks, and that fault can be watched', async ({
  app,
  page,
}) => {
  const blocks = caseOf('two-phase-commit', 'harms')
  await openMap(app, 'two-phase-commit')
  await expect(bands(page, 'C')).toContainText(['aborts', 'blocks', 'commits'])
  const number = lines(page).filter({ hasText: '(OK)' }).first().locator('text')
  await expect(number).toHaveCSS('fill', 'rgb(255, 255, 255)')
  await bands(page, 'C').getByText('blocks').click()
  await expect(chosen(page)).toContainText(blocks.situation)
  await button(page, 'Watch it').click()
  await expect(app.story.getByRole('heading', { level: 2 })).toHaveText(blocks.title)
  const events = app.story.getByRole('list', { name: 'Events' })
  await expect(events).toBeHidden()
  await button(page, 'What happens in this run').click()
  await expect(events).toContainText('C crashes')
  await expect(app.place('What if?')).toHaveAttribute('aria-pressed', 'true')
  await button(page, 'Back to the map').click()
  await expect(chosen(page)).toContainText(blocks.situation)
})

test('the keyboard reaches every window, a link holds the choice, and results are kept', async ({
  app,
  page,
}) => {
  let workers = 0
  page.on('worker', () => workers++)
  await app.openLesson('two-phase-commit')
  await page.keyboard.press('k')
  await complete(page)
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight')
  await expect(app.story.getByRole('heading')).toHaveText('What if a message is lost?')
  await complete(page)
  await expect(page.locator('.map-window')).toHaveCount(18)
  await page.keyboard.press('ArrowDown')
  const windows = page.getByRole('combobox', { name: 'Window' })
  await windows.press('ArrowDown')
  await expect(windows.locator(':checked')).toContainText('UPDATE, C to P2')
  expect(await app.findings()).toEqual([])
  const started = workers
  await button(page, 'it crashes').click()
  await expect(bands(page, 'C').getByText('blocks')).toBeVisible()
  await app.inEachTheme(async () => expect(await app.findings()).toEqual([]))
  await button(page, 'a message is lost').click()
  await complete(page)
  expect(workers).toBe(started)
  await page.keyboard.press('1')
  await windows.press('ArrowDown')
  await expect(page).toHaveURL(/whatif=lose!window=5\d[^!]*:lose:/)
  await page.reload()
  await expect(windows.locator(':checked')).toContainText('UPDATE, C to P2')
  await page.keyboard.press('Enter')
  await expect(app.story).toContainText('Your experiment')
})

test('in Present the whole map is legible, and a remote goes through it', async ({ app, page }) => {
  await page.setViewportSize(PROJECTOR)
  await openMap(app, 'two-phase-commit')
  await page.keyboard.press('p')
  await expect(page.locator('[data-mode="presentation"] .map-drawing svg')).toBeVisible()
  await expect(button(page, 'Later ›')).toHaveCount(0)
  const count = await lines(page).count()
  for (let i = 0; i < count; i++) {
    await page.keyboard.press('PageDown')
    await expect(lines(page).nth(i)).toHaveAttribute('aria-current', 'true')
    await expect(button(page, 'Watch it')).toBeInViewport({ ratio: 1 })
  }
  const sizes = await page
    .locator('.map-label, .map-badge text, .map-heading, .map-case *, .map-kinds *, .map-status p')
    .evaluateAll((all) =>
      all.map(
        (each) => parseFloat(getComputedStyle(each).fontSize) * (each.getScreenCTM?.().a ?? 1),
      ),
    )
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(18)
  await page.keyboard.press('Enter')
  await expect(app.story).toContainText('Your experiment · 1 of')
  await app.settled()
  const steps = Number(await page.locator('.experiment-text').getAttribute('data-experiment-steps'))
  for (let i = 0; i < steps; i++) await page.keyboard.press('PageDown')
  await expect(lines(page).last()).toHaveAttribute('aria-current', 'true')
  await page.keyboard.press('PageDown')
  await expect(app.story).toContainText('Step 1 of')
})

test('in Present, keys reach the lesson’s cases and each fault, also after a reload', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PROJECTOR)
  await app.openLesson('paxos')
  await page.keyboard.press('p')
  await page.keyboard.press('k')
  await expect(app.story).toContainText(caseOf('paxos', 'succeeds').situation)
  await expect(page.locator('.map-keys')).toHaveText('Shift ← →')
  await page.keyboard.press('Shift+ArrowRight')
  await expect(app.story.getByRole('heading')).toHaveText('What if a machine restarts?')
  await complete(page)
  await page.keyboard.press('PageDown')
  const heading = await chosen(page).locator('.map-heading').textContent()
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/!watch=/)
  await page.reload()
  await button(page, 'Back to the map').press('Enter')
  await expect(app.story.getByRole('heading')).toHaveText('What if a machine restarts?')
  await expect(chosen(page).locator('.map-heading')).toHaveText(heading)
})

test('a long run’s map can be cancelled and continued, and leaving ends its workers', async ({
  app,
  page,
}) => {
  await app.openLesson('hundred-workstations')
  const before = page.workers().length
  await page.keyboard.press('k')
  await expect(page.locator('.map-window').first()).toBeVisible()
  await button(page, 'Cancel').click()
  await expect(status(page)).toHaveText(/^\d+ of [\d,]+ faults tried\.$/)
  const tried = Number.parseInt(await status(page).innerText(), 10)
  await button(page, 'Later ›').click()
  await button(page, 'Try more').click()
  const progress = page.getByRole('progressbar', { name: 'Faults tried' })
  await expect(progress).toHaveAttribute('max', String(tried + 300))
  await app.place('Lesson').click()
  await expect.poll(() => page.workers().length).toBeLessThanOrEqual(before)
})

test('the user’s own run is mapped by its results, also on a phone', async ({ app, page }) => {
  await page.setViewportSize({ width: 390, height: 780 })
  await app.openLesson('two-phase-commit')
  await page.getByRole('button', { name: 'Make P1 vote NO' }).click()
  await app.settled()
  await app.place('What if?').click()
  await expect(lines(page).filter({ hasText: '(failed)' }).first()).toBeVisible()
  await expect(app.story).not.toContainText(caseOf('two-phase-commit', 'harms').situation)
  expect(await app.tooWide()).toBe(0)
})

test('a run that is wrong without a fault says so, and none of its restarts is green', async ({
  app,
  page,
}) => {
  await openMap(app, 'lost-reply')
  await button(page, 'it restarts').click()
  await complete(page)
  await expect(page.locator('.map-warning')).toContainText('wrong even without an added fault')
  await expect(bands(page, 'S').first()).toHaveText('wrong result')
  await expect(page.locator('.map-window[data-result="ok"]')).toHaveCount(0)
  await app.inEachTheme(async () => expect(await app.findings()).toEqual([]))
})

test('a question, a challenge and an exercise hide the map, also from its key and link', async ({
  app,
  page,
}) => {
  async function isHidden(): Promise<void> {
    await page.keyboard.press('k')
    await expect(page.locator('[data-settled="true"]')).toBeVisible()
    await expect(page.getByRole('button', { name: 'What if?', disabled: false })).toHaveCount(0)
    await expect(page.locator('.map-kinds')).toHaveCount(0)
  }
  await app.openLesson('lost-reply')
  const { story } = libraryDocument('lost-reply')
  await app.playTo(story.find(({ ask }) => ask).title)
  await app.place('What if?').press('Enter')
  await expect(page.getByText('The map would give the answer away.').first()).toBeVisible()
  await isHidden()
  await app.answer()
  await expect(app.place('What if?')).toBeEnabled()
  const lesson = libraryDocument('leader-election')
  const link = encodeLink({
    inputs: defaultInputs(lesson),
    cursor: { time: 0, ordinal: -1 },
    selection: null,
    view: { ...USUAL_VIEW, whatIf: { kind: 'crash', window: null } },
    challenge: lesson.challenges[0].id,
  })
  await app.open(link.slice(1))
  await expect(page.locator('.challenge-verdict')).toBeVisible()
  await isHidden()
  await app.open(linkTo(libraryDocument('repair-counter')).slice(1))
  await expect(page.getByRole('region', { name: 'Exercise' })).toBeVisible()
  await isHidden()
})

test('a student’s protocol has a map beside its code, which follows an edit', async ({
  app,
  page,
}) => {
  await openFile(app, PING)
  await settled(page)
  await button(page, 'What if?').click()
  await button(page, 'a message is lost').click()
  await complete(page)
  await expect(lines(page).first()).toBeVisible()
  await expect(lines(page).filter({ hasText: /answered/i })).toHaveCount(0)
  await replace(page, 'self.set_timer("retry", 10)', 'pass')
  await lines(page)
    .filter({ hasText: /answered/i })
    .first()
    .click()
  await button(page, 'Watch it').click()
  await expect(panel(page)).toContainText(/Goal not met: .*answered/i)
  await button(page, 'Back to the map').click()
  await expect(chosen(page)).toContainText(/answered/i)
})
