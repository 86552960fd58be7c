// The Sandbox on a phone, in Present, by keyboard and through a screen reader.
import { choose, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import { button, events, press } from './pointing.ts'

test.use({ viewport: { width: 1024, height: 768 }, reducedMotion: 'reduce' })

const PHONE = { width: 390, height: 844 }

async function enter(app, lesson) {
  await app.openLesson(lesson)
  await app.place('Sandbox').click()
  await app.settled()
}

for (const [lesson, main, count, text] of [
  ['raft-log', 'Write x = 1', 7, 'leader'],
  ['whole-system', 'Run the build', 15, 'Processor pool'],
  ['nobody-holds-the-list', 'Send to the group', 4, 'kernel'],
  ['two-phase-commit', 'Run a transaction', 5, 'c is free'],
  ['ethernet-collision', 'Send from S1', 2, 'idle'],
] as const)
  test(`on a phone, ${lesson} has its stage, its buttons and the clock in view together`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(PHONE)
    await enter(app, lesson)
    for (const name of [main, 'Skip ahead'])
      await expect(button(page, name)).toBeInViewport({ ratio: 1 })
    await expect(page.locator('svg text', { hasText: text }).first()).toBeInViewport()
    const machines = page.locator('[data-machine] > rect')
    await expect(machines).toHaveCount(count)
    for (const machine of await machines.all()) await expect(machine).toBeInViewport({ ratio: 1 })
    expect(await app.tooWide()).toBe(0)
  })

test('on a phone, a machine shows all its processes, and the clock says when it waits', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PHONE)
  await enter(app, 'nobody-holds-the-list')
  for (const name of ['Add a member', 'Add a member']) await press(app, name)
  for (const name of ['a1', 'b1', 'b2', 'c1', 'd1'])
    await expect(page.locator(`[data-type=chip][aria-label^="${name}"]`)).toBeInViewport()
  await expect(page.getByRole('timer')).toHaveAttribute('data-waits', 'true')
  await button(page, 'Pause').click()
  await expect(page.getByRole('timer')).toHaveAttribute('data-waits', 'false')
})

test('in Present, a remote skips ahead and goes back without leaving, and X reaches the faults', async ({
  app,
  page,
}) => {
  await enter(app, 'two-phase-commit')
  await button(page, 'Pause').click()
  await page.keyboard.press('p')
  await press(app, 'Run a transaction')
  const result = app.story.getByRole('row', { name: /T1/ })
  for (const key of ['PageDown', 'ArrowRight']) await page.keyboard.press(key)
  await expect(result).toContainText('committed')
  await page.keyboard.press('PageUp')
  await expect(page.getByRole('timer')).toHaveText('60 ms')
  await expect(page).toHaveURL(/call:C:run/)
  await openMenu(page, 'C')
  await page.keyboard.press('Enter')
  await expect(events(app)).toContainText('You crash C.')
})

test('the faults of a menu are in view, however many operations it has', async ({ app, page }) => {
  await page.setViewportSize({ width: 844, height: 390 })
  await enter(app, 'two-phase-commit')
  const menu = await openMenu(page, 'C')
  for (const name of ['Crash it', 'Isolate C', 'More faults…'])
    await expect(button(menu, name)).toBeInViewport({ ratio: 1 })
  await choose(page, 'Run a whole transaction')
  await expect(app.story.getByRole('row', { name: /T1/ })).toContainText('committed')
})

test('a screen reader hears each result, even a repeated one, and no heartbeats', async ({
  app,
  page,
}) => {
  await enter(app, 'raft-log')
  await page.locator('.announcements').evaluate((region) => {
    const heard: unknown[] = []
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes)
        heard.push(...[...addedNodes].map((node) => node.textContent))
      region.setAttribute('data-heard', heard.join(' '))
    }).observe(region, { childList: true, subtree: true })
  })
  for (const name of ['Read x', 'Read x']) await press(app, name)
  for (const name of ['Skip ahead', 'Skip ahead']) {
    await button(page, name).click()
    await app.settled()
  }
  await expect(page.locator('.announcements')).toHaveAttribute(
    'data-heard',
    'C2 reads x=0. C2 reads x=0.',
  )
})
