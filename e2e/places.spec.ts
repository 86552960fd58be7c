// The switch between the Lesson, the Sandbox and “What if?”, on a desktop, a tablet and a phone.
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

const SIZES = { desktop: [1366, 768], tablet: [820, 1180], phone: [390, 664] }

const button = (page, name) => page.getByRole('button', { name, exact: true })

test('on a desktop, a tablet and a phone, each place is in view, and is found as it was left', async ({
  app,
  page,
}) => {
  await app.openLesson('stale-cache')
  const heading = app.story.locator('h2, .sandbox-text').first()
  const visit = async (place) => {
    await app.visit(place)
    await expect(button(page, place)).toBeInViewport({ ratio: 1 })
    if (await app.place(place).isVisible())
      await expect(app.place(place)).toHaveAttribute('aria-pressed', 'true')
    await app.settled()
    expect(await app.tooWide()).toBe(0)
    return heading.innerText()
  }
  const step = await heading.innerText()
  for (const [name, [width, height]] of Object.entries(SIZES))
    await test.step(name, async () => {
      await page.setViewportSize({ width, height })
      await expect(button(page, /^(Next|Read on)$/)).toBeInViewport({ ratio: 1 })
      const before = await visit('Sandbox')
      await app.story.getByRole('button', { name: 'W2 reads' }).click()
      await app.settled()
      const work = await heading.innerText()
      expect(work).not.toBe(before)
      expect(await app.findings()).toEqual([])
      expect(await visit('What if?')).toMatch(/^What if/)
      expect(await visit('Lesson')).toBe(step)
      expect(await visit('Sandbox')).toBe(work)
      await button(page, 'Start again').click()
      await app.settled()
      await visit('Lesson')
    })
})

test('a tablet shows a step’s suggestions and Parameters without scrolling', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 820, height: 1180 })
  await app.openLesson('two-phase-commit')
  for (const name of ['Crash P2 now', 'Next', 'Parameters'])
    await expect(button(page, name)).toBeInViewport({ ratio: 1 })
})

test('in Present, a result shows its first cause, and Escape ends a comparison first', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await openStep(app, 'two-phase-commit', 'The commit point')
  await app.story.getByRole('button', { name: 'Crash the coordinator now' }).click()
  await app.settled()
  await page.keyboard.press('p')
  const lines = app.story.getByRole('list', { name: 'Events' }).getByRole('listitem')
  await expect(lines.first()).toBeInViewport({ ratio: 1 })
  // The run retries hundreds of times, but the picture rests after the first few.
  expect(await lines.allInnerTexts()).not.toContainEqual(
    expect.stringMatching(/\d{3}\s(times|more)/),
  )
  expect((await page.getByRole('slider').boundingBox()).width).toBeGreaterThan(300)
  await expect(button(page, 'Next')).toBeDisabled()
  await page.keyboard.press('c')
  await expect(button(page.locator('header.top'), 'Stop comparing')).toBeAttached()
  await page.keyboard.press('Escape')
  await expect(button(page, 'Stop comparing')).toHaveCount(0)
  await expect(button(page, 'Exit')).toBeAttached()
})
