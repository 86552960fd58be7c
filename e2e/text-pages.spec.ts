// The pages of text, which only a build with thumbnails has.
import { Parser } from 'htmlparser2'
import { FINAL_SLASH } from '../scripts/vite/content-policy.ts'
import { PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'
import { activeSteps, corpus, decodeLink, library, libraryDocument, searchable } from './product.ts'

const AS_TEXT = { name: 'Read this lesson as text' }

function read(html) {
  const page = { ids: [], links: [], tags: new Set(), hasStyles: false }
  new Parser({
    onopentag(name, { id, href, style }) {
      page.tags.add(name)
      page.hasStyles ||= style !== undefined
      if (id !== undefined) page.ids.push(id)
      if (href !== undefined) page.links.push(href)
    },
  }).end(html)
  return page
}

/** The links to the live page lead to the start, to each step and answer in order, and to each experiment. */
function expectLiveLinks(document, hashes) {
  const links = hashes.map((hash) => decodeLink(hash).state)
  for (const [i, link] of links.entries())
    expect(link?.inputs, hashes[i]).toMatchObject({
      scenario: document.id,
      revision: document.revision,
    })
  const pages = activeSteps(document).flatMap(({ id: step, ask: question }) =>
    question
      ? [
          { step, question },
          { step, question, isAnswer: true },
        ]
      : { step },
  )
  if (document.takeaway.picture) pages.push({ step: 'lesson-takeaway' })
  expect(
    links.slice(1, pages.length + 1).map(({ page }) => page),
    document.id,
  ).toEqual(pages)
  const suggestions = document.notes.questions.flatMap(({ suggestion }) => suggestion ?? [])
  const experiments = links.slice(pages.length + 1)
  expect(experiments, document.id).toHaveLength(suggestions.length)
  const defaults = Object.fromEntries(document.switches.map((each) => [each.key, each.default]))
  for (const [i, { set, label }] of suggestions.entries()) {
    const { parameters, interventions } = experiments[i].inputs
    if (set)
      expect.soft({ ...defaults, ...parameters }, `${document.id}: ${label}`).toMatchObject(set)
    else expect.soft(interventions, `${document.id}: ${label}`).not.toEqual([])
  }
}

const lettersOf = (text) => text.replace(/[^\p{L}\d]/gu, '')

/** Whatever the search may quote stands between its anchor and the end of that section. */
function expectQuotesInPlace(id, html) {
  const prose = html.replace(/<svg.*?<\/svg>/gs, '')
  const { notes } = searchable.find((record) => record.id === id)
  const misplaced = notes.filter(({ text, anchor }) => {
    const [section = ''] = prose.match(new RegExp(` id="${anchor}".*?</section>`, 's')) ?? []
    const letters = lettersOf(section.replace(/<[^>]*>|&[^;\s]*;/g, ''))
    return anchor && !text.split('…').every((part) => letters.includes(lettersOf(part)))
  })
  expect.soft(misplaced, id).toEqual([])
}

test('every released anchor of the pages of text is still there', async ({ request }) => {
  expect(corpus('anchors')).not.toEqual([])
  for (const { path, anchors } of corpus('anchors')) {
    const { ids } = read(await (await request.get(path)).text())
    expect.soft(ids, path).toEqual(expect.arrayContaining(anchors))
  }
})

test('every link and anchor of the pages of text leads somewhere', async ({ request, baseURL }) => {
  const contents = `${baseURL}lessons/`
  const found = new Set([contents])
  const titles = new Set()
  const successors = new Map()
  for (const address of found) {
    const response = await request.get(address)
    expect(response.status(), address).toBe(200)
    if (!address.startsWith(contents) || !address.endsWith('/')) continue
    const html = await response.text()
    const { ids, links, tags, hasStyles } = read(
      html.replace(`<script>${FINAL_SLASH}</script>`, ''),
    )
    titles.add(html.match(/og:title" content="(.+?)"/)[1])
    // The content policy would refuse any other script, and any style.
    expect(tags.has('script') || hasStyles, address).toBe(false)
    expect(html.match(/\{(metric|switch|rule):|Simulating…|\bNaN\b/)?.[0], address).toBeUndefined()
    expect(ids, address).toEqual([...new Set(ids)])
    expect(
      links.filter((link) => link[0] === '#' && !ids.includes(link.slice(1))),
      address,
    ).toEqual([])
    const document = libraryDocument(address.slice(contents.length, -1))
    const urls = links.map((link) => new URL(link, address))
    const own = urls.filter(({ href }) => href.startsWith(baseURL))
    // The readings are on other sites, which a test does not visit.
    expect(urls.filter((url) => !own.includes(url)).map(String), address).toEqual(
      document?.notes.readings.flatMap(({ url }) => (url ? new URL(url).href : [])) ?? [],
    )
    for (const { origin, pathname } of own) found.add(origin + pathname)
    const live = own.filter(({ origin, pathname, hash }) => origin + pathname === baseURL && hash)
    if (!document) continue
    const returns = live.slice(1).map(({ searchParams }) => searchParams.get('text'))
    expect(ids, address).toEqual(expect.arrayContaining(returns))
    expectLiveLinks(
      document,
      live.map(({ hash }) => hash),
    )
    expectQuotesInPlace(document.id, html)
    successors.set(document.id, html.match(/<footer>.*?href="\.\.\/([\w-]+)/)?.[1])
  }
  // The pages were found in the order of the contents.
  expect([...successors.values()]).toEqual([...[...successors.keys()].slice(1), undefined])
  expect(titles.size).toBe(library.length + 2)
})

for (const id of ['two-phase-commit', 'raft-log', 'whole-system', 'ethernet-under-load'])
  test(`${id} as text is accessible on a desktop, and on a phone in the dark`, async ({
    app,
    page,
  }) => {
    await page.goto(`lessons/${id}/`)
    for (const summary of await page.locator('summary').all()) await summary.press('Enter')
    const picture = page.locator('figure').first().locator('> div:visible')
    await expect(picture).toHaveClass('wide')
    expect(await app.findings()).toEqual([])
    await page.setViewportSize(PHONE)
    await page.emulateMedia({ colorScheme: 'dark' })
    await expect(picture).toHaveClass('narrow')
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark')
    expect(await app.findings()).toEqual([])
    await page.setViewportSize({ ...PHONE, width: 320 })
    expect(await app.tooWide()).toBe(0)
  })

test('the gallery, the opening frame and the Notes lead to the text, and Run this leads back', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await app.open()
  await page.getByRole('link', { name: 'All lessons as text' }).first().click()
  await page.getByRole('link', { name: 'Two-phase commit', exact: true }).click()
  await expect(page).toHaveTitle('Two-phase commit · One Machine')
  const answer = page.locator('.question details figure').first()
  const isShown = () => answer.evaluate((figure) => figure.checkVisibility())
  expect(await isShown()).toBe(false)
  await page.emulateMedia({ media: 'print' })
  expect(await isShown()).toBe(true)
  await page.emulateMedia({ media: null })

  const held = []
  await page.route(/assets\/two-phase-commit-/, (route) => held.push(route), { times: 1 })
  await page.getByRole('link', { name: 'Run this: step 3' }).click()
  await expect(page.locator('.opening').getByRole('link', AS_TEXT)).toBeVisible()
  await expect.poll(() => held.length).toBe(1)
  await held[0].continue()
  await app.settled()
  await expect(app.story.getByRole('heading', { name: 'The commit point' })).toBeVisible()
  await page.keyboard.press('n')
  await app.story.getByRole('link', AS_TEXT).click()
  await expect(page).toHaveURL(/lessons\/two-phase-commit\/#step-/)
  await expect(page.getByRole('heading', { name: '3. The commit point' })).toBeInViewport()
})

test('Run this plays its page once, stops at an open question, and leads back to its paragraph', async ({
  app,
  page,
}) => {
  const [skip, reveal] = ['Skip', 'Reveal'].map((name) => app.story.getByRole('button', { name }))
  const back = page.getByRole('link', { name: 'Back to the text' })
  await page.goto('lessons/two-phase-commit/')
  const asking = page.locator('section:has(.question)').first()
  await asking.getByRole('link', { name: /^Run this: step/ }).click()
  await expect(skip).toBeVisible()
  expect(new URL(page.url()).search).toBe('')
  await expect(reveal).toBeVisible({ timeout: 20_000 })
  await app.settled()
  await page.goBack()

  await asking.getByText('The answer', { exact: true }).click()
  const answer = asking.getByRole('link', { name: /^Run this: the answer/ })
  await answer.click()
  await skip.click()
  await app.settled()
  await page.reload()
  await expect(app.story.getByRole('heading', { name: 'The answer' })).toBeVisible()
  await expect(skip).toBeHidden()
  await back.click()
  await expect(asking.getByText(/^Choice \d/)).toBeInViewport()

  await page.goto(`./${new URL(await answer.getAttribute('href'), page.url()).hash}`)
  await expect(app.story.getByRole('heading', { name: 'The answer' })).toBeVisible()
  await expect(skip.or(back)).toHaveCount(0)
})

test('a picture whose arrows have no room for their numbers tells their order', async ({
  page,
}) => {
  await page.goto('lessons/primary-backup/')
  await expect(page.locator('section:has(#step-write) .wide')).toContainText(
    /3\.\sACK.*4\.\sOK|4\.\sOK.*3\.\sACK/,
  )
})

test('in a reader view, a page of text shows each picture once, with the same shapes and colours', async ({
  app,
  page,
}) => {
  const colours = () =>
    page.locator('svg:visible').evaluateAll((pictures) =>
      pictures.map((picture) =>
        [...picture.querySelectorAll('*')]
          .map((shape) => getComputedStyle(shape))
          .map(({ fill, stroke }) => fill + stroke)
          .join(),
      ),
    )
  await page.setViewportSize(PHONE)
  await page.goto('lessons/two-phase-commit/')
  const styled = await colours()
  expect(styled.length).toBeGreaterThan(3)
  await page
    .locator('link[rel=stylesheet], [hidden], [aria-hidden=true]')
    .evaluateAll((all) => all.map((each) => each.remove()))
  await page
    .locator('[class]')
    .evaluateAll((all) => all.map((each) => each.removeAttribute('class')))
  expect(await colours()).toEqual(styled)
  expect(await app.tooWide()).toBe(0)
})

test('a result from the notes shows its sentence, and leads to it', async ({ app, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await app.open()
  await page.getByRole('searchbox').fill('1981 Skee')
  const result = page.locator('li:has(> #scn-coordinator-in-doubt)')
  await expect(result.getByRole('blockquote')).toContainText('Skeen analysed it in 1981')
  expect(await app.findings()).toEqual([])
  await result.getByRole('link', { name: 'Read this in the lesson’s text' }).click()
  await expect(page.getByRole('article').getByText('Skeen analysed it in 1981')).toBeInViewport()
})
