// Where the focus goes, and what the live regions add. src/ui/store/story/announcements.test.ts has their wording.
import { linkToLesson, linkToPage } from './lesson-links.ts'
import { expect, test } from './page.ts'
import { openSandbox } from './pointing.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

test('a fault and an answer are announced and keep the focus in the story, and the next lesson takes it', async ({
  app,
  page,
}) => {
  const announced = page.locator('.announcements[aria-live=polite]')
  const title = page.getByRole('heading', { level: 1 })
  await app.openLesson('two-phase-commit')
  await app.story
    .getByRole('button', { name: /^Crash/ })
    .first()
    .press('Enter')
  await expect(announced).toContainText(/At .* you crash/)
  await expect(announced).toContainText('Your experiment')
  await app.press('PageUp')
  await expect(app.story).toBeFocused()

  await app.open(linkToPage('two-phase-commit', 'end'))
  await app.story.locator('.choice').first().press('Enter')
  await expect(announced).toContainText('You chose:')
  await app.press('PageDown')
  await expect(app.story).toBeFocused()
  await app.press('PageDown', 'PageDown', 'PageDown')
  await app.story.getByRole('button', { name: 'Next lesson' }).press('Enter')
  await expect(title).not.toHaveText('Two-phase commit')
  await expect(title).toBeFocused()
})

/** Returns a function that gives the texts which live regions have added since its last call. A region that arrives full is silent. */
async function listen(page) {
  const quiet = () => expect(page.locator('.announcements[data-pending=true]')).toHaveCount(0)
  await quiet()
  const heard = await page.evaluateHandle(() => {
    const texts: unknown[] = []
    new MutationObserver((changes) => {
      for (const { target, addedNodes, type } of changes) {
        const element = target instanceof Element ? target : target.parentElement
        const region = element?.closest('[aria-live], [role=log], [role=status]')
        if (!region || region.getAttribute('aria-live') === 'off') continue
        const nodes = type === 'characterData' ? [target] : [...addedNodes]
        texts.push(...nodes.flatMap((node) => node.textContent.trim().split('\n')).filter(Boolean))
      }
    }).observe(document.body, { childList: true, characterData: true, subtree: true })
    return texts
  })
  return async () => {
    await quiet()
    return heard.evaluate((texts) => texts.splice(0))
  }
}

test('a level’s outcome is heard once, and neither leaving it nor Undo repeats an old result', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'whole-system')
  const heard = await listen(page)
  const hearAfter = async (name) => {
    await page.getByRole('button', { name }).first().click()
    await app.settled()
    return heard()
  }
  const build = await hearAfter('Run the build')
  expect(build).toContain('“make -B” succeeds.')
  expect(build.filter((text) => text.includes('cc -c main.c'))).toHaveLength(1)
  const inside = await hearAfter(/^Look inside/)
  const outcome = await page
    .getByRole('list', { name: 'So far' })
    .locator('li')
    .last()
    .textContent()
  expect.soft(inside.filter((text) => text === outcome)).toHaveLength(1)
  expect.soft(await hearAfter(/^Back to/)).toEqual(['You are no longer looking inside.'])
  await page.getByLabel('Command on W1').fill('echo draft > note')
  await page.keyboard.press('Enter')
  await app.settled()
  const saving = (await heard()).join('\n')
  expect(saving).toMatch(/\$ echo/)
  expect(saving).not.toMatch(/make|cc -c/)
  expect.soft(await hearAfter('Undo')).toEqual([expect.stringMatching(/^Undone: you type echo/)])
  expect(await hearAfter('Start again')).toEqual(['The Sandbox starts again.'])
})

test('a solved challenge has one verdict', async ({ app, page }) => {
  await app.open(linkToLesson('lost-reply', { isChallenge: true }))
  const heard = await listen(page)
  await page.getByRole('button', { name: 'Show me' }).click()
  await expect(page.locator('.challenge-verdict')).toHaveAttribute('data-met', 'true')
  await app.settled()
  const solving = await heard()
  expect(solving.filter((text) => /solved|violated/i.test(text))).toEqual([
    expect.stringMatching(/^Solved\. 1 of 1 fault used\./),
  ])
})

test('a changed value announces its card’s result alone, and a fault beside the card its own', async ({
  app,
  page,
}) => {
  await app.open(linkToPage('how-much-of-the-wire', 'idle'))
  await app.settled()
  await app.story.getByRole('button', { name: 'Parameters', exact: true }).click()
  const slider = app.story.getByRole('slider').first()
  await slider.focus()
  await app.settled()
  const heard = await listen(page)
  await slider.press('ArrowRight')
  await expect(page.locator('.parameter-card')).toHaveAttribute('data-progress', /whole|stopped/)
  await app.settled()
  expect(await heard()).toEqual([expect.stringMatching(/: (from .* to|stays at|.*as before)/)])
  await app.story.focus()
  await app.press('x')
  await page.getByRole('dialog').locator('.act').first().click()
  await page.getByRole('button', { name: /^Crash it/ }).click()
  await app.settled()
  expect(await heard()).toContainEqual(expect.stringMatching(/^Your experiment/))
})

test('a lesson’s page is heard without its terminal’s output', async ({ app, page }) => {
  await app.openLesson('whole-system')
  const heard = await listen(page)
  await app.press('PageDown')
  await app.settled()
  await expect(page.getByRole('log').first()).toContainText('$ echo')
  expect((await heard())[0]).toBe(`${await page.locator('.step-text h2').textContent()}.`)
})
