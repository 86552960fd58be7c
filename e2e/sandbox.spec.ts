// What every sandbox of operations does in a browser, with motion on.
import { choose, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import { bar, button, events, openSandbox, resultOf } from './pointing.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference', keepsApp: true })

const timer = (page) => page.getByRole('timer')

/** A running clock would show another time after these. */
const someFrames = (page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame)
  })

test('the gallery leads into a Sandbox, whose clock runs, holds for a menu and a hidden tab, and stays paused', async ({
  app,
  page,
}) => {
  await app.open()
  await page.getByRole('link', { name: 'Sandbox of Raft: leader election' }).click()
  await expect(app.place('Sandbox')).toHaveAttribute('aria-pressed', 'true')
  await app.whole()
  await expect(timer(page)).not.toHaveText(await timer(page).innerText())
  await openMenu(page, 'S1')
  const held = await timer(page).innerText()
  await someFrames(page)
  await expect(timer(page)).toHaveText(held)
  await choose(page, 'Crash it')
  await expect(events(app)).toContainText('You crash S1.')
  await expect(timer(page)).not.toHaveText(held)
  await button(page, 'Pause').click()
  await app.settled()
  const paused = await timer(page).innerText()
  await openMenu(page, 'S1')
  await choose(page, 'Restart it')
  await app.settled()
  await expect(timer(page)).toHaveText(paused)
  await expect(page).toHaveURL(/reboot:S1.*horizon=.*print=/)
  await page.reload()
  await app.settled()
  await expect(timer(page)).toHaveText(paused)
  await expect(button(page, /^Play$/)).toBeVisible()
  expect(await app.findings()).toEqual([])

  await button(page, /^Play$/).click()
  await expect(timer(page)).not.toHaveText(paused)
  // A headless browser never hides a tab.
  await page.evaluate(() => {
    Object.defineProperty(document, 'hidden', { value: true, configurable: true })
    document.dispatchEvent(new Event('visibilitychange'))
    delete document.hidden
  })
  await expect(button(page, /^Play$/)).toBeVisible()
  await app.settled()
  const hidden = await timer(page).innerText()
  await someFrames(page)
  await expect(timer(page)).toHaveText(hidden)
})

test('a press is listed at once, and after going back it is a later action that can be removed', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'paxos')
  await button(page, 'Pause').click()
  const listed = await button(bar(app), 'P1 proposes X').evaluate(async (each: HTMLElement) => {
    each.click()
    await new Promise(requestAnimationFrame)
    return document.querySelector('.sandbox-operations')?.textContent
  })
  expect(listed).toContain('P1 proposes X')
  await button(page, 'Skip ahead').click()
  await expect(resultOf(app, /P1/)).toContainText('X')
  await expect(page.locator('.announcements')).toContainText('P1 learns that X is chosen.')
  await button(bar(app), 'P2 proposes Y').click()
  await app.settled()
  await page.keyboard.press('Home')
  await expect(resultOf(app, /P1/)).not.toContainText('X')
  await expect(app.story.getByRole('region', { name: 'Later actions' })).toContainText('propose Y')
  await button(app.story, 'Remove later actions').click()
  await expect(page).not.toHaveURL(/propose\$20Y/)
})

test('at 1280×720, older rows fold away and the newest result stays in view', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openSandbox(app, 'andrew-or-nfs')
  await button(app.story, 'Show an answer').last().click()
  const rows = app.story.getByRole('row')
  await expect(rows.last()).toContainText('v0 (stale)')
  expect(await app.findings()).toEqual([])
  for (const name of ['E writes the file', 'R reads the file']) {
    await button(bar(app), name).click()
    await app.settled()
    await expect(rows.last()).toContainText(name)
    for (const part of [rows.last(), app.story.getByRole('region', { name: 'Violations' })])
      await expect(part).toBeInViewport({ ratio: 0.99 })
  }
  expect(await rows.count()).toBeLessThan(5)
  await button(app.story, /^All \d+ actions/).click()
  // The five presses, and the partition between them
  await expect(rows).toHaveCount(6)
})
