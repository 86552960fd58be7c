// Operations and faults that are placed by pointing at the picture, with motion on unless a test reduces it.
import { choose, openList, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import {
  ask,
  bar,
  begin,
  button,
  drag,
  entries,
  expectEntries,
  laneOf,
  menuOf,
  middle,
  openSandbox,
  openStep,
  press,
  resultOf,
  textOf,
} from './pointing.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference', keepsApp: true })

test('a drag between lanes sends, and an entry is moved and removed on its lane', async ({
  app,
  page,
}) => {
  await begin(app, 'lamport-clocks')
  const [one, two] = [await laneOf(app, 'P1'), await laneOf(app, 'P2')]
  await drag(app, { ...one, x: 500 }, { ...two, x: 560 }, 'Send a message')
  await ask(app, 'P2', 'Do local work')
  await expect(resultOf(app, /P2: Do local work/)).toHaveText('timestamp 3')
  const handle = middle(await app.picture.locator('.entry-handle').last().boundingBox())
  await drag(app, handle, { x: 110, y: handle.y }, 'Move to here')
  await expect(resultOf(app, /local/)).toHaveText('timestamp 1')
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
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openStep(app, 'two-phase-commit', 'The commit point')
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
  await ask(app, 'P3', 'Multicast')
  const time = await page.getByRole('timer').innerText()
  const place = await app.picture.locator('[data-type="message"] path').evaluate((path) =>
    DOMPoint.fromPoint(path.getPointAtLength(path.getTotalLength() - 40))
      .matrixTransform(path.getScreenCTM())
      .toJSON(),
  )
  await page.mouse.click(place.x, place.y)
  await expect(menuOf(app)).toHaveAccessibleName(/from P3 to P2$/)
  await button(menuOf(app), 'Hold it until').click()
  await app.settled()
  await expect(page.getByRole('timer')).toHaveText(time)
  await expect(app.picture).toBeFocused()
  await expect(app.story).toContainText(/You hold.*P2/)
  await expect(app.story).not.toContainText('Violated')
  await ask(app, 'P1', 'Multicast')
  await expect(button(app.picture, /^Process P2/)).toHaveAccessibleName(/hold-back queue.*1\.1/)
  await button(app.story, /^Release /).click()
  await expect(resultOf(app, /P1/)).toContainText('delivered by all')
})

test('in Present, the keyboard places an operation before an earlier one or at a typed time, and keeps its focus', async ({
  app,
  page,
}) => {
  await begin(app, 'lamport-clocks')
  await page.keyboard.press('p')
  await button(bar(app), 'P1 sends').press('Enter')
  await app.settled()
  await button(app.picture, 'Act on P2').press('Enter')
  await expect(menuOf(app)).toHaveAccessibleName(/^P2, after receiving/)
  await page.keyboard.press('Escape')
  await expect(button(app.picture, 'Act on P2')).toBeFocused()
  for (const key of ['Enter', 'ArrowLeft']) await page.keyboard.press(key)
  await expect(menuOf(app)).toHaveAccessibleName('P2, at the start')
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key)
  await expect(resultOf(app, /local/)).toHaveText('timestamp 1')
  await expect(page.getByRole('main')).toHaveAttribute('data-mode', 'presentation')

  for (const [i, name] of ['Do local work', 'Crash it', 'Restart it'].entries()) {
    await button(app.picture, 'Act on P3').press('Enter')
    await button(menuOf(app), name).press('Enter')
    await expect.poll(() => entries(app)).toHaveLength(i + 3)
    await app.settled()
    await expect(app.picture).toBeFocused()
  }
  await page.keyboard.press('p')
  await expect(page.getByRole('main')).toHaveAttribute('data-mode', 'page')

  await button(app.picture, 'Act on P1').press('Enter')
  await menuOf(app).getByLabel('Time').fill('10us')
  await button(menuOf(app), 'Do local work').click()
  await expect(page).toHaveURL(/do=10us:call:P1/)
})

test('a partition separates the ticked machines, and replaces the one before', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await begin(app, 'raft-log')
  await press(app, 'Write x = 1')
  await button(app.picture, 'Act on S1').click()
  await choose(app.page, 'More faults…')
  await expect(button(menuOf(app), 'Partition S1 from S2')).toBeVisible()
  await menuOf(app).getByRole('checkbox', { name: 'C1' }).check()
  await button(menuOf(app), 'Partition S1 and C1 from S2').click()
  await app.settled()
  await button(app.picture, 'Act on S2').click()
  await choose(app.page, 'More faults…')
  await menuOf(app).getByRole('checkbox', { name: 'C1' }).check()
  await button(menuOf(app), /^Partition S2 and C1 from S1, S3.* instead/).click()
  await expectEntries(app, 'call:C1:write 1', 'isolate:S1,C1', 'heal:cable', 'isolate:S2,C1')
})

test('a disk and a process have their own menus, by pointer and from the list', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openSandbox(app, 'stable-storage')
  await page.locator('[data-machine^="S/disk1"] > rect').first().click({ force: true })
  await choose(page, 'Let this block decay')
  await expect(app.picture).toContainText('decayed')
  await openMenu(page, 'Disk 1')
  for (const item of ['More faults…', 'Fail the whole disk']) await choose(page, item)
  await expect(page).toHaveURL(/:wreck:/)

  await openSandbox(app, 'nobody-holds-the-list')
  const member = page.locator('[data-type=chip][aria-label^="b1"]')
  await member.click()
  await expect(menuOf(app).locator('.operations button')).toHaveText([
    'Leave the group',
    'Send to the group',
    'Suspend',
    'Exit',
  ])
  await choose(page, 'Suspend')
  await expect(member).toHaveAccessibleName('b1, suspended, in group 256')
  const list = await openList(page)
  for (const item of ['b1 on B', 'Resume']) await button(list, item).press('Enter')
  await expect(app.story.getByRole('row').last()).toContainText('b1 resumed')
  await expect(member).toHaveAccessibleName('b1, in group 256')
})
