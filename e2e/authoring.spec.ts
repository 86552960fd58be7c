import { linkToLesson } from './lesson-links.ts'
import { choose, openMenuByButton } from './menu.ts'
import { expect, test } from './page.ts'
import { libraryDocument } from './product.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

const button = (page, name) => page.getByRole('button', { name, exact: true })

async function addStep(page, position, caption) {
  await expect(button(page, 'Add a step here')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Side column' })).toHaveAttribute(
    'data-settled',
    'true',
  )
  await page.getByLabel('Position in the run').fill(String(position))
  await button(page, 'Add a step here').click()
  await expect(page.getByLabel('Caption')).toBeFocused()
  await page.keyboard.type(caption)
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

test('a teacher makes a three-step lesson with a question, and its link opens elsewhere', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  await app.more('Annotate')
  await page.getByLabel('Title of your lesson').fill('Blocking <b>now</b>')
  await addStep(page, 4, 'The work begins. <img src=x onerror=alert(1)>')
  await page.getByLabel('Position in the run').fill('32')
  await crashCoordinator(app)
  await addStep(page, 33, 'The coordinator has crashed.')
  await page.getByLabel('Ask a question').check()
  await page.getByLabel('Question', { exact: true }).fill('What state do the participants end in?')
  await page.getByLabel('Result that decides the answer').selectOption('participantState')
  await expect(page.getByRole('group', { name: /Choice 1 ✓ correct/ })).toBeVisible()
  await page.getByLabel('Text', { exact: true }).first().fill('They are blocked')
  await page.getByLabel('Ask a question').uncheck()
  await page.getByLabel('Ask a question').check()
  expect(await app.findings()).toEqual([])
  await addStep(page, 10, '')
  await button(page, 'Share').click()
  await expect(page.getByText('Step 2: type a caption.')).toBeVisible()
  await page.getByLabel('Caption').fill('Looking back.')
  await button(page, 'Remove').click()
  await button(page.locator('.notice'), 'Undo').click()
  await page
    .getByRole('list', { name: 'Steps' })
    .getByRole('button', { name: /Looking back/ })
    .click()
  await button(page, 'Move down').click()

  // The draft is in the address.
  await app.page.reload()
  await expect(page.getByRole('list', { name: 'Steps' }).getByRole('listitem')).toHaveText([
    /The work begins/,
    /The coordinator has crashed/,
    /Looking back/,
  ])
  const link = await sharedLink(page)
  expect(link.length).toBeLessThan(900)

  await app.receive(link)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Blocking <b>now</b>')
  await app.press('PageDown')
  await expect(app.story).toContainText('<img src=x onerror=alert(1)>')
  await app.press('PageDown')
  await expect(app.story).toContainText('What state do the participants end in?')
  await app.press('PageDown')
  await expect(app.story.getByRole('button', { name: /They are blocked.*correct/ })).toBeVisible()
  await app.press('PageDown')
  await expect(app.story).toContainText(/Step 3 of 3.*Looking back/)
  await app.more('Edit your steps')
  await expect(app.story).toContainText('Your faults')
})

test('links make a lecture that a remote leads through', async ({ app, page }) => {
  await app.openLesson('lost-reply')
  const library = new URL(linkToLesson('lost-reply'), page.url()).href
  await app.more('Annotate')
  await addStep(page, 2, 'Only this.')
  await button(page, 'Preview').click()
  await app.more('Add to your lecture')
  await button(page, 'Add a lesson').click()
  await page.getByLabel('Links to add').fill(`${library.slice(0, -9)}\n`)
  await button(page, 'Add the links').click()
  await expect(page.getByRole('alert')).toContainText('incomplete')
  await page.getByLabel('Links to add').fill(`See ${library} for more.`)
  await button(page, 'Add the links').click()
  await expect(page.getByRole('dialog')).toBeHidden()
  await page.getByLabel('Your lecture').fill('Week 3')
  await expect(app.story).toContainText('Lesson 1 of 2 in Week 3')
  expect(await app.findings()).toEqual([])
  await button(page, 'Share').click()
  const link = await page.getByLabel('The link', { exact: true }).inputValue()

  await app.receive(link)
  await app.press('PageDown')
  await expect(app.story).toContainText(/Lesson 1 of 2 in Week 3.*Only this/)
  await app.press('PageDown')
  await app.press('PageDown')
  await expect(app.story).toContainText('Lesson 2 of 2 in Week 3')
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
  await app.more('Annotate')
  await button(page, 'Make it a challenge').click()
  await page.getByLabel('Goal, as students read it').fill('Leave a participant in doubt.')
  const goal = page.getByLabel('The goal is reached if')
  const verdict = page.locator('.challenge-verdict')
  await goal.selectOption('check:transactions-terminate')
  await expect(verdict).toContainText('is not violated in this run')
  await goal.selectOption('failed:transactions-terminate')
  await expect(goal).toHaveValue('failed:transactions-terminate')
  await goal.selectOption('participantState')
  await page.getByLabel('Comparison').selectOption('=')
  await button(page.getByRole('group', { name: 'Known values' }), 'in-doubt').click()
  await expect(verdict).toContainText(/Not solved.*The goal is that it is in-doubt/)
  expect(await app.findings()).toEqual([])
  await button(page, 'Preview').click()
  await button(page, 'Show me').click()
  await expect(app.story).toContainText('✓ Solved')

  await app.more('Edit your steps')
  await page.getByLabel('Value', { exact: true }).fill('impossible')
  await button(page, 'Preview').click()
  await button(page, 'Show me').click()
  await expect(page.getByRole('progressbar', { name: 'Attempts' })).toHaveAttribute('max', /\d+/)
  await button(page, 'Cancel the search').click()
  await expect(app.story).toContainText('The search was cancelled.')
})

test('an embedded lesson with a plain question and one about an invariant reports the answers', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  await app.more('Annotate')
  await addStep(page, 4, 'First.')
  await page.getByLabel('Ask a question').check()
  await page.getByLabel('Question', { exact: true }).fill('Who decides?')
  await page.getByLabel('Text', { exact: true }).first().fill('A participant')
  await page.getByLabel('Text', { exact: true }).last().fill('The coordinator')
  await page.getByLabel('Choice 2 is correct').check()
  await addStep(page, 8, 'Second.')
  await page.getByLabel('Ask a question').check()
  await page.getByLabel('Question', { exact: true }).fill('Is it violated?')
  await page
    .getByLabel('Result that decides the answer')
    .selectOption(`invariant:${libraryDocument('two-phase-commit').checks[0]}`)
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
  await app.openLesson('lost-reply')
  await app.more('Annotate')
  await addStep(page, 2, 'A calls.')
  await addStep(page, 9, 'The request travels. S executes it.')
  await page.getByLabel('Position in the run').fill('6')
  await page.getByText('Tie a sentence to an event').click()
  const fields = page.getByRole('group', { name: 'S executes it.' })
  await fields.getByRole('button', { name: /^Tie to/ }).click()
  await fields.getByLabel('Labels that light up').fill('S: Balance')
  expect(await app.findings()).toEqual([])

  await app.receive(await sharedLink(page))
  await app.playTo('Step 2')
  await expect(app.story.locator('[data-tie="current"]')).toHaveText('S executes it.')
  await expect(page.locator('[data-highlight*="S: Balance"]')).not.toHaveCount(0)
  await page.getByLabel('Position in the run').fill('4')
  await expect(app.story.locator('[data-tie="ahead"]')).toHaveText('S executes it.')
})
