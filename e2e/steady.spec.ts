// Every frame after an action has the stage, with each machine where it was.
import type { Page } from '@playwright/test'
import { PHONE } from './lessons/phone.ts'
import { choose, openMenu } from './menu.ts'
import { expect, test } from './page.ts'

declare global {
  interface Window {
    layouts?: Set<string>
  }
}

/** Notes where the machines of the stage are in every frame, until the result is read. */
async function watchMachines(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(() => {
    const layouts = new Set<string>()
    window.layouts = layouts
    const note = (): void => {
      if (window.layouts !== layouts) return
      const machines = document.querySelectorAll('[data-machine] > rect')
      const boxes = [...machines].map((each) => {
        const { x, y, width, height } = each.getBoundingClientRect()
        return [x, y, width, height].map(Math.round).join()
      })
      layouts.add(boxes.join(' '))
      requestAnimationFrame(note)
    }
    note()
  })
  return () =>
    page.evaluate(() => {
      const seen = [...window.layouts]
      delete window.layouts
      return seen
    })
}

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference', keepsApp: true })

const button = (page, name) => page.getByRole('button', { name, exact: true })

/** Waits for the new run, and lets a few frames of its motion pass. */
async function runHasArrived(app): Promise<void> {
  await app.whole()
  await app.page.evaluate(async () => {
    for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame)
  })
}

async function crash(app, machine): Promise<void> {
  await openMenu(app.page, machine)
  await choose(app.page, 'Crash it')
  await runHasArrived(app)
}

async function undo(app): Promise<void> {
  await button(app.page, 'Undo').click()
  await runHasArrived(app)
}

async function expectOneLayout(layouts): Promise<void> {
  const [first, ...others] = await layouts()
  expect(first.split(' ').length).toBeGreaterThan(2)
  expect(others).toEqual([])
}

test('on the page and in Present, two faults and their Undo leave the machines in place', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  for (const isPresented of [false, true]) {
    if (isPresented) await page.keyboard.press('p')
    await runHasArrived(app)
    const layouts = await watchMachines(page)
    for (const machine of ['P2', 'C']) await crash(app, machine)
    for (const _ of [1, 2]) await undo(app)
    await expect(
      app.story.getByRole('heading', { name: 'The atomic commit problem' }),
    ).toBeVisible()
    await expectOneLayout(layouts)
  }
})

test('in the Sandbox, an operation, a fault and Undo leave the machines in place', async ({
  app,
  page,
}) => {
  await app.openLesson('raft-election')
  await button(page, 'Sandbox').click()
  await runHasArrived(app)
  const layouts = await watchMachines(page)
  await app.story.getByRole('group', { name: 'Ask now' }).getByRole('button').first().click()
  await runHasArrived(app)
  await crash(app, 'S2')
  for (const _ of [1, 2]) await undo(app)
  await expect(button(page, 'Undo')).toBeDisabled()
  await expectOneLayout(layouts)
})

test('a typed line enters the Sandbox, and moves neither the machines nor the terminal', async ({
  app,
  page,
}) => {
  await app.openLesson('whole-system')
  const prompt = page.getByLabel('Command on W1')
  const terminal = page.getByRole('region', { name: 'Terminal on W1' })
  const box = await terminal.boundingBox()
  const layouts = await watchMachines(page)
  await prompt.fill('echo hello > note')
  await prompt.press('Enter')
  await expect(button(page, 'Sandbox')).toHaveAttribute('aria-pressed', 'true')
  await expect(prompt).toBeFocused()
  await runHasArrived(app)
  await prompt.blur()
  await crash(app, 'F1')
  await undo(app)
  expect(await terminal.boundingBox()).toEqual(box)
  await expectOneLayout(layouts)
})

test('on a phone, commands leave the machines in place, and a letter on an old line goes to the prompt', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PHONE)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await app.openLesson('whole-system')
  const prompt = page.getByLabel('Command on W1')
  await app.openControls()
  const layouts = await watchMachines(page)
  await button(page, 'Terminal').click()
  const { y: promptTop } = await prompt.boundingBox()
  for (const line of ['echo one > note', 'crash F1', 'make']) {
    await prompt.fill(line)
    await prompt.press('Enter')
    await runHasArrived(app)
  }
  await expectOneLayout(layouts)
  expect((await prompt.boundingBox()).y).toBeCloseTo(promptTop, -1)
  const bottomOf = async (part) => part.evaluate((each) => each.getBoundingClientRect().bottom)
  // Safari would zoom in on smaller type.
  await expect(prompt).toHaveCSS('font-size', '16px')
  // On iOS and Android, the keyboard shrinks only the visual viewport. Headless Chromium has no keyboard to do that.
  expect(await bottomOf(prompt)).toBeGreaterThan(340)
  await page.evaluate(() => {
    Object.defineProperty(visualViewport, 'height', { value: 340, configurable: true })
    visualViewport.dispatchEvent(new Event('resize'))
  })
  await prompt.fill('ls')
  await prompt.press('Enter')
  await runHasArrived(app)
  expect(await bottomOf(prompt)).toBeLessThanOrEqual(340)
  await expect(prompt).toBeFocused()
  await page.evaluate(() => delete visualViewport.height)
  // Some browsers within apps shrink the window instead.
  await page.setViewportSize({ ...PHONE, height: 340 })
  const bar = await page.locator('.playback').boundingBox()
  await expect.poll(() => bottomOf(prompt)).toBeLessThanOrEqual(bar.y)
  await expect(prompt).toBeInViewport({ ratio: 1 })
  await page.setViewportSize(PHONE)
  await page.getByRole('log').getByRole('button').last().focus()
  await page.keyboard.type('cat')
  await expect(prompt).toHaveValue('cat')
  await app.visit('Lesson')
  await expect(prompt).toBeHidden()
})
