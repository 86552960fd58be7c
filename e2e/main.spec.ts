import type { Page } from '@playwright/test'
import { expect, test } from './page.ts'
import { defaultInputs, libraryDocument, runScenario } from './product.ts'

const REGIONS = ['Stage', 'Timeline', 'Story', 'Inspector', 'Transport']

const time = (page: Page) => page.getByRole('timer', { name: 'Time' })

/** The page waits half a second before it writes the address; so does a person before they copy it. */
async function settledLink(page: Page): Promise<string> {
  let before = ''
  await expect(async () => {
    const now = page.url()
    const same = now === before
    before = now
    expect(same && now.includes('#s=')).toBe(true)
  }).toPass({ intervals: [700] })
  return before
}

test('a scenario from the gallery: every region, and the fingerprint of the headless run', async ({
  app,
}) => {
  await app.openLesson('message-exchange')
  await app.details()
  for (const name of REGIONS) await expect(app.page.getByRole('region', { name })).toBeVisible()
  const document = libraryDocument('message-exchange')
  if (!document) throw new Error('The library has no message-exchange.')
  const summary = runScenario(document, defaultInputs(document), { level: 'nothing' })
  await expect(app.fingerprint).toHaveText(summary.fingerprint)
})

test('play moves the clock, and pause holds it', async ({ app }) => {
  await app.open()
  await app.fixture('lost-reply')
  const start = await time(app.page).textContent()
  await app.page.getByRole('button', { name: 'Play' }).click()
  await expect(time(app.page)).not.toHaveText(start ?? '')
  const pause = app.page.getByRole('button', { name: 'Pause' })
  if (await pause.isVisible()) await pause.click()
  await expect(app.page.getByRole('button', { name: 'Play' })).toBeVisible()
  const held = await time(app.page).textContent()
  await app.page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
  await expect(time(app.page)).toHaveText(held ?? '')
})

test('steps go both ways through the same instants', async ({ app }) => {
  await app.open()
  await app.fixture('message-exchange')
  await app.page.getByRole('button', { name: 'To start' }).click()
  const seen: (string | null)[] = []
  for (let i = 0; i < 8; i++) {
    // An open prediction hides what comes next, and so holds the steps: answered, it lets them on.
    if (await app.question.isVisible()) {
      await app.page.keyboard.press('1')
      await app.page.keyboard.press('r')
    }
    seen.push(await time(app.page).textContent())
    await app.page.getByRole('button', { name: 'Next event' }).click()
    await expect(time(app.page)).not.toHaveText(seen.at(-1) ?? '')
  }
  for (const instant of seen.reverse()) {
    await app.page.getByRole('button', { name: 'Previous event' }).click()
    await expect(time(app.page)).toHaveText(instant ?? '')
  }
  await app.page.getByRole('button', { name: 'To end' }).click()
  await expect(time(app.page)).not.toHaveText(seen[0] ?? '')
})

test('a link opens the same run at the same instant, in a fresh window', async ({
  app,
  browser,
}) => {
  await app.open()
  await app.fixture('lost-reply')
  for (let i = 0; i < 3; i++) await app.page.getByRole('button', { name: 'Next step' }).click()
  const link = await settledLink(app.page)
  const context = await browser.newContext()
  const fresh = await context.newPage()
  await fresh.goto(link)
  await expect(fresh.getByLabel('Run checksum')).toHaveText(
    (await app.fingerprint.textContent()) ?? '',
  )
  await expect(time(fresh)).toHaveText((await time(app.page).textContent()) ?? '')
  await context.close()
})

test('what if: a lost frame creates a second run for comparison, and can be removed', async ({
  app,
}) => {
  await app.open()
  await app.fixture('message-exchange')
  const before = (await app.fingerprint.textContent()) ?? ''
  const inspector = app.page.getByRole('region', { name: 'Inspector' })
  const onFrame = inspector.getByRole('heading', { name: /^REQUEST from A/ })
  for (let i = 0; i < 6 && !(await onFrame.isVisible()); i++) {
    await app.page.keyboard.press('PageDown')
  }
  await expect(onFrame).toBeVisible()
  await app.page.getByRole('button', { name: 'What if' }).click()
  await app.page.getByRole('button', { name: /^Drop/ }).first().click()
  await expect(app.fingerprint).not.toHaveText(before)
  await expect(app.page.getByRole('region', { name: 'Inspector' })).toContainText(/differ|first/i)
  // Back is to the run as it was, Forward to what was done.
  const done = app.story.getByRole('heading', { name: 'Your faults' })
  await app.page.goBack()
  await expect(done).toBeHidden()
  await expect(app.fingerprint).toHaveText(before)
  await app.page.goForward()
  await expect(done).toBeVisible()
  await app.page
    .getByRole('button', { name: /^Remove/ })
    .first()
    .click()
  await expect(app.fingerprint).toContainText(before.slice(0, 4))
})

test('changing a parameter changes the run checksum', async ({ app }) => {
  await app.open()
  await app.fixture('message-exchange')
  const before = (await app.fingerprint.textContent()) ?? ''
  const choice = app.page.getByRole('radio', { name: '8 MHz' })
  if (!(await choice.isVisible())) await app.page.getByText(/^Parameters/).click()
  await choice.click({ force: true })
  await expect(app.fingerprint).not.toHaveText(before)
})

test('Back goes to the gallery, Forward to the scenario', async ({ app }) => {
  await app.open()
  await app.fixture('message-exchange')
  await settledLink(app.page)
  await app.page.goBack()
  await expect(app.page.getByRole('heading', { name: 'Many machines, one image.' })).toBeVisible()
  await app.page.goForward()
  await expect(app.page.getByRole('region', { name: 'Stage' })).toBeVisible()
})

test('every control fits at 1024 × 768 while comparing runs', async ({ app }) => {
  const { page } = app
  await page.setViewportSize({ width: 1024, height: 768 })
  await app.open()
  await app.fixture('lost-reply')
  const dialog = await app.whatIf()
  await dialog.getByRole('button', { name: /^S server/ }).click()
  await dialog.getByRole('button', { name: /^Crash/ }).click()
  await expect(app.fingerprint).toContainText(/1.*·.*2.*·/)
  const timeline = page.getByRole('region', { name: 'Timeline' })
  const edge = async (its: typeof timeline) => {
    const box = await its.boundingBox()
    return (box?.x ?? 0) + (box?.width ?? 0)
  }
  expect(await edge(timeline.getByRole('button', { name: 'Zoom in' }))).toBeLessThanOrEqual(
    await edge(timeline),
  )
  expect(await edge(app.fingerprint.locator('span').last())).toBeLessThanOrEqual(1024)
})
