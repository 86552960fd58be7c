// An embed far down a course page, whose reader is typing at the top.
import { signLink } from '../src/sharing/links/signed.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

const PAGE = 'p.two-phase-commit@3!page=instant'
/** Each link, with something that it opens. */
const LINKS = [
  [signLink(`${PAGE}!pane=try`), '.all-suggestions'],
  [
    signLink('p.two-phase-commit@3!t=0!whatif=crash!window=60ms:crash:C'),
    'li[aria-current=true] .map-line',
  ],
  [signLink('p.whole-system@2!do=0ns:type:W1:ls!t=90000000!topic=command$201'), '.level-title'],
  [signLink('p.repair-counter@1!t=200000000!view=code'), '.cm-content'],
  ['#editor', '.editor-code'],
]

async function embed(page, link) {
  const body = `<!doctype html><input autofocus><div style="height: 3000px"></div>
    <iframe src="./?embed=1${link}" width="960" height="540"></iframe>`
  await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('./course')
  return page.frameLocator('iframe')
}

test('no link scrolls the host or takes its focus', async ({ page }) => {
  for (const [link, opened] of LINKS) {
    const frame = await embed(page, link)
    await expect(frame.locator(opened).first()).toBeAttached()
    const host = await page.evaluate(async () => {
      await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
      return [scrollY, document.activeElement.tagName]
    })
    expect.soft(host, link).toEqual([0, 'INPUT'])
  }
})

test('a link within the frame adds nothing to the host’s history', async ({ page }) => {
  const frame = await embed(page, signLink('p.paxos@1!page=lesson-takeaway'))
  const entries = await page.evaluate(() => history.length)
  await frame.locator('.exercise-link').first().click()
  await expect(frame.locator('.cm-content')).toBeAttached()
  expect(await page.evaluate(() => history.length)).toBe(entries)
})
