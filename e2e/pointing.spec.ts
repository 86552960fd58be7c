// Operations and faults that are placed by pointing at the picture, with motion on.
import { choose } from './menu.ts'
import { expect, test } from './page.ts'
import {
  ask,
  bar,
  begin,
  button,
  drag,
  entries,
  expectEntries,
  heading,
  laneOf,
  menuOf,
  middle,
  textOf,
} from './pointing.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference' })

test('a drag between lanes sends, and an entry is moved and removed on its lane', async ({
  app,
  page,
}) => {
  await begin(app, 'lamport-clocks')
  const [one, two] = [await laneOf(app, 'P1'), await laneOf(app, 'P2')]
  await drag(app, { ...one, x: 500 }, { ...two, x: 560 }, 'Send a message')
  await ask(app, 'P2: Do local work')
  await expect(heading(app)).toContainText('timestamp 3')
  const handle = middle(await app.picture.locator('.entry-handle').last().boundingBox())
  await drag(app, handle, { x: 110, y: handle.y }, 'Move to here')
  await expect(heading(app)).toContainText('timestamp 1')
  const moved = middle(await app.picture.locator('.entry-handle').last().boundingBox())
  await page.mouse.click(moved.x, moved.y)
  await button(menuOf(app), 'Remove local').click()
  await expectEntries(app, 'call:P1:send P2')
  await button(app.story, 'Undo').click()
  await expect.poll(() => entries(app)).toHaveLength(2)
})

test('a crash after “log COMMIT” keeps the record, in the story and in the Timeline', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  for (const key of [']', ']', ']', 'PageDown', 'PageDown']) {
    await page.keyboard.press(key)
    await app.settled()
  }
  const mark = await textOf(app, /^log COMMIT$/)
  await page.mouse.move(mark.x, mark.y)
  await expect(app.picture.locator('.place-preview')).toHaveText('after “log COMMIT”')
  await page.mouse.click(mark.x, mark.y)
  await expect(menuOf(app)).toHaveAccessibleName('C, after “log COMMIT”')
  expect(await app.findings()).toEqual([])
  await button(menuOf(app), 'Crash it').click()
  await app.settled()
  await expect(button(app.picture, /^Coordinator C/)).toHaveAccessibleName(/crashed.*COMMIT/)
  await app.tab('Timeline')
  const handle = middle(await app.picture.locator('.entry-handle').boundingBox())
  await page.mouse.click(handle.x, handle.y)
  await button(menuOf(app), 'Remove crash').click()
  await expectEntries(app)
})

test('an arrow is held for its receiver and released, and the time never goes back', async ({
  app,
  page,
}) => {
  await begin(app, 'causal-multicast')
  await ask(app, 'P3: Multicast')
  const time = await page.getByRole('timer').innerText()
  const place = await app.picture.locator('[data-type="message"] path').evaluate((path) =>
    DOMPoint.fromPoint(path.getPointAtLength(path.getTotalLength() - 40))
      .matrixTransform(path.getScreenCTM())
      .toJSON(),
  )
  await page.mouse.click(place.x, place.y)
  await expect(menuOf(app)).toHaveAccessibleName(/from P3 to P1$/)
  await button(menuOf(app), 'Hold it until').click()
  await app.settled()
  await expect(page.getByRole('timer')).toHaveText(time)
  await expect(app.picture).toBeFocused()
  await expect(app.story).toContainText('from P3 to P1 is held back')
  await expect(app.story).not.toContainText('violated')
  await ask(app, 'P2: Multicast')
  await expect(button(app.picture, /^Process P1/)).toHaveAccessibleName(/held back.*2\.1/)
  await button(app.story, /^Release X/).click()
  await expect(heading(app)).toContainText('Every process delivers')
})

test('play stops where a read waits for a lock, and the commit lets it through', async ({
  app,
}) => {
  await begin(app, 'two-phase-commit')
  await ask(app, 'C: Begin')
  await ask(app, 'C: Write', { item: 'c' })
  await ask(app, 'C: Begin', { transaction: 'U' })
  await ask(app, 'C: Read')
  await expect(heading(app)).toContainText('U wait')
  await ask(app, 'C: Commit', { transaction: 'T' })
  await expect(app.story.getByRole('row', { name: /read U c/ }).getByRole('cell')).toHaveText('1')
  await expect(app.story.getByRole('row', { name: /commit T/ })).toContainText('committed')
})

test('quick clicks give the run of slow ones, and a read stays after its write', async ({
  app,
  page,
}) => {
  const times = () => page.url().match(/do=[^:]*/g)
  await begin(app, 'price-of-consistency')
  await ask(app, 'A: Write')
  await ask(app, 'B: Read')
  await expect.poll(times).toHaveLength(2)
  const slow = times()
  for (const _ of slow) await button(app.story, 'Undo').click()
  await expectEntries(app)
  await bar(app).evaluate((bar) => {
    for (const name of ['A: Write', 'B: Read'])
      [...bar.querySelectorAll('button')]
        .find((each) => (each.ariaLabel ?? each.textContent).startsWith(name))
        .click()
  })
  await expect.poll(times).toEqual(slow)
  await app.settled()
  await expect(app.story.getByRole('rowheader')).toHaveText(['1. A: write a', '2. B: read'])
  // The start of the write has scrolled out of view.
  await expect(app.picture.locator('.entry-handle')).toHaveCount(1)
  await button(app.story, 'Parameters').click()
  await app.story.getByRole('slider', { name: /Write quorum/ }).fill('5')
  await expect.poll(times).not.toEqual(slow)
  await app.settled()
  await button(app.story, /^Back$/).click()
  const [acknowledged, handle] = [
    await textOf(app, /^ACK/),
    app.picture.locator('.entry-handle').last(),
  ]
  expect(middle(await handle.boundingBox()).x).toBeGreaterThan(acknowledged.x)
})

test('in Present, the keyboard places an operation before an earlier one', async ({
  app,
  page,
}) => {
  await begin(app, 'lamport-clocks')
  await page.keyboard.press('p')
  await ask(app, 'P1: Send')
  await button(app.picture, 'Act on P2').press('Enter')
  await expect(menuOf(app)).toHaveAccessibleName(/^P2, after receiving/)
  await page.keyboard.press('Escape')
  await expect(button(app.picture, 'Act on P2')).toBeFocused()
  for (const key of ['Enter', 'ArrowLeft']) await page.keyboard.press(key)
  await expect(menuOf(app)).toHaveAccessibleName('P2, at the start')
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key)
  await expect(heading(app)).toContainText('timestamp 1')
  await expect(page.getByRole('main')).toHaveAttribute('data-mode', 'presentation')
})

test('two frames collide if they are sent at one instant, or at a typed time within the first', async ({
  app,
  page,
}) => {
  await begin(app, 'ethernet-collision')
  await bar(app).getByLabel('Stay at this instant').check()
  await ask(app, 'S1: Send')
  await ask(app, 'S2: Send')
  await button(app.story, 'Play on').click()
  await expect(app.story.getByRole('row', { name: /S1: send/ })).toContainText(/attempt [2-9]/)
  await button(app.story, 'Undo').click()
  await expect(app.story.getByRole('row', { name: /S1: send/ })).toContainText('attempt 1')
  await button(app.picture, 'Act on S2').click()
  await menuOf(app).getByLabel('Time').fill('10us')
  await button(menuOf(app), 'Send a frame').click()
  await expect(page).toHaveURL(/do=10us:call:S2/)
  await expect(app.story.getByRole('row', { name: /S1: send/ })).toContainText(/attempt [2-9]/)
})

test('the focus stays in the picture after an entry of the menu', async ({ app, page }) => {
  await begin(app, 'lamport-clocks')
  for (const [i, name] of ['Do local work', 'Crash it', 'Restart it'].entries()) {
    await button(app.picture, 'Act on P2').press('Enter')
    await button(menuOf(app), name).press('Enter')
    await expect.poll(() => entries(app)).toHaveLength(i + 1)
    await app.settled()
    await expect(app.picture).toBeFocused()
  }
  await page.keyboard.press('p')
  await expect(page.getByRole('main')).toHaveAttribute('data-mode', 'presentation')
})

test('an operation names its machine as the card does, and Enter in a field asks for it', async ({
  app,
}) => {
  await begin(app, 'intentions-list')
  await expect(button(bar(app), /^Client: Write/)).toBeVisible()
  await bar(app)
    .getByRole('form', { name: /^Write/ })
    .getByRole('textbox')
    .last()
    .press('Enter')
  await expect.poll(() => entries(app)).toEqual([expect.stringMatching(/^call:A:write/)])
  await app.settled()
  await expect(button(bar(app), /^A: /)).toHaveCount(0)
})

test('Chord offers a server that is not in the ring only to join it', async ({ app }) => {
  await begin(app, 'consistent-hashing')
  await expect(button(bar(app), /^N26/)).toHaveText(['N26: Join the ring'])
  await ask(app, 'N26: Join the ring')
  await expect(button(bar(app), /^N26/)).toHaveCount(2)
  await expect(button(bar(app), /Join/)).toHaveCount(0)
})

test('a partition runs below the lane at first, and replaces the one before', async ({ app }) => {
  await begin(app, 'raft-log')
  await ask(app, 'C1: Write')
  await button(app.picture, 'Act on S1').click()
  await choose(app.page, 'More faults…')
  await button(menuOf(app), 'Partition S1 and C1 from S2, S3 and C2').click()
  await app.settled()
  await button(app.picture, 'Act on S2').click()
  await choose(app.page, 'More faults…')
  await menuOf(app).getByRole('checkbox', { name: 'C1' }).check()
  await button(menuOf(app), 'Partition S2 and C1 from S1, S3 and C2 instead').click()
  await expectEntries(app, 'call:C1:write 1', 'isolate:S1,C1', 'heal:cable', 'isolate:S2,C1')
})
