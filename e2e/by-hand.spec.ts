// Questions that a user stages with operations of their own.

import { choose, openList, openMenu, openMenuByMore } from './menu.ts'
import { chooseMore, expect, test } from './page.ts'
import { bar, events, resultOf } from './pointing.ts'
import { defaultInputs, encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })

async function begin(app, lesson) {
  await app.openLesson(lesson)
  await app.place('Sandbox').click()
  await expect(bar(app).getByRole('button').first()).toBeVisible()
  await app.settled()
}

async function ask(app, machine, name, argument?) {
  const dialog = await openMenuByMore(app.page, machine)
  if (argument) await dialog.getByRole('form', { name }).getByRole('textbox').fill(argument)
  await dialog.getByRole('button', { name }).click()
  await app.settled()
}

/** Opens a link that names no step. Each call is its time in ms, its machine and its text. */
async function openWith(app, id, parameters, calls = []) {
  const inputs = {
    ...defaultInputs(libraryDocument(id)),
    parameters: { byHand: 'on', ...parameters },
    interventions: calls.map(([ms, target, text]) => ({
      time: ms * 1e6,
      action: 'call',
      target,
      text,
    })),
  }
  const cursor = { time: inputs.interventions.at(-1)?.time ?? 0, ordinal: -1 }
  await app.open(
    encodeLink({ inputs, cursor, showsAccount: false, selection: null, view: USUAL_VIEW }).replace(
      '#',
      '',
    ),
  )
  await app.settled()
}

const picture = (app) => app.page.getByLabel('Lesson picture')

/** Presses the head of the first arrow, and returns its place. */
async function grip(app) {
  const tip = await picture(app)
    .locator('.lesson-target path[d^="M"]')
    .first()
    .evaluate((path) =>
      DOMPoint.fromPoint(path.getPointAtLength(path.getTotalLength()))
        .matrixTransform(path.getScreenCTM())
        .toJSON(),
    )
  await app.page.mouse.move(tip.x, tip.y)
  await expect(picture(app)).toContainText('Drag to delay')
  await app.page.mouse.down()
  return tip
}

test('a clock diagram is entered, kept by Home and by its link, and edited', async ({
  app,
  page,
}) => {
  await begin(app, 'lamport-clocks')
  await ask(app, 'P1', 'Send a message to P2')
  await ask(app, 'P2', 'Do local work')
  await expect(events(app)).toContainText('P2’s local event has the timestamp 3')
  await expect(page).toHaveURL(/call:P2:local/)
  await page.reload()
  await expect(events(app)).toContainText('P2’s local event has the timestamp 3')
  await page.keyboard.press('Home')
  await app.story.getByText('Your operations and faults (2)').click()
  await app.story.getByRole('textbox', { name: /New time.*local/ }).fill('1')
  await page.keyboard.press('Enter')
  await app.settled()
  await page.keyboard.press('End')
  await expect(events(app)).toContainText('P2’s local event has the timestamp 1')
  await app.place('Lesson').click()
  await expect(app.story).toContainText('Step 1 of')
})

test('who wins if the coordinator of eight crashes, and P5 notices first?', async ({
  app,
  page,
}) => {
  await openWith(app, 'leader-election', { processes: '8' })
  await ask(app, 'P8', 'Crash it')
  const dialog = await openMenuByMore(app.page, 'P8')
  await expect(dialog.locator('.act')).toHaveText(['Restart it', 'More faults…', 'Details'])
  await page.keyboard.press('Escape')
  await ask(app, 'P5', 'Hold an election')
  await page.keyboard.press('End')
  await app.story.getByRole('button', { name: /^All \d+ events/ }).click()
  await expect(events(app)).toContainText('P7 wins the election')
  await expect(app.story).toContainText('no higher process has answered')
})

test('what does a read return after a late copy of an earlier write?', async ({ app }) => {
  await openWith(app, 'lost-reply', { duplicateTable: 'off' }, [[5, 'A', 'set 10']])
  await app.page.keyboard.press('End')
  const dialog = await openMenu(app.page, /^SET/)
  await dialog.getByLabel('Delay it by').fill('300')
  await app.page.keyboard.press('Enter')
  await app.settled()
  await app.page.keyboard.press('End')
  await ask(app, 'A', 'Set the balance', '20')
  await app.story.getByText('Your operations and faults').click()
  await app.story.getByRole('textbox', { name: /New time.*set 20/ }).fill('200')
  await app.page.keyboard.press('Enter')
  await app.settled()
  await app.page.keyboard.press('End')
  await ask(app, 'A', 'Read the balance')
  await app.page.keyboard.press('End')
  await expect(resultOf(app, /Read the balance/)).toHaveText('10')
})

test('may a reply be delivered before the multicast that it answers?', async ({ app, page }) => {
  await openWith(app, 'causal-multicast', {}, [
    [0, 'P1', 'multicast X'],
    [15, 'P2', 'multicast Y'],
  ])
  await page.keyboard.press('End')
  const dialog = await openMenu(app.page, /from P1/)
  await dialog.getByLabel('For the receiver').selectOption('P3')
  await dialog.getByLabel('Delay it by').fill('40')
  expect(await app.barriers()).toEqual([])
  await page.keyboard.press('Enter')
  await expect(app.story).toContainText(/P3 holds.*Y.*because/)
})

test('an arrowhead that is dropped between two events arrives between them', async ({
  app,
  page,
}) => {
  await openWith(app, 'lamport-clocks', {}, [
    [0, 'P1', 'send P2'],
    [40, 'P2', 'local'],
    [41, 'P2', 'local'],
  ])
  const [c, d] = await Promise.all(
    ['c', 'd'].map((name) => picture(app).getByText(name, { exact: true }).boundingBox()),
  )
  for (const isCancelled of [true, false]) {
    const { y } = await grip(app)
    await page.mouse.move((c.x + d.x) / 2, y, { steps: 3 })
    await expect(picture(app)).toContainText('ms later')
    if (isCancelled) await page.keyboard.press('Escape')
    await page.mouse.up()
    await expect(app.story).toContainText(`Your operations and faults (${isCancelled ? 3 : 4})`)
  }
  await page.keyboard.press('End')
  await expect(
    app.story.getByRole('row', { name: /P2: Do local work/ }).locator('th + td'),
  ).toHaveText(['timestamp 1', 'timestamp 3'])
  await expect(page.locator('.fault-marks [data-asked="true"]')).toHaveCount(3)
})

test('a link holds 200 entries, refuses another, and Undo takes back one', async ({
  app,
  page,
}) => {
  await openWith(
    app,
    'lamport-clocks',
    {},
    Array.from({ length: 199 }, (_, ms) => [ms, 'P1', 'local']),
  )
  await ask(app, 'P2', 'Do local work')
  await ask(app, 'P3', 'Do local work')
  await expect(page.getByText('A link holds 200 operations and faults').first()).toBeVisible()
  await expect(page).toHaveURL(/call:P2:local/)
  await page.reload()
  await expect(app.story).toContainText('Your operations and faults (200)')
  await app.story.getByRole('button', { name: 'Undo' }).click()
  await expect(app.story).toContainText('Your operations and faults (199)')
})

test('two ticked machines give a partition or a broken link, and the partition is healed', async ({
  app,
  page,
}) => {
  await begin(app, 'lamport-clocks')
  for (const choice of [/^Break .* from P2 to P1/, 'Partition P1 and P2 from P3']) {
    await openList(page)
    const dialog = await choose(page, 'Network faults…')
    for (const name of ['P1', 'P2']) await dialog.getByRole('checkbox', { name }).check()
    await dialog.getByRole('button', { name: choice }).click()
    await app.settled()
  }
  await (await openList(page)).getByRole('button', { name: 'Heal the partition' }).click()
  await expect(page).toHaveURL(/disconnect:P2@P1.*isolate:P3.*heal:/)
})

test('Annotate makes a lesson of a run by hand', async ({ app, page }) => {
  await begin(app, 'paxos')
  await ask(app, 'P2', 'Propose a value', 'tea')
  await chooseMore(page, 'Annotate')
  await page.getByRole('button', { name: 'Add a step here' }).click()
  await page.getByLabel('Caption').fill('A majority has accepted.')
  await page.getByRole('button', { name: 'Share' }).click()
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  await page.goto('/blank')
  await page.goto(link)
  await app.settled()
  await app.story.getByRole('button', { name: 'Start' }).click()
  await expect(app.story).toContainText('A majority has accepted.')
  await expect(picture(app)).toContainText('decided “tea”')
})

test('a Chord ring is entered, kept by its link, and asked for a key', async ({ app, page }) => {
  await begin(app, 'consistent-hashing')
  await page.getByRole('button', { name: 'Parameters', exact: true }).click()
  const ring = page.getByRole('textbox', { name: /Chord’s servers/ })
  await ring.fill('1, 8, 99')
  await ring.press('Enter')
  await expect(page.getByRole('alert').filter({ hasText: 'not 99' })).toBeVisible()
  await ring.fill('14, 1, 8')
  await ring.press('Enter')
  await expect(page).toHaveURL(/ring=1/)
  await page.reload()
  await expect(ring).toHaveValue('1,8,14')
  await app.story.getByRole('button', { name: 'Back', exact: true }).click()
  await ask(app, 'N8', 'Look up a key')
  await expect(events(app)).toContainText('N8 finds K54 at N1 in 1 hop')
  await expect(picture(app)).toContainText('N8 looks up K54')
  await expect(picture(app)).toContainText('Finger tables')
})

test('an event is chosen by click or key, and names its concurrent events', async ({
  app,
  page,
}) => {
  await openWith(app, 'lamport-clocks', {}, [
    [1, 'P1', 'send P2'],
    [2, 'P3', 'local'],
    [20, 'P1', 'local'],
  ])
  const event = (name) => page.getByRole('button', { name: new RegExp(`^Event ${name} `) })
  await event('a').click()
  await expect(picture(app)).toContainText('concurrent with a: b')
  await event('b').press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect(picture(app)).toContainText('concurrent with c: b and d')
  await page.keyboard.press('Enter')
  await expect(picture(app)).not.toContainText('concurrent with c')
})

test('an operation waits, without a violation, until its held message is released', async ({
  app,
}) => {
  await openWith(app, 'mutual-exclusion', { algorithm: 'central' }, [[0, 'P1', 'request']])
  await app.page.keyboard.press('End')
  const dialog = await openMenu(app.page, /^REQUEST/i)
  await dialog.getByRole('button', { name: 'Hold it until you release it' }).click()
  await app.settled()
  await app.page.keyboard.press('End')
  await expect(app.story.getByRole('row', { name: /P1: / })).toHaveAttribute(
    'data-state',
    'waiting',
  )
  await expect(app.story).not.toContainText(/Violated|[Nn]ot met/)
  await app.story.getByRole('button', { name: /^Release/ }).click()
  await app.settled()
  await app.page.keyboard.press('End')
  await expect(app.story.getByRole('row', { name: /P1: / })).toHaveAttribute('data-state', 'done')
})

test('the values are one press away after the first operation', async ({ app, page }) => {
  await begin(app, 'lamport-clocks')
  await ask(app, 'P1', 'Do local work')
  await app.story.getByRole('button', { name: 'Parameters' }).click()
  await page.getByLabel(/^Starting clocks: your own/).fill('41')
  await page.keyboard.press('Enter')
  await app.story.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(events(app)).toContainText('timestamp 42')
})

test('Reset view covers neither Earlier nor Later', async ({ app, page }) => {
  await begin(app, 'mutual-exclusion')
  for (const machine of ['P1', 'P2', 'P3', 'P1', 'P2', 'P3'])
    await ask(app, machine, /^Ask to enter/)
  const turn = (way) => app.picture.getByRole('button', { name: `Show ${way} events` })
  await turn('earlier').click()
  const reset = await page.getByRole('button', { name: 'Reset view' }).boundingBox()
  const [earlier, later] = [await turn('earlier').boundingBox(), await turn('later').boundingBox()]
  expect(reset.x).toBeGreaterThan(earlier.x + earlier.width)
  expect(reset.x + reset.width).toBeLessThan(later.x)
})

test('in Quorum replication, each client makes its own writes', async ({ app, page }) => {
  await begin(app, 'price-of-consistency')
  await expect(page).toHaveURL(/writers=each/)
  await page.reload()
  await expect(bar(app).getByRole('button').first()).toBeVisible()
})
