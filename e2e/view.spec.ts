// The one view: its tabs, the inspector, the More menu, links and history.

import { PHONE } from './lessons/phone.ts'
import { choose, menuIn } from './menu.ts'
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'
import { activeSteps, defaultInputs, libraryDocument, runScenario } from './product.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

const button = (scope, name) => scope.getByRole('button', { name, exact: true })
const card = (app, name) => app.picture.getByRole('button', { name }).first()

async function next(app) {
  await app.page.keyboard.press('PageDown')
  await app.settled()
}

test('the header has few controls, and the rest is under More', async ({ app, page }) => {
  await openStep(app, 'two-phase-commit', 'yes')
  await expect(page.locator('header.top').getByRole('button')).toHaveText([
    'Outline',
    'Share',
    'Present',
    /^More/,
  ])
  await button(page, 'More').press('Enter')
  const entries = page.getByRole('group', { name: 'More' }).getByRole('button')
  await expect(entries).toHaveText([
    'Results and events',
    'Wire',
    'The picture in words',
    'Make a challenge',
    'Add to your lecture',
    'Open in the editor',
    'Keys and help',
  ])
  await page.keyboard.press('ArrowUp')
  await expect(entries.last()).toBeFocused()
  expect(await app.findings()).toEqual([])
  await page.keyboard.press('Escape')
  await expect(button(page, 'More')).toBeFocused()
  await app.more('Open in the editor')
  await page.getByRole('link', { name: 'Back to the lesson' }).click()
  await expect(app.story).toContainText('Step 2 of')
})

test('the results have every invariant, and the checksum of the headless run', async ({ app }) => {
  const document = libraryDocument('message-exchange')
  await app.openLesson(document.id)
  const { overrides } = document.runs.find(({ id }) => id === document.story[0].run)
  const inputs = { ...defaultInputs(document), parameters: overrides }
  const { fingerprint } = runScenario(document, inputs, { level: 'nothing' })
  expect(await app.fingerprint()).toBe(fingerprint)
  await app.more('Results and events')
  expect(await app.story.locator('[data-state]').count()).toBeGreaterThan(document.checks.length)
  expect(await app.findings()).toEqual([])
})

test('the inspector leads to causes, processes and faults, and Back undoes each', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await app.openLesson('two-phase-commit')
  for (const faster of ']]]') await page.keyboard.press(faster)
  for (let i = 0; i < 3; i++) await next(app)
  await card(app, /^Participant P2/).click()
  await choose(page, 'Details')
  await expect(button(app.story, 'Next')).toBeInViewport({ ratio: 1 })
  await app.tab('Timeline')
  await app.inspector.getByText('Processes and disks').click()
  await button(app.inspector, 'participant').click()
  expect(await app.findings()).toEqual([])
  await button(app.inspector, 'Choose a fault…').click()
  await expect(button(menuIn(page), 'Kill this process')).toBeVisible()
  await page.keyboard.press('Escape')
  await button(app.inspector, 'Why?').click()
  await expect(app.story.getByRole('list', { name: 'Causes' })).toBeVisible()
  await page.goBack()
  await card(app, /^Participant P2/).click()
  await choose(page, 'Crash it')
  await expect(button(app.story, 'Back to the lesson')).toBeVisible()
  await app.press('c')
  await expect(app.picture).toContainText('Run 2: Without the fault')
  await page.goBack()
  await expect(button(page, 'Stop comparing')).toBeHidden()
  await page.goBack()
  await expect(app.story).toContainText('Step 4 of')
  await page.goBack()
  await expect(page.getByRole('button', { name: 'Diagram', pressed: true })).toBeVisible()
  await page.goBack()
  await expect(app.story).toContainText('Step 3 of')
})

test('the picture’s words take no room until they are opened, and follow the step and the tab', async ({
  app,
  page,
}) => {
  await openStep(app, 'two-phase-commit', 'yes')
  const words = page.getByRole('region', { name: 'The picture in words' })
  const heading = app.picture.getByRole('heading', { name: 'The picture in words' })
  await expect(heading).toBeAttached()
  await expect(words).toHaveCount(0)
  await app.more('The picture in words')
  await expect(
    words.getByRole('listitem').filter({ hasText: 'YES from P3 reaches C.' }),
  ).toBeAttached()
  expect(await app.findings()).toEqual([])
  await app.tab('Timeline')
  await expect(words.getByRole('heading')).toHaveText(['Machines', 'Events over time'])
  const before = await words.textContent()
  await next(app)
  await expect(words).not.toHaveText(before)
  await page.setViewportSize(PHONE)
  await heading.getByRole('button').click()
  await expect(words).toHaveCount(0)
})

test('a link shows what its sender saw', async ({ app, page }) => {
  await openStep(app, 'two-phase-commit', 'forgotten')
  await app.tab('Timeline')
  await button(page, 'Zoom in').click()
  await app.picture.locator('.timeline').getByRole('button', { expanded: false }).first().click()
  await card(app, /^Participant P2/).click()
  await choose(page, 'Details')
  await button(app.inspector, 'Why?').click()
  await app.settled()
  const seen = () => page.getByRole('main').ariaSnapshot()
  const sent = await seen()
  await button(page, 'Share').click()
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  expect(link).toMatch(/why=.*sel=P2.*tab=timeline.*range=.*rows=/)
  await app.receive(link)
  await expect.poll(seen).toBe(sent)
})

test('on a phone the tabs, the inspector and More fit', async ({ app, page }) => {
  await page.setViewportSize(PHONE)
  await openStep(app, 'two-phase-commit', 'forgotten')
  await app.tab('Timeline')
  await card(app, /P2/).click()
  await choose(page, 'Details')
  for (const control of [
    button(app.inspector, 'Why?'),
    button(page, 'Timeline'),
    button(page, 'Play'),
  ])
    await expect(control).toBeInViewport({ ratio: 1 })
  expect(await app.tooWide()).toBe(0)
  expect(await app.findings()).toEqual([])
  await button(page, 'Close the inspector').click()
  await app.more('Results and events')
  await button(app.story, 'Events').click()
  await expect(page.getByRole('listbox', { name: 'Events' })).toBeInViewport()
  await expect(page.getByRole('listbox').getByRole('option', { selected: true })).toBeInViewport()
  await button(app.story, 'Results').click()
  await page.getByRole('combobox', { name: 'Figure' }).selectOption('Machines in detail')
  await button(page, 'Go to the figure').click()
  await expect(card(app, /^Coordinator C/)).toBeInViewport()
})

test('on a phone, Play repeats the step, and hurried presses stop at the next question', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PHONE)
  await openStep(app, 'two-phase-commit', 'yes')
  const step = await app.story.getAttribute('data-lesson-step')
  for (const faster of ']]') await page.keyboard.press(faster)
  await button(page, 'Play').click()
  await expect(button(page, 'Pause')).toBeVisible()
  await app.settled()
  await expect(app.story).toHaveAttribute('data-lesson-step', step)
  // The presses come from the page's own timer, so a busy computer cannot space them out.
  await page.evaluate(async () => {
    for (let atQuestion = 0, presses = 0; atQuestion < 20 && presses < 300; presses++) {
      const next = document.querySelector('.foot .next')
      if (next.textContent === 'Reveal') atQuestion++
      next.click()
      await new Promise((resolve) => setTimeout(resolve, 50))
    }
  })
  const first = activeSteps(libraryDocument('two-phase-commit')).findIndex(({ ask }) => ask)
  await expect(app.story).toHaveAttribute('data-lesson-step', String(first))
  await button(page, 'Reveal').click()
  await expect(page.locator('.choice.right')).toBeInViewport()
})

test('at a question the map says why it is closed, and the answer’s footnotes open', async ({
  app,
  page,
}) => {
  const { story } = libraryDocument('first-reply')
  await openStep(app, 'first-reply', story.find(({ ask }) => ask).id)
  await app.place('What if?').press('Enter')
  await expect(page.getByText('The map would give the answer away.').first()).toBeVisible()
  await app.answer()
  await expect(app.place('What if?')).toBeEnabled()
  await expect(page.getByText('Events are in order')).toBeHidden()
  await button(page, 'Show footnotes').press('Enter')
  await expect(page.getByRole('dialog')).toContainText('Events are in order, not to scale')
})
