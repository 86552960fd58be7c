// A round of practice, alone and in class.
import { linkToPage } from './lesson-links.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

const click = (page, name) => page.getByRole('button', { name }).click()

test('a lecturer opens a round from the takeaway, goes through it with a remote, and prints it', async ({
  app,
  page,
}) => {
  const scripts: string[] = []
  page.on('request', (request) => scripts.push(request.url()))
  const pools = () => new Set(scripts.filter((url) => url.includes('/two-phase-commit-'))).size
  await app.openLink(linkToPage('two-phase-commit'))
  // So far only the lesson's document has been loaded.
  expect(pools()).toBe(1)
  await click(page, 'Practise')
  await expect(app.story).toContainText('Practice: question 1 of 5')
  await app.settled()
  expect(pools()).toBe(2)
  expect(await app.findings()).toEqual([])
  await expect(page).toHaveURL(/practice=(q\w{4},){4}q\w{4}!page=/)

  await click(page, 'Present')
  const titles: string[] = []
  for (let number = 1; number <= 5; number++) {
    await expect(app.story).toContainText(`question ${number} of 5`)
    await expect(page.locator('.choice.right')).toHaveCount(0)
    titles.push(`${number}. ${await app.story.locator('h2').textContent()}`)
    await app.press('PageDown')
    await expect(page.locator('.choice.right')).toHaveCount(1)
    await app.press('PageDown')
  }
  await expect(app.story).toContainText('That was the last question.')
  await expect(page.getByRole('button', { name: 'Another round' })).toBeInViewport()
  await expect(page.locator('.picture-place')).toBeHidden()
  await page.keyboard.press('Escape')

  await page.evaluate(() => {
    window.print = () => undefined
  })
  await page.keyboard.press('s')
  await app.exports()
  const handout = page.locator('.handout')
  await click(page, 'Print a handout')
  await expect(handout.locator('h2')).toHaveText(titles)
  await expect(handout.locator('section > svg')).toHaveCount(5)
  await expect(handout.locator('strong')).toHaveCount(0)
  await page.getByLabel('Answers', { exact: true }).check()
  await click(page, 'Print a handout')
  await expect(handout.locator('strong')).toHaveCount(5)
  await expect(handout).toContainText('Answer to question 5')
})
