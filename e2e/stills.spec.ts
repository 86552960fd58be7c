// What a link shows before any bundle has arrived. Only a build with the pages of text has stills.
import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { stillFile } from '../src/ui/site/still/still-file.ts'
import { linkToCalls, linkToLecture, linkToLesson, linkToPage } from './lesson-links.ts'
import { PHONE } from './lessons/phone.ts'
import { expect, holdBack, test } from './page.ts'
import { decodeLink, encodeLink, library, libraryDocument, recordPages } from './product.ts'

const ID = 'two-phase-commit'
const WIDE = { width: 1366, height: 768 }
const STEP = linkToPage(ID, 'instant')
const QUESTION = linkToPage(ID, 'end')
const ANSWER = linkToPage(ID, 'end', { isAnswer: true })

test.use({ reducedMotion: 'reduce' })

/** Opens an address while all bundles are held back. The result lets them pass. */
async function openEarly(
  page: Page,
  address: string,
  end?: Parameters<typeof holdBack>[2],
): Promise<() => void> {
  // A locator looks only into an open shadow root.
  await page.addInitScript(() => {
    const attach = Element.prototype.attachShadow
    Element.prototype.attachShadow = function () {
      return attach.call(this, { mode: 'open' })
    }
  })
  const release = await holdBack(page, /\.js$/, end)
  await page.goto(`./${address}`, { waitUntil: 'commit' })
  return release
}

/** The words of a screen without its links to other lessons, and its picture's place on a page that is not scrolled. */
async function contentOf(screen: Locator): Promise<{ words: string[]; place: number[] }> {
  const picture = screen.locator('svg.self-styled')
  await expect(picture).toBeVisible()
  const { x, y, width, height } = await picture.boundingBox()
  const scrolled = await screen.evaluate((each) => each.scrollTop)
  const text = '.step-text :is(h2, h3, .told:not(:has(> a)), .choice)'
  const parts = screen.locator(`svg.self-styled text, ${text}`)
  return { words: await parts.allTextContents(), place: [x, y + scrolled, width, height] }
}

/** Runs in the page. Notes what the reader sees, whenever a frame differs from the one before. */
function filmFrames(): void {
  window.film = []
  const note = (): void => {
    const has = (selector: string): boolean => document.querySelector(selector) !== null
    const live = has('.lesson-drawing svg text') && document.querySelector('.step-text h2')
    const seen = has('.still:not([hidden])') ? 'still' : (live?.textContent ?? 'no picture')
    if (seen !== window.film.at(-1)) window.film.push(seen)
    requestAnimationFrame(note)
  }
  note()
}

for (const [name, link, viewport] of [
  ['a lesson’s start on a phone', linkToLesson(ID), PHONE],
  ['a question on a phone', QUESTION, PHONE],
  ['an answer in a wide window', ANSWER, WIDE],
  ['a shell’s step on a phone', linkToPage('whole-system', 'make'), PHONE],
  ['a shell’s takeaway in a wide window', linkToPage('whole-system'), WIDE],
] as const)
  test(`the still of ${name} is the live page, which replaces it in one frame`, async ({
    app,
    page,
  }) => {
    await page.setViewportSize(viewport)
    const release = await openEarly(page, link)
    const still = await contentOf(page.locator('.still-screen'))
    const title = await page.locator('.still h2').textContent()
    await page.evaluate(filmFrames)
    release()
    await app.settled()
    await expect.poll(() => page.evaluate('film')).toEqual(['still', title])
    const live = await contentOf(page.locator('.lesson-screen'))
    expect(still.words).toEqual(live.words)
    for (const [i, px] of still.place.entries())
      expect(Math.abs(px - live.place[i]), `${still.place} and ${live.place}`).toBeLessThan(8)
  })

test('the still of a step that looks inside a message stays until the Timeline has loaded', async ({
  app,
  page,
}) => {
  const release = await holdBack(page, /\/timeline-[\w-]{8}\.js$/)
  await page.goto(`./${linkToPage('whole-system', 'inside-message')}`)
  await app.whole()
  await expect(page.locator('.still')).toBeVisible()
  release()
  await expect(page.locator('.still')).toHaveCount(0)
  await expect(page.locator('.timeline')).toBeVisible()
})

test('every page of the library has a still, and only an answer’s has a verdict', () => {
  for (const { id } of library) {
    const pages = [{ kind: 'start', link: linkToLesson(id) }, ...recordPages(libraryDocument(id))]
    for (const { kind, link } of pages) {
      const markup = readFileSync(`dist/${stillFile(link)}`, 'utf8')
      expect(markup.match(/data-link="(.*?)"/)[1]).toBe(link)
      expect(markup.match(/class="self-styled"/g), link).toHaveLength(2)
      expect(markup.match(/\{(metric|switch|rule):|Simulating…|\bNaN\b/)?.[0], link).toBeUndefined()
      const hasVerdict = /The answer<\/h2>|class="(because|tag)"/.test(markup)
      expect(hasVerdict, link).toBe(kind === 'answer')
    }
  }
})

test('the offline store and the single file have no stills', () => {
  expect(readFileSync('dist/sw.js', 'utf8')).not.toContain('stills/')
  expect(readFileSync('dist/one-machine.html', 'utf8').includes('showStill')).toBe(false)
})

const { state } = decodeLink(STEP)
const withInputs = (change: object): string =>
  encodeLink({ ...state, page: undefined, inputs: { ...state.inputs, ...change } })

for (const [name, address] of [
  ['a fault', withInputs({ interventions: [{ time: 2e7, action: 'crash', target: 'P1' }] })],
  ['another seed', withInputs({ seed: 2 })],
  ['a Sandbox’s values', linkToCalls(ID, [])],
  ['a teacher’s lecture', linkToLecture('Week 3', [ID, 'paxos'])],
  ['an embed', `?embed=1${STEP}`],
])
  test(`a link with ${name} has no still, and says what it waits for`, async ({ app, page }) => {
    const release = await holdBack(page, /\/runtime-[\w-]{8}\.js$/)
    await page.goto(`./${address}`, { waitUntil: 'commit' })
    await expect(page.getByText('Loading “Two-phase commit”…')).toBeVisible()
    await expect(page.getByText('once the simulator has arrived')).toBeVisible()
    await expect(page.locator('.still')).toHaveCount(0)
    release()
    await app.settled()
  })

for (const [name, answer] of [
  ['is missing', { status: 404, body: '' }],
  ['is another link’s', { path: `dist/${stillFile(ANSWER)}` }],
] as const)
  test(`a link whose still ${name} shows no picture before its own`, async ({ page }) => {
    await page.route('**/stills/**', (route) => route.fulfill(answer))
    const answered = page.waitForResponse('**/stills/**')
    const release = await holdBack(page, /\/runtime-[\w-]{8}\.js$/)
    await page.goto(`./${QUESTION}`, { waitUntil: 'commit' })
    await answered
    await expect(page.getByText('Loading “Two-phase commit”…')).toBeVisible()
    await page.evaluate(filmFrames)
    release()
    await expect(page.getByRole('button', { name: 'Reveal' })).toBeVisible()
    const film = await page.evaluate('film')
    expect(film[0]).toBe('no picture')
    expect(film).not.toContain('still')
  })

for (const [system, chosen] of [
  ['dark', null],
  ['dark', 'light'],
] as const)
  test(`a still has the ${chosen ?? system} theme of the live page`, async ({ app, page }) => {
    await page.emulateMedia({ colorScheme: system })
    if (chosen)
      await page.addInitScript((its) => localStorage.setItem('one-machine.theme', its), chosen)
    const release = await openEarly(page, `${ID}.lesson.html${STEP}`)
    const colours = (): Promise<string[]> =>
      page
        .locator('.self-styled > rect, .step-text .keyword')
        .evaluateAll((all) =>
          all.map((each) => getComputedStyle(each)).map((its) => its.fill + its.color),
        )
    await expect(page.locator('.still-screen')).toBeVisible()
    await expect(page.locator('html')).toHaveAttribute('data-theme', chosen ?? system)
    const still = await colours()
    expect(new Set(still).size).toBeGreaterThan(1)
    release()
    await app.settled()
    expect(await colours()).toEqual(still)
  })

for (const [name, press] of [
  ['Next', (page: Page) => page.locator('.still .next').click()],
  ['PageDown', (page: Page) => page.keyboard.press('PageDown')],
] as const)
  test(`a press of ${name} on a still turns one page`, async ({ app, page }) => {
    const release = await openEarly(page, STEP)
    await expect(page.locator('.still').getByText('Step 3 of 9')).toBeVisible()
    await press(page)
    await expect(page.getByText('Next will follow')).toBeVisible()
    release()
    await app.settled()
    await expect(app.story.getByText('Step 4 of 9')).toBeVisible()
  })

for (const [name, choose] of [
  ['a click', (page: Page) => page.locator('.still .choice').first().click()],
  ['a number key', (page: Page) => page.keyboard.press('1')],
] as const)
  test(`a choice by ${name} on a still is kept, and Reveal judges it`, async ({ app, page }) => {
    const release = await openEarly(page, QUESTION)
    await expect(page.locator('.still-screen')).toBeVisible()
    await choose(page)
    await expect(page.locator('.still .choice').first()).toHaveClass(/mine/)
    await page.locator('.still .next').click()
    release()
    await expect(app.story.getByRole('button', { name: /^1.*wrong$/ })).toBeVisible()
  })

test('a still stays readable if the download fails, and offers to reload', async ({
  app,
  page,
}) => {
  const release = await openEarly(page, STEP, (route) => route.abort())
  await expect(page.locator('.still-screen')).toBeVisible()
  release()
  await expect(page.locator('.still').getByText('could not be loaded')).toBeVisible()
  await expect(page.locator('.still').getByText('Step 3 of 9')).toBeVisible()
  await page.unrouteAll()
  await page.locator('.still').getByText('Reload').click()
  await app.settled()
  app.complaints.length = 0
})

test('a still that reports a lost bundle gives way to the keyboard', async ({ page }) => {
  const release = await openEarly(page, STEP)
  await expect(page.locator('.still-screen')).toBeVisible()
  await page.route(/\/runtime-[\w-]{8}\.js$/, (route) => route.abort())
  release()
  await expect(page.getByText('The lesson player could not be loaded')).toBeAttached()
  await expect(page.locator('.still').getByText('could not be loaded')).toBeVisible()
  await page.keyboard.press('Tab')
  await expect(page.locator('.still')).toHaveCount(0)
})

test('a still gives way to the gallery, which the keyboard can reach under it', async ({
  page,
}) => {
  const release = await holdBack(page, /\/diagram-[\w-]{8}\.js$/)
  await page.goto(`./${STEP}`, { waitUntil: 'commit' })
  await expect(page.locator('.still')).toBeVisible()
  await page.getByRole('link', { name: 'One Machine, all lessons' }).press('Enter')
  await expect(page.locator('.still')).toHaveCount(0)
  release()
})
