// The Sandbox on a phone, in Present, by keyboard and through a screen reader.

import { PHONE, TURNED_PHONE } from './lessons/phone.ts'
import { choose, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import { button, events, openSandbox, press } from './pointing.ts'

test.use({ viewport: { width: 1024, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

const LESSONS = [
  ['raft-log', 'Write x = 1', 7, 'leader'],
  ['whole-system', 'Run the build', 15, 'Processor pool'],
  ['two-phase-commit', 'Run a transaction', 5, 'c is free'],
  ['ethernet-collision', 'Send from S1', 2, 'idle'],
  ['nobody-holds-the-list', 'Send to the group', 4, 'kernel'],
] as const

test('on a phone, the stage with all its processes, the buttons and the clock are in view together', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PHONE)
  for (const [lesson, main, count, text] of LESSONS)
    await test.step(lesson, async () => {
      await openSandbox(app, lesson)
      // An empty session has nothing to skip, and so lacks that button.
      if (lesson === 'whole-system') await button(page, main).click()
      for (const name of [main, 'Skip ahead'])
        await expect(button(page, name)).toBeInViewport({ ratio: 1 })
      await expect(page.locator('svg text', { hasText: text }).first()).toBeInViewport()
      const machines = page.locator('[data-machine] > rect')
      await expect(machines).toHaveCount(count)
      for (const machine of await machines.all()) await expect(machine).toBeInViewport({ ratio: 1 })
      expect(await app.tooWide()).toBe(0)
    })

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
  await openSandbox(app, 'two-phase-commit')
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
  await page.setViewportSize(TURNED_PHONE)
  await openSandbox(app, 'two-phase-commit')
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
  await openSandbox(app, 'raft-log')
  await page.locator('.announcements').evaluate((region) => {
    const heard: string[] = []
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes)
        heard.push(...[...addedNodes].flatMap((node) => node.textContent.split('\n')))
      region.setAttribute('data-heard', heard.join(' '))
    }).observe(region, { childList: true })
  })
  for (const name of ['Read x', 'Read x']) await press(app, name)
  for (const name of ['Skip ahead', 'Skip ahead']) {
    await button(page, name).click()
    await app.settled()
  }
  const region = page.locator('.announcements')
  await expect(region).toHaveAttribute('data-heard', /C2 reads x=0\..*C2 reads x=0\./)
  const heard = await region.getAttribute('data-heard')
  expect(heard.split('C2 reads x=0.')).toHaveLength(3)
  expect(heard).not.toMatch(/heartbeat/i)
})

test('in Present, the column follows its newest event, also after a rewind', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 480 })
  await openSandbox(app, 'raft-log')
  await page.keyboard.press('p')
  for (const name of ['S1', 'S3', 'S4']) {
    await page.locator(`[data-machine=${name}][aria-label*=term]`).click()
    await choose(page, 'Crash it')
    await app.settled()
  }
  await press(app, 'Write x = 1')
  await press(app, 'Read x')
  // Folding makes this session fit, so the questions are made taller than the column.
  await page.locator('.sandbox-questions').evaluate((each: HTMLElement) => {
    each.append(' A long question.'.repeat(90))
  })
  await expect(page.locator('.sandbox-operations').getByRole('row').last()).toBeInViewport({
    ratio: 0.95,
  })
  const newest = page.locator('.sandbox-events li').last()
  await expect(newest).toBeInViewport({ ratio: 0.95 })
  await page.locator('.sandbox-text').hover({ position: { x: 2, y: 2 } })
  await page.mouse.wheel(0, 2000)
  await expect(newest).not.toBeInViewport({ ratio: 0.95 })
  await page.keyboard.press('PageUp')
  await expect(newest).toBeInViewport({ ratio: 0.95 })
})
