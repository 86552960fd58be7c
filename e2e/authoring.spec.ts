import { linkToLesson } from './lesson-links.ts'
import { choose, openMenuByButton } from './menu.ts'
import { expect, test } from './page.ts'
import { defaultInputs, encodeLink, libraryDocument } from './product.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

const linkTo = (id, inputs, more) =>
  encodeLink({
    inputs: { ...defaultInputs(libraryDocument(id)), ...inputs },
    cursor: { time: 0, ordinal: -1 },
    selection: null,
    view: { layer: 'message', compare: null },
    ...more,
  })
const interventions = [{ time: 120e6, action: 'crash', target: 'C' }]
const linkToExperiment = linkTo('two-phase-commit', { interventions }, {})
/** As earlier releases wrote it. */
const linkToDraft = (steps, id = 'lost-reply') =>
  linkTo(id, {}, { annotation: { title: '', takeaway: '', steps } })

const button = (page, name) => page.getByRole('button', { name, exact: true })

/** Adds the instant as a page of the lecture, whose outline must be open. */
async function addStep(app, position, caption) {
  const { page } = app
  const rows = page.locator('.outline-page')
  await app.settled()
  const count = await rows.count()
  await page.getByLabel('Position in the run').fill(String(position))
  await button(page, 'Add what is on screen').click()
  await expect(rows).toHaveCount(count + 1)
  await expect(button(page, 'Correct a fault or value')).toBeVisible()
  await app.settled()
  await page.getByLabel('Caption').fill(caption)
}

async function openOutline(app, id) {
  await app.openLesson(id)
  await button(app.page, 'Outline').click()
  await expect(app.page.locator('.outline-page').first()).toBeVisible()
}

async function sharedLink(page) {
  await button(page, 'Share').click()
  return await page.getByLabel('The link', { exact: true }).inputValue()
}

/** Replaces the page by one that holds the embed code of the open Share dialog. */
async function embed(page) {
  const code = await page.getByLabel('The embed code').inputValue()
  const body = `<!doctype html><link rel="icon" href="data:,">
    <script>window.received = []; addEventListener('message', ({ data }) => received.push(data))</script>${code}`
  await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('course')
  return (type) =>
    expect.poll(() =>
      page.evaluate((type) => window.received.filter((each) => each.type === type), type),
    )
}

async function crashCoordinator(app) {
  await openMenuByButton(app.page, 'C')
  await choose(app.page, 'Crash it')
  await app.settled()
}

test('an experiment becomes a lesson with a question, follows a corrected fault, and its link opens elsewhere', async ({
  app,
  page,
}) => {
  await app.openLink(linkToExperiment)
  await button(page, 'Outline').click()
  await button(page, 'Add all pages').click()
  await expect(page.getByLabel('Heading')).toHaveValue('C crashes')
  await page.getByLabel('Caption').fill('')
  await page.keyboard.type('Gone. <img src=x onerror=alert(1)>')
  await button(page, 'Add a question').click()
  await expect(page.getByLabel('Question', { exact: true })).toBeFocused()
  await page.keyboard.type('What state do the participants end in?')
  await expect(app.story).toContainText('The question is not asked yet')
  await page.getByLabel('Result that decides the answer').selectOption('participantState')
  await expect(page.getByRole('group', { name: /Choice 1 ✓ correct/ })).toBeVisible()
  await page.getByLabel('Text', { exact: true }).first().fill('They are blocked')
  await page.getByText('Change the picture').click()
  expect(await app.findings()).toEqual([])

  await button(page, 'Correct a fault or value').click()
  await page.getByLabel('New time').fill('121ms')
  await button(page, 'Keep this run').click()
  await expect(page.getByText('Press Move to apply it').first()).toBeAttached()
  await expect(page.getByLabel('New time')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(app.story).toContainText('At 121 ms: C crashes')
  expect(await app.findings()).toEqual([])
  await button(page, 'Keep this run').click()
  await expect(app.story).toContainText('This page is at 121 ms')

  await app.receive(await sharedLink(page))
  await expect(app.story).toContainText('Gone. <img src=x onerror=alert(1)>')
  await expect(app.story).toContainText('What state do the participants end in?')
  await app.press('PageDown')
  await expect(app.story.getByRole('button', { name: /They are blocked.*correct/ })).toBeVisible()
})

test('a page can be reworded at a zoom of 200%', async ({ app, page }) => {
  await page.setViewportSize({ width: 683, height: 384 })
  await app.openLesson('lost-reply')
  await app.more('Outline')
  await button(page, 'Edit a copy').click()
  await button(page, 'Reword').click()
  await page.getByLabel('Heading').fill('My heading')
  expect(await app.findings()).toEqual([])
  await button(page, 'Stop editing').click()
  await expect(app.story.getByRole('heading', { name: 'My heading' })).toBeVisible()
})

test('links make a lecture that a remote leads through', async ({ app, page }) => {
  await app.openLink(linkToDraft([{ time: 2e6, title: '', text: 'Only this.' }]))
  const library = new URL(linkToLesson('lost-reply'), page.url()).href
  await app.more('Add to your lecture')
  await button(page, 'Add a lesson').click()
  await page.getByLabel('Links to add').fill(`${library.slice(0, -9)}\n`)
  await button(page, 'Add the links').click()
  await expect(page.getByRole('alert')).toContainText('incomplete')
  await page.getByLabel('Links to add').fill(`See ${library} for more.`)
  await button(page, 'Add the links').click()
  await expect(page.getByRole('dialog')).toBeHidden()
  await page.getByLabel('Your lecture').fill('Week 3')
  await expect(page.locator('.lecture-place')).toContainText('Lesson 1 of 2 in Week 3')
  expect(await app.findings()).toEqual([])
  await button(page, 'Share').click()
  const link = await page.getByLabel('The link', { exact: true }).inputValue()

  await app.receive(link)
  await app.press('PageDown')
  await expect(app.story).toContainText('Only this')
  await expect(page.locator('.lecture-place')).toContainText('Lesson 1 of 2 in Week 3')
  await app.press('PageDown')
  await app.press('PageDown')
  await expect(page.locator('.lecture-place')).toContainText('Lesson 2 of 2 in Week 3')
})

test('a student solves a lecture’s challenge, and the lecture gets it without the solution', async ({
  app,
  page,
}) => {
  await app.open()
  await button(page, 'Lectures').click()
  await page.getByRole('button', { name: /Distributed transactions/ }).click()
  await page.getByRole('link', { name: /Block all participants/ }).click()
  await expect(app.story).toContainText('Not solved')
  await app.settled()
  await page.getByLabel('Position in the run').fill('32')
  await crashCoordinator(app)
  await expect(app.story).toContainText('✓ Solved')
  expect(await app.findings()).toEqual([])
  await app.more('Add to your lecture')
  await expect(app.story).toContainText('0 of 1 fault used')
})

test('a teacher writes a challenge; Show me solves it, and can be cancelled', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  await app.more('Make a challenge')
  await page.getByLabel('Goal, as students read it').fill('Leave a participant in doubt.')
  const goal = page.getByLabel('The goal is reached if')
  const verdict = page.locator('.challenge-verdict')
  await goal.selectOption('check:transactions-terminate')
  await expect(verdict).toContainText('is not violated in this run')
  await goal.selectOption('failed:transactions-terminate')
  await expect(goal).toHaveValue('failed:transactions-terminate')
  await goal.selectOption('participantState')
  await page.getByLabel('Purpose').selectOption('practice')
  await button(page.getByRole('group', { name: 'Known values' }), 'in-doubt').click()
  await expect(verdict).toContainText(/Not solved.*The goal is that it is in-doubt/)
  expect(await app.findings()).toEqual([])
  await button(page, 'Try it as a student').click()
  await button(page, 'Show me').click()
  await expect(app.story).toContainText('✓ Solved')

  await app.more('Edit your challenge')
  await page.getByLabel('Value', { exact: true }).fill('impossible')
  await button(page, 'Try it as a student').click()
  await button(page, 'Show me').click()
  await expect(page.getByRole('progressbar', { name: 'Attempts' })).toHaveAttribute('max', /\d+/)
  await button(page, 'Cancel the search').click()
  await expect(app.story).toContainText('The search was cancelled.')

  await app.open()
  await button(page, 'Test yourself').click()
  await page.getByRole('button', { name: /^Leave a participant in doubt\. Edited/ }).click()
  await expect(page.getByLabel('Value', { exact: true })).toHaveValue('impossible')
})

test('an embedded lesson with a plain question and one about an invariant reports the answers', async ({
  app,
  page,
}) => {
  const [invariant] = libraryDocument('two-phase-commit').checks
  const choice = (text, is = '=') => ({ text, is, value: 'violated' })
  const questions = [
    {
      text: 'Who decides?',
      choices: [choice('A participant'), choice('The coordinator')],
      correct: 1,
    },
    { text: 'Is it violated?', invariant, choices: [choice('No', '!='), choice('It is violated')] },
  ]
  const steps = questions.map((question, i) => ({
    ...{ time: (i + 1) * 20e6, title: '', text: 'Look.' },
    question: { ...question, because: '' },
  }))
  await app.openLink(linkToDraft(steps, 'two-phase-commit'))
  await button(page, 'Share').click()
  await page.getByLabel('Open from the start').check()
  const received = await embed(page)
  const frame = page.frameLocator('iframe')
  await button(frame, 'Start').click()
  await frame.getByRole('button', { name: /The coordinator$/ }).click()
  await button(frame, 'Reveal').click()
  await button(frame, 'Next').click()
  await frame.getByRole('button', { name: /It is violated/ }).click()
  await button(frame, 'Reveal').click()
  await received('answer').toMatchObject([
    { question: 'step-1', choice: 2, correct: true },
    { question: 'step-2', choice: 2, correct: false },
  ])
})

test('an embedded challenge offers only its faults, and reports the solution', async ({
  app,
  page,
}) => {
  await app.openLink(linkToLesson('two-phase-commit', { isChallenge: true }))
  await page.getByLabel('Position in the run').fill('32')
  await button(page, 'Share').click()
  const received = await embed(page)
  const frame = page.frameLocator('iframe')
  await expect(frame.getByText('Not solved').first()).toBeVisible()
  const dialog = await openMenuByButton(frame, 'C')
  await expect(dialog.getByRole('button', { name: /^Crash/ })).toBeVisible()
  const others = /Pause|Slow|Partition|Isolate|More faults/
  await expect(dialog.getByRole('button', { name: others })).toHaveCount(0)
  await dialog.getByRole('button', { name: /^Crash/ }).click()
  await received('solved').toMatchObject([{ faultsUsed: 1, link: expect.stringContaining('#s=') }])
})

test('a teacher ties a sentence to an event, and the link keeps the tie', async ({ app, page }) => {
  await openOutline(app, 'lost-reply')
  await addStep(app, 9, 'The request travels. S executes it.')
  await page.getByLabel('Heading').fill('Tied')
  await page.getByLabel('Position in the run').fill('6')
  await page.getByText('Change the picture').click()
  const fields = page.getByRole('group', { name: 'S executes it.' })
  await fields.getByRole('button', { name: /^Tie to/ }).click()
  await fields.getByLabel('Labels that light up').fill('S: Balance')
  expect(await app.findings()).toEqual([])

  await app.receive(await sharedLink(page))
  await button(page, 'Outline').click()
  await page.getByRole('button', { name: /Tied/ }).click()
  await button(page, 'Close').click()
  await expect(app.story.locator('[data-tie="current"]')).toHaveText('S executes it.')
  await expect(page.locator('[data-highlight*="S: Balance"]')).not.toHaveCount(0)
  await page.getByLabel('Position in the run').fill('4')
  await expect(app.story.locator('[data-tie="ahead"]')).toHaveText('S executes it.')
})
