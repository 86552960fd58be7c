// The controls with which a user stages a question. src/ui/store/changes/by-hand.test.ts has more questions.

import { linkToSandbox } from '../src/ui/store/links/plain-links.ts'
import { linkToCalls } from './lesson-links.ts'
import { choose, openList, openMenu, openMenuFromAnywhere } from './menu.ts'
import { expect, test } from './page.ts'
import { libraryDocument } from './product.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

const rowOf = (app, name) => app.story.getByRole('row', { name })
const begin = (app, id) => app.openLink(linkToSandbox(libraryDocument(id)))

async function ask(app, machine, name, argument?) {
  const dialog = await openMenuFromAnywhere(app.page, machine)
  if (argument) await dialog.getByRole('form', { name }).getByRole('textbox').fill(argument)
  await dialog.getByRole('button', { name }).click()
  await app.settled()
}

const openWith = (app, id, parameters, calls) => app.openLink(linkToCalls(id, calls, parameters))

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
  await expect(rowOf(app, /P2: Do local work/)).toContainText('timestamp 3')
  await expect(page).toHaveURL(/call:P2:local/)
  await page.reload()
  await expect(rowOf(app, /P2: Do local work/)).toContainText('timestamp 3')
  await page.keyboard.press('Home')
  await app.story.getByRole('button', { name: 'All 2 actions' }).click()
  await rowOf(app, /P2: Do local work/)
    .getByRole('button')
    .click()
  await app.story.getByRole('textbox', { name: 'Time' }).fill('1')
  await page.keyboard.press('Enter')
  await app.settled()
  await page.keyboard.press('End')
  await expect(rowOf(app, /P2: Do local work/)).toContainText('timestamp 1')
  await app.place('Lesson').click()
  await expect(app.story).toContainText('Step 1 of')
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
    await expect(app.story).toContainText(`All ${isCancelled ? 3 : 4} actions`)
  }
  await page.keyboard.press('End')
  await expect(
    app.story.getByRole('row', { name: /P2: Do local work/ }).locator('th + td'),
  ).toHaveText(['timestamp 1', 'timestamp 3'])
  await expect(page.locator('.fault-marks [data-asked="true"]')).toHaveCount(3)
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

test('a Chord ring is entered, and asked for a key', async ({ app, page }) => {
  await begin(app, 'consistent-hashing')
  await page.getByRole('button', { name: 'Parameters', exact: true }).click()
  const ring = page.getByRole('textbox', { name: /Chord’s servers/ })
  await ring.fill('1, 8, 99')
  await ring.press('Enter')
  await expect(page.getByRole('alert').filter({ hasText: 'not “99”' })).toBeVisible()
  await ring.fill('14, 1, 8')
  await ring.press('Enter')
  await expect(page).toHaveURL(/ring=1/)
  await expect(ring).toHaveValue('1, 8, 14')
  await app.story.getByRole('button', { name: 'Back to the Sandbox' }).click()
  await ask(app, 'N8', 'Look up a key', '10')
  await expect(rowOf(app, /N8.*10/)).toContainText('N14, by N8')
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

test('Reset view covers neither Earlier nor Later', async ({ app, page }) => {
  const calls = ['P1', 'P2', 'P3', 'P1', 'P2', 'P3'].map((name, i) => [100 * i, name, 'request'])
  await openWith(app, 'mutual-exclusion', {}, calls)
  await page.keyboard.press('End')
  const turn = (way) => app.picture.getByRole('button', { name: `Show ${way} events` })
  await turn('earlier').click()
  const reset = await page.getByRole('button', { name: 'Reset view' }).boundingBox()
  const [earlier, later] = [await turn('earlier').boundingBox(), await turn('later').boundingBox()]
  expect(reset.x).toBeGreaterThan(earlier.x + earlier.width)
  expect(reset.x + reset.width).toBeLessThan(later.x)
})
