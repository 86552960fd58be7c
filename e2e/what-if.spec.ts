// The “What if?” map.
import { PHONE } from './lessons/phone.ts'
import { PROJECTOR } from './lessons/walk.ts'
import { expect, test } from './page.ts'
import { libraryDocument } from './product.ts'
import { button, code, expectSettled, openFile, PING, panel, replace } from './protocol-page.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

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

test('the map shows where two-phase commit blocks; in Present it is legible, and a remote goes through it', async ({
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

  await page.setViewportSize(PROJECTOR)
  await page.keyboard.press('p')
  await expect(page.locator('[data-mode="presentation"] .map-drawing svg')).toBeVisible()
  await expect(button(page, 'Later ›')).toHaveCount(0)
  await expect(page.locator('.map-keys')).toHaveText('Shift ← →')
  // Another kind of fault has no chosen case, and so the remote starts before the first.
  await page.keyboard.press('Shift+ArrowRight')
  await expect(app.story.getByRole('heading')).toHaveText('What if a machine restarts?')
  await page.keyboard.press('Shift+ArrowLeft')
  await expect(app.story.getByRole('heading')).toHaveText('What if a machine crashes?')
  await complete(page)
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
  await expect(app.story).toContainText('Your experiment · Step 1 of')
  await app.settled()
  const steps = Number(await page.locator('.experiment-text').getAttribute('data-experiment-steps'))
  for (let i = 0; i < steps; i++) await page.keyboard.press('PageDown')
  await expect(lines(page).last()).toHaveAttribute('aria-current', 'true')
  await page.keyboard.press('PageDown')
  await expect(app.story).toContainText('Step 1 of')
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

test.describe('in a page that has no results yet', () => {
  test.use({ keepsApp: false })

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
})

test('a run that is wrong without a fault says so, and none of its restarts is green', async ({
  app,
  page,
}) => {
  await openMap(app, 'lost-reply')
  // A later step asks about this run.
  await expect(page.locator('.map-warning')).toBeHidden()
  await app.place('Lesson').click()
  await app.playTo('The client times out and retransmits')
  await app.story.getByRole('button', { name: 'Reveal' }).click()
  await button(page, 'What if?').click()
  await button(page, 'it restarts').click()
  await complete(page)
  await expect(page.locator('.map-warning')).toContainText('wrong even without an added fault')
  await expect(bands(page, 'S').first()).toHaveText('wrong result')
  await expect(page.locator('.map-window[data-result="ok"]')).toHaveCount(0)
  await app.inEachTheme(async () => expect(await app.findings()).toEqual([]))
})

test('a student’s protocol has a map beside its code, which follows an edit', async ({
  app,
  page,
}) => {
  await openFile(app, PING)
  await expectSettled(page)
  await button(page, 'What if?').click()
  await button(page, 'a message is lost').click()
  await complete(page)
  await expect(lines(page)).toHaveText([/The goal “Answered” is met \(OK\)/])
  const usualSize = page.viewportSize()
  await page.setViewportSize(PHONE)
  // On a phone, the code does not stand between the map and its list.
  const topOf = async (locator) => (await locator.boundingBox()).y
  await expect
    .poll(async () => (await topOf(code(page))) - (await topOf(lines(page))))
    .toBeGreaterThan(0)
  await page.setViewportSize(usualSize)
  await replace(page, 'self.set_timer("retry", 10)', 'pass')
  await lines(page)
    .filter({ hasText: /is not met/ })
    .first()
    .click()
  await button(page, 'Watch it').click()
  await expect(panel(page)).toContainText(/Goal not met: .*answered/i)
  await button(page, 'Back to the map').click()
  await expect(chosen(page)).toContainText(/answered/i)
})
