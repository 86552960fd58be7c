// The Rules and States tabs.
import { readFileSync } from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import { PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'
import { button } from './protocol-page.ts'

test.use({ reducedMotion: 'reduce' })

/** A rule's words lie above its button. */
const BESIDE_WORDS = { position: { x: 5, y: 10 } }
const rules = (page) => page.locator('[data-type="rule"]')
const affectedRules = (page) => page.getByLabel('Affected rules')

test('the keyboard steps by rule, and finds out why one is needed', async ({ app, page }) => {
  await app.openLesson('two-phase-commit')
  await app.tab('Rules')
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('.announcements')).toContainText('C follows rule 1.')
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('.announcements')).toContainText(/P\d follows rule \d+\./)
  await expect(page.getByRole('button', { name: /^A participant.*latest rule/ })).toBeVisible()
  expect(await app.findings()).toEqual([])

  await rules(page).first().focus()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog', { name: 'Rule 2' })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(rules(page).nth(1)).toBeFocused()
  for (const key of ['Enter', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
  await expect(app.story).toContainText('Why is rule 2 needed?')
  await expect(app.story).toBeFocused()
  await expect(affectedRules(page)).toContainText(/Rule \d+, changed:/)
  await expect(app.picture.locator('[text-decoration="line-through"]').first()).toBeVisible()
  expect(await app.findings()).toEqual([])

  await expect(button(page, 'The same run with the rule')).toBeEnabled()
  await button(page, 'The same run with the rule').press('Enter')
  await expect(button(page, 'The same run without the rule')).toBeFocused()
  await expect(affectedRules(page)).not.toContainText(/, changed:/)
  await page.goBack()
  await expect(affectedRules(page)).toContainText(/, changed:/)
})

test('a click on “Why?” needs no menu', async ({ app, page }) => {
  await app.openLesson('two-phase-commit')
  await app.tab('Rules')
  const { x, y, width, height } = await app.picture
    .getByText('Why?', { exact: true })
    .first()
    .boundingBox()
  await page.mouse.click(x + width / 2, y + height / 2)
  await expect(app.story).toContainText('Why is rule 2 needed?')
})

test('on a phone the roles stand one below the other, and the last rule opens', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PHONE)
  await app.openLesson('two-phase-commit')
  await app.tab('Rules')
  const [first, last] = [rules(page).first(), rules(page).last()]
  expect((await last.boundingBox()).x).toBe((await first.boundingBox()).x)
  await last.click(BESIDE_WORDS)
  await button(page, 'Show it happen').click()
  await expect(app.story.getByRole('heading', { level: 2 })).toHaveText(/follows rule/)
  await expect(last).toBeInViewport()
})

test('on a phone the states name their machines, and five tabs share a row with the Timeline’s buttons', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PHONE)
  await app.openLesson('two-phase-commit')
  await app.tab('States')
  await expect(app.picture.getByRole('button', { name: 'C, active', exact: true })).toBeInViewport()
  await expect(app.picture.getByRole('button', { name: 'P1, active', exact: true })).toBeVisible()
  expect(await app.findings()).toEqual([])
  const tabs = page.getByRole('group', { name: 'Picture', exact: true })
  const { height } = await tabs.boundingBox()
  await app.tab('Timeline')
  expect((await tabs.boundingBox()).height).toBe(height)
})
test('an embedded demonstration has its struck words, and so have its saved picture and its slide', async ({
  app,
  page,
}) => {
  await app.openLesson('two-phase-commit')
  await app.tab('Rules')
  await rules(page).nth(1).click(BESIDE_WORDS)
  await button(page, 'Why is it needed?').click()
  await expect(app.story).toContainText('P1 commits, but P2 and P3 abort')
  const saved = async (name) => {
    const download = page.waitForEvent('download')
    await button(page, name).click()
    return readFileSync(await (await download).path())
  }
  await button(page, 'Share').click()
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  await app.exports()
  const picture = (await saved('Save as SVG')).toString()
  expect(picture).toMatch(/line-through[^>]*>force COMMIT/)
  expect(picture).not.toContain('>Why?<')
  await page.keyboard.press('Escape')

  await app.more('Add to your lecture')
  await expect(page.getByLabel('Your lecture')).toBeVisible()
  await button(page, 'Share').click()
  await app.exports()
  const deck = unzipSync(await saved('Save PowerPoint slides'))
  expect(strFromU8(deck['ppt/slides/slide2.xml'])).toMatch(
    /descr="[^"]*Rule 2: If all vote YES, log COMMIT only after[^"]*lacks “force COMMIT/,
  )

  await page.goto(`./?embed=1${new URL(link).hash}`)
  await expect(app.story).toContainText('Why is rule 2 needed?')
  await expect(affectedRules(page)).toContainText(/Rule \d+, changed:/)
})
