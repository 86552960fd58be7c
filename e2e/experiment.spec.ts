// Experiments: the user's own faults and parameters, played to their result and explained.
import { linkToPage } from './lesson-links.ts'
import { choose, openMenu } from './menu.ts'
import { type AppPage, expect, test } from './page.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

const heading = (app: AppPage) => app.story.getByRole('heading', { level: 2 })
const button = (app: AppPage, name: string | RegExp) => app.story.getByRole('button', { name })
const nextButton = (app: AppPage) => button(app, /^Next$/)

/** The step at which C has logged COMMIT. */
const openDecision = (app: AppPage) => app.openLink(linkToPage('two-phase-commit', 'instant'))

async function crash(app: AppPage, machine: string) {
  await openMenu(app.page, machine)
  await choose(app.page, 'Crash it')
}

test('a fault plays to its result, whose verdict waits for the picture, and the next move is one button', async ({
  app,
  page,
}) => {
  await openDecision(app)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.keyboard.press(']')
  // Every state of the panel on the way, with the time on the clock.
  await app.story.evaluate((panel) => {
    window.seen = []
    new MutationObserver(() =>
      window.seen.push({
        step: panel.querySelector('[data-experiment-step]')?.dataset.experimentStep,
        title: panel.querySelector('h2')?.textContent,
        hasVerdict: panel.querySelector('.plain-fold') !== null,
        time: document.querySelector('[role="timer"]').textContent,
      }),
    ).observe(panel, { subtree: true, childList: true, characterData: true })
  })
  await crash(app, 'P2')
  await expect(nextButton(app)).toBeDisabled({ timeout: 60_000 })
  const seen = (await page.evaluate('window.seen')).filter(({ step }) => step)
  const result = seen.at(-1)
  expect(result.hasVerdict).toBe(true)
  expect(new Set(seen.map(({ step }) => step)).size).toBe(Number(result.step))
  for (const { title, hasVerdict, time } of seen) {
    expect(title).toBeTruthy()
    if (hasVerdict || title === result.title) expect(time).toBe(result.time)
  }
  await expect(page.locator('.cause-marks text')).toHaveCount(0)
  await app.unfoldAccount()
  const causes = app.story.getByRole('list', { name: 'Events' }).getByRole('listitem')
  await expect(page.locator('.cause-marks text').last()).toHaveText(`${await causes.count()}`)

  await page.emulateMedia({ reducedMotion: 'reduce' })
  await button(app, /^Restart P2$/).click()
  await expect(app.story).toContainText('Your faults and repairs (2)')
  await app.settled()
  await button(app, 'Undo').click()
  await expect(heading(app)).toHaveText(result.title)
})

for (const [mode, width, height] of [
  ['laptop', 1366, 768],
  ['presentation', 1280, 720],
  ['phone', 390, 664],
] as const)
  test(`${mode}: the result fits, and the story can be resumed`, async ({ app, page }) => {
    await page.setViewportSize({ width, height })
    await openDecision(app)
    const title = await heading(app).textContent()
    if (mode === 'presentation') await app.press('p')
    await crash(app, 'P2')
    await expect(app.story).toContainText('Your experiment ·')
    await app.settled()
    const text = page.locator('.step-text')
    const count = Number(await text.getAttribute('data-experiment-steps'))
    if (mode === 'presentation') {
      await expect(app.story).toContainText(/1 of \d.*What will happen\?/)
      for (let step = 1; step < count; step++) await app.press('PageDown')
    }
    await expect(app.story).toContainText('Your experiment · Result')
    await expect(button(app, 'Back to the lesson')).toBeInViewport({ ratio: 0.99 })
    expect(await app.tooWide()).toBe(0)
    if (mode !== 'phone') {
      expect(await text.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
      await expect(button(app, /^Restart P2$/)).toBeInViewport({ ratio: 0.99 })
    }
    expect(await app.findings()).toEqual([])
    await button(app, 'Back to the lesson').click()
    await expect(heading(app)).toHaveText(title)
  })

test('a menu that opens while the page is entering full screen stays in front', async ({
  app,
  page,
}) => {
  await openDecision(app)
  await openMenu(page, 'P2')
  await page.evaluate(() => document.documentElement.requestFullscreen())
  await choose(page, 'Crash it')
  await expect(app.story).toContainText('Your experiment ·')
  await page.evaluate(() => document.exitFullscreen())
})

test('a message of the picture is dropped by keyboard, and the experiment outlasts a reload and the story', async ({
  app,
  page,
}) => {
  await openDecision(app)
  const dialog = await openMenu(page, /^YES from P2 to C/)
  await expect(dialog.getByRole('button', { name: 'Drop it' })).toBeFocused()
  await page.keyboard.press('Enter')
  await app.unfoldAccount()
  await expect(app.story).toContainText('YES from P2 to C is lost')
  await app.settled()
  const count = await page.locator('.step-text').getAttribute('data-experiment-steps')
  await expect(page).toHaveURL(new RegExp(`!experiment=${count}!.*rows=plain-account`))
  const screen = () =>
    Promise.all(
      ['.step-text', 'svg[data-highlights]'].map((part) => page.locator(part).textContent()),
    )
  const before = await screen()
  await page.reload()
  await app.settled()
  expect(await screen()).toEqual(before)

  // The notice and the things to try both lead back to it.
  const title = await heading(app).textContent()
  for (const keys of [[], ['PageDown', 'i']]) {
    await button(app, 'Back to the lesson').click()
    await expect(page.getByText('You have left your experiment.')).toBeVisible()
    await expect(app.story).not.toContainText('Your experiment ·')
    await app.press(...keys)
    await (keys.length > 0 ? app.story : page)
      .getByRole('button', { name: 'Back to your experiment' })
      .click()
    await expect(heading(app)).toHaveText(title)
    await expect(page).toHaveURL(/!experiment=/)
  }
})

test('Earlier scrolls, a line of the list moves the cursor under the same headline, and a fold opens', async ({
  app,
  page,
}) => {
  await openDecision(app)
  await crash(app, 'P2')
  await expect(nextButton(app)).toBeDisabled()
  await app.settled()
  const clock = page.getByRole('timer')
  const [headline, end] = [await heading(app).textContent(), await clock.textContent()]
  const messages = (hasText: string) => app.picture.locator('[data-type="message"]', { hasText })
  await expect(messages('UPDATE')).toHaveCount(0)
  await app.picture.getByRole('button', { name: 'Show earlier events' }).click()
  await expect(messages('UPDATE').first()).toBeVisible()
  await expect(clock).toHaveText(end)

  await app.unfoldAccount()
  await button(app, /^P2 crashes/).click()
  await expect(clock).not.toHaveText(end)
  await expect(app.story.locator('.event-list > [aria-current]')).toContainText('P2 crashes')
  await expect(heading(app)).toHaveText(headline)

  await app.open(linkToPage('message-exchange', 'received'))
  await expect(heading(app)).toHaveText('The server calls Reply')
  await app.settled()
  await crash(app, 'S')
  const fold = app.picture.getByRole('button', { name: 'Show each repeat of REQUEST' })
  await fold.click()
  await expect(fold).toBeHidden()
  await expect(messages('REQUEST')).toHaveCount(6)
})

test('the story’s parameters come first and say why, and no fold hides a change', async ({
  app,
}) => {
  await openDecision(app)
  await button(app, 'Parameters').click()
  const more = button(app, 'More parameters')
  const participants = app.story.getByRole('slider', { name: /^Participants(?! that)/ })
  const readers = app.story.getByRole('slider', { name: /^Participants that only read/ })
  await expect(readers).toBeVisible()
  await expect(participants).toBeHidden()
  await more.press('Enter')
  await participants.fill('5')
  await expect(app.story).toContainText('1 changed')
  await more.press('Enter')
  await expect(more).toHaveAttribute('aria-expanded', 'false')
  await expect(app.story.getByRole('slider', { name: /forced write/ })).toBeHidden()
  await participants.fill('3')
  await expect(app.story).toContainText('unchanged')
  await expect(participants).toBeVisible()
  await readers.fill('2')
  await expect(app.story).toContainText('1 changed')
  await button(app, 'Explain').click()
  await app.settled()
  await expect(app.story).toContainText('has nothing to commit or undo')
  await button(app, /^Undo Participants/).click()
  await expect(app.story.locator('.kept-values')).toHaveCount(0)
})

test('a long result is not clipped by the buttons below it', async ({ app }) => {
  await app.open(
    's=1p.token-site@5~lossPercent=0~sites=4!do=21.322433ms:lose:R2.site/letter1/TOKEN-ACK.1!do=73.894467ms:lose:R3.site/letter2/BROADCAST.1!t=76472749!step=one-packet!experiment=5!print=e4ec.afc9.po2259',
  )
  await expect(button(app, 'Undo')).toBeVisible()
  await app.settled()
  while (await nextButton(app).isEnabled()) await app.press('PageDown')
  await expect(app.story.getByRole('list', { name: 'Events' })).toBeInViewport({ ratio: 1 })
  await expect(button(app, 'Back to the lesson')).toBeInViewport({ ratio: 1 })
})
