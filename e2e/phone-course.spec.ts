// On a phone, the main button leads a student to the things that they can do.
import { signLink } from '../src/sharing/links/signed.ts'
import { linkToCalls, linkToPage } from './lesson-links.ts'
import { hiddenParts, PHONE, readToEnd, SMALL_PHONE, TURNED_PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })
test.beforeEach(({ page }) => page.setViewportSize(PHONE))

const button = (page, name) => page.getByRole('button', { name, exact: true })
const topOf = async (part) => (await part.boundingBox()).y

async function expectAboveFoot(page, part) {
  await expect(async () => {
    const { y, height } = await part.boundingBox()
    const bars = await page.locator('.foot, .playback').filter({ visible: true }).all()
    expect(y).toBeGreaterThanOrEqual(0)
    expect(y + height).toBeLessThanOrEqual(Math.min(...(await Promise.all(bars.map(topOf)))))
  }).toPass()
}

test('a suggestion that lies just under the foot comes into view without a press', async ({
  app,
  page,
}) => {
  await app.openLink(linkToPage('two-phase-commit', 'problem'))
  await expect(button(page, 'Crash P2 now')).toBeVisible()
  expect(await readToEnd(page)).toEqual({ presses: 0, hidesOffer: false })
  await expect(page.locator('.lesson-drawing svg')).toBeInViewport({ ratio: 0.97 })
})

test('Raft’s ring fits with its sentence, and Views adds the chart without resizing it', async ({
  app,
  page,
}) => {
  await app.openLink(linkToPage('raft-election', 'timers'))
  const parts = app.picture.locator('[role="graphics-object"]')
  const ring = app.picture.locator('[data-stage]')
  await expect(parts).toHaveCount(1)
  expect(await readToEnd(page)).toEqual({ presses: 0, hidesOffer: false })
  await expect(page.locator('.lesson-drawing svg')).toBeInViewport({ ratio: 0.99 })
  const { height } = await ring.boundingBox()
  await button(page, 'Views').click()
  await expect(parts).toHaveCount(2)
  expect((await ring.boundingBox()).height).toBeCloseTo(height, 1)
  await button(page, 'Views').click()
  await page.setViewportSize(TURNED_PHONE)
  await expect(parts).toHaveCount(2)
})

test('the rules follow their introduction, and one press skips them for a challenge and the Sandbox', async ({
  app,
  page,
}) => {
  await page.goto(`./?path=short-course${linkToPage('two-phase-commit', 'rules')}`)
  await app.settled()
  expect(await topOf(button(page, 'Skip the rules'))).toBeLessThan(await topOf(app.picture))
  const picture = await app.picture.boundingBox()
  expect(await topOf(button(page, 'Parameters'))).toBeGreaterThan(picture.y + picture.height)
  expect(await page.evaluate(hiddenParts)).toEqual([])
  await readToEnd(page)
  await expect(page.locator('.passages > text').last()).toBeInViewport()
  await button(page, 'Skip the rules').click()
  await expect(app.story).toHaveAttribute('data-last', 'true')
  await app.settled()
  expect(await readToEnd(page)).toMatchObject({ hidesOffer: false })
  await expect(page.getByRole('button', { name: /challenge/i })).toHaveCount(1)
  expect(await app.findings()).toEqual([])
  await button(page, 'Open the Sandbox').click()
  await expect(page.getByRole('main')).toHaveAttribute('data-activity', 'operations')
})

test('“Read on” stops before a practice answer repeats its question', async ({ app, page }) => {
  await app.openLink(signLink('p.raft-log@3!practice=qjesr!page=qjesr!question=qjesr'))
  await app.press('3', 'r')
  await readToEnd(page)
  await expect(app.story).toContainText('adopts the higher term, by rule 11')
  const foot = await topOf(page.locator('.foot'))
  const reason = await page.locator('.because').boundingBox()
  expect(reason.y + reason.height).toBeLessThanOrEqual(foot)
  expect(await topOf(page.locator('.premise'))).toBeGreaterThan(foot)
})

test('under a high stage, a tab brings its chart into view, and stays in view itself', async ({
  app,
  page,
}) => {
  await app.openLink(linkToCalls('raft-log', []))
  await app.tab('Timeline')
  await expect(page.locator('.timeline-place')).toBeInViewport({ ratio: 0.8 })
  await expect(page.locator('.timeline-buttons')).toBeInViewport()
})

test('the ending’s result can be read to its end, and its Sandbox says when it is paused', async ({
  app,
  page,
}) => {
  await app.open('course/end')
  await button(page, 'Run this').first().click()
  await expect(button(page, 'Read on')).toBeVisible()
  expect(await topOf(page.locator('.scene-name'))).toBeLessThan(await topOf(button(page, 'Stop')))
  await readToEnd(page)
  await expect(button(page, 'Back to the Sandbox')).toHaveClass(/solid/)
  await page.goBack()
  await page.getByRole('link', { name: 'Open the Sandbox' }).click()
  // The Sandbox has kept the scene, whose lines take the terminal from one workstation to the other.
  await expect(page.getByText(/^cat note: new \(/)).toBeVisible()
  await button(page, 'Pause').click()
  await expect(button(page, 'Back to the Sandbox')).toBeHidden()
  await button(page, 'Terminal').click()
  const prompt = page.getByRole('textbox', { name: /^Command on/ })
  await prompt.fill('ls')
  await prompt.press('Enter')
  await expect(prompt).toHaveAttribute('placeholder', /^The clock is paused/)
})

test('the terminal leaves a step’s commands in view', async ({ app, page }) => {
  await app.openLink(linkToPage('whole-system', 'caught-up'))
  await button(page, 'Terminal').click()
  await expectAboveFoot(page, app.story.locator('.step-text .told', { hasText: 'make -B' }))
  await expectAboveFoot(page, page.getByRole('textbox', { name: /^Command on/ }))
})

test('the main button leads through the conclusion of a run without a rule', async ({
  app,
  page,
}) => {
  await app.openLink(linkToPage('two-phase-commit', 'rules'))
  const why = app.picture.getByText('Why?', { exact: true }).first()
  await why.scrollIntoViewIfNeeded()
  const { x, y, width, height } = await why.boundingBox()
  await page.mouse.click(x + width / 2, y + height / 2)
  await expect(app.story).toContainText('Why is rule 2 needed?')
  await expect(button(page, 'Read on')).toBeVisible()
  await readToEnd(page)
  await expect(button(page, 'The same run with the rule')).toBeVisible()
  await expectAboveFoot(page, page.locator('.experiment-text > .told').first())
})

for (const size of [SMALL_PHONE, TURNED_PHONE])
  test(`at ${size.width} px, handing in follows a long explanation, and is in view`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(size)
    await app.openLink(
      signLink('p.lamport-clocks@1!do=2ms:delay:P1/message.1=10000!challenge=raise-a-timestamp'),
    )
    const last = page.locator('.challenge-verdict > :last-child')
    await expect(last).toContainText('To hand in')
    await expectAboveFoot(page, last)
  })

test('a mark’s number stays beside it, and off the arrow to the next machine', async ({ app }) => {
  const run = 'p.two-phase-commit@3~fanOut=parallel!do=80ms:crash:C!do=81ms:reboot:C'
  await app.openLink(signLink(`${run}!t=462165045!step=end!experiment=3`))
  const boxOf = (text) => app.picture.getByText(text, { exact: true }).first().boundingBox()
  const [mark, number] = [await boxOf('aborts'), await boxOf('4')]
  expect(Math.abs(number.y - mark.y)).toBeLessThan(number.height)
  expect(Math.abs(number.x - mark.x - mark.width)).toBeLessThan(2.5 * number.width)
})
