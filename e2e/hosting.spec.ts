// The built site in the places where it is used: a disk, a sandboxed frame, offline, and across a new deployment.
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { test as base, expect } from '@playwright/test'
import { preview } from 'vite'
import { FIRST_LOAD_LIMIT, firstLoadBytes } from '../bench/first-load.ts'
import { sampleOfSample, sweepCases } from '../src/testing/sweep-size.ts'
import { linkToLesson } from './lesson-links.ts'
import { library } from './product.ts'

const README_PICTURES = readFileSync('README.md', 'utf8').match(/!\[/g).length

/** Gives every asset a new name and index.html a new revision, as a changed build does. */
function redeploy(folder) {
  const assets = readdirSync(join(folder, 'assets'))
  const known = new Set(assets)
  const renamed = (text) =>
    text.replace(/(?<=[/"'`])[\w.-]+\.(?:js|css)\b/g, (name) =>
      known.has(name) ? `v2-${name}` : name,
    )
  for (const file of ['index.html', 'sw.js', ...assets.map((name) => `assets/${name}`)]) {
    const text = renamed(readFileSync(join(folder, file), 'utf8'))
    writeFileSync(
      join(folder, file),
      file === 'sw.js' ? text.replaceAll('revision:"', '$&v2') : text,
    )
    renameSync(join(folder, file), join(folder, renamed(file)))
  }
}

/** Storing a file takes longer than most steps of a test, so updates are tested without the pages that they never open. */
function storeOnly(folder, ids) {
  const others = library.map(({ id }) => id).filter((id) => !ids.includes(id))
  const unused = new RegExp(`\\{url:"assets/(${others.join('|')})-[\\w-]{8}\\.js[^}]*\\},`, 'g')
  const file = join(folder, 'sw.js')
  if (!process.env.ONE_MACHINE_FULL)
    writeFileSync(file, readFileSync(file, 'utf8').replace(unused, ''))
}

/** `site` is a private copy of dist/ on its own server, without CORS headers. */
const test = base.extend({
  site: async ({ browserName }, use, info) => {
    const folder = info.outputPath(browserName)
    cpSync('dist', folder, { recursive: true })
    const server = await preview({
      configFile: false,
      appType: 'mpa',
      base: '/course/',
      build: { outDir: folder },
      preview: { host: '127.0.0.1', port: 0, cors: false },
    })
    await use({ folder, url: server.resolvedUrls.local[0], stop: () => server.close() })
    await server.close()
  },
})

// The gallery's film would keep the processor busy.
test.use({ reducedMotion: 'reduce' })

const LINK = linkToLesson('lost-reply')

const finished = (page) =>
  expect(page.getByRole('region', { name: 'Side column' })).toHaveAttribute('aria-busy', 'false')
const home = (page) => page.getByRole('link', { name: /One Machine/ }).click()
// Storing takes one request after another, so only the test's own time limit applies.
const stored = (page) => page.getByText('Available offline').waitFor({ timeout: 0 })
const storedPaths = (page) =>
  page.evaluate(async () => {
    const stores = await Promise.all(
      (await caches.keys()).map(async (name) => (await caches.open(name)).keys()),
    )
    return stores.flat().map(({ url }) => new URL(url).pathname)
  })
const entryScript = (page) => page.locator('script[type=module]')

async function openLesson(page, id = 'lost-reply') {
  await page.locator(`#scn-${id}`).click()
  await finished(page)
  await expect(page.getByRole('alert')).toHaveCount(0)
}

/** The grid shows that the window has its style sheet. */
async function expectPresenterWindow(page) {
  await page.keyboard.press('p')
  const opened = page.waitForEvent('popup')
  await page.keyboard.press('n')
  const presenter = await opened
  await expect(presenter.getByRole('main')).toHaveCSS('display', 'grid')
  await presenter.close()
  await page.keyboard.press('p')
}

test('the gallery’s first load stays within its budget', () => {
  expect(firstLoadBytes('dist')).toBeLessThan(FIRST_LOAD_LIMIT)
})

test('the site carries the licence notices of its packages', () => {
  const notices = readFileSync('dist/licences.txt', 'utf8')
  for (const name of ['react', 'zustand', 'd3-scale', 'pptxgenjs'])
    expect(notices).toContain(`## ${name} - `)
})

test('a link to a lesson opens with few requests', async ({ page }) => {
  const requests = []
  page.on('request', (request) => requests.push(request.url()))
  await page.goto(`./${LINK}`)
  await expect(page.locator('[data-settled=true]')).toBeVisible()
  expect(requests.length, requests.join('\n')).toBeLessThanOrEqual(20)
})

test('the downloaded single file runs scenarios from a disk', async ({ page }, info) => {
  test.slow()
  await page.goto('./')
  const download = page.waitForEvent('download')
  await page.getByRole('link', { name: 'Download as one HTML file' }).click()
  const file = info.outputPath('my copy.html')
  await (await download).saveAs(file)
  await page.goto(pathToFileURL(file).href)
  const problems = []
  page.on('pageerror', (error) => problems.push(error.message))
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
  page.on(
    'request',
    (request) => /^(blob|data):/.test(request.url()) || problems.push(request.url()),
  )
  await page.locator('.scn .thumb svg').first().waitFor()
  const cards = await page
    .locator('.scn')
    .evaluateAll((links) => links.map((link) => [link.hash, link.querySelector('h3').textContent]))
  expect(cards).toHaveLength(library.length)
  // All lessons are embedded in the same way, so one in 25 is enough outside test:full.
  for (const [hash, title] of sampleOfSample(sweepCases(cards))) {
    await page.evaluate((link) => location.assign(link), hash)
    await expect(page).toHaveTitle(`${title} · One Machine`)
    await expect(page.locator('[data-settled=true]')).toBeVisible()
  }
  // The map has a worker of its own.
  await page.evaluate((link) => location.assign(link), LINK)
  await page.getByRole('heading', { level: 1, name: 'RPC failure semantics' }).waitFor()
  await page.getByRole('button', { name: 'What if?' }).click()
  await expect(page.locator('.map-status')).toHaveText(/^\d+ faults tried/)
  await expectPresenterWindow(page)
  expect(problems).toEqual([])
  await page.reload()
  await finished(page)
})

test('in a sandboxed frame index.html points to the single file, which runs', async ({
  page,
  site,
}) => {
  writeFileSync(
    join(site.folder, 'host.html'),
    '<iframe sandbox="allow-scripts" width="1200" height="700" src="index.html"></iframe>',
  )
  await page.goto(`${site.url}host.html`)
  const frame = page.frameLocator('iframe')
  await frame.getByRole('link', { name: 'one-machine.html' }).click()
  await frame.getByRole('button', { name: 'Lectures' }).click()
  await frame.getByRole('button', { name: 'Remote procedure call' }).click()
  await openLesson(frame)
})

test('index.html on a disk says what it needs', async ({ page }) => {
  await page.goto(pathToFileURL('dist/index.html').href)
  await expect(page.getByText('use the single-file version')).toBeInViewport()
})

test('the page that applies an update leads to the gallery if it is opened directly', async ({
  page,
  baseURL,
}) => {
  await page.goto('./update.html', { waitUntil: 'commit' })
  await expect(page.locator('#scn-lost-reply')).toBeVisible()
  await expect(page).toHaveURL(baseURL)
})

test('the manual opens from the gallery, and its links resolve', async ({ page }) => {
  await page.goto('./')
  const opened = page.waitForEvent('popup')
  await page.getByRole('link', { name: 'Manual', exact: true }).click()
  const manual = await opened
  await expect(manual.getByRole('img')).toHaveCount(README_PICTURES)
  await manual.locator('a[href="docs/hosting.html"]').first().click()
  await expect(manual.getByRole('heading', { level: 1 })).toHaveText('Hosting')
})

const registrations = (page) =>
  page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)

test.describe('with the service worker', () => {
  test.use({ serviceWorkers: 'allow' })
  test.slow()

  test('after one visit the site, and what was read of the manual or as text, work without the server', async ({
    page,
    site,
  }) => {
    await page.goto(site.url)
    await stored(page)
    expect((await storedPaths(page)).filter((path) => path.includes('/manual/'))).toEqual([])
    await page.goto(`${site.url}manual/README.html`)
    await expect
      .poll(
        async () => (await storedPaths(page)).filter((path) => path.includes('/manual/')).length,
      )
      .toBe(1 + README_PICTURES)
    const texts = async () => (await storedPaths(page)).filter((path) => path.includes('/lessons/'))
    expect(await texts()).toEqual([])
    await page.goto(`${site.url}lessons/paxos/#takeaway`)
    await expect.poll(texts).toHaveLength(2)
    await page.goto(site.url)
    await site.stop()
    await page.locator('.scn .thumb svg').first().waitFor()
    await openLesson(page, 'two-phase-commit')
    await expectPresenterWindow(page)
    await page.goto(`${site.url}?path=rpc`)
    await page.getByRole('searchbox').fill('quorum')
    await openLesson(page, 'price-of-consistency')
    await page.goto(`${site.url}manual/README.html`)
    const loaded = await page
      .getByRole('img')
      .evaluateAll((images) => images.filter((image) => image.naturalWidth > 0).length)
    expect(loaded).toBe(README_PICTURES)
    await page.goto(`${site.url}lessons/paxos/`)
    await expect(page.locator('figure').first().locator('svg:visible')).toHaveCount(1)
  })

  test('the site is stored only after the lesson of a link has opened', async ({ page, site }) => {
    storeOnly(site.folder, ['lost-reply'])
    const held = []
    await page.route(/simulator-/, (route) => held.push(route), { times: 1 })
    await page.clock.install()
    await page.goto(site.url + LINK)
    await page.getByText('Simulating…').first().waitFor()
    await page.clock.runFor(8000)
    expect(await registrations(page)).toBe(0)
    await held[0].continue()
    await finished(page)
    await expect.poll(() => registrations(page)).toBe(1)
    // The store lacks the lesson's own simulator, so the link now takes the whole one.
    await home(page)
    await stored(page)
    await site.stop()
    await page.goto('about:blank')
    await page.goto(site.url + LINK)
    await finished(page)
    await expect(page.locator('[data-machine]').first()).toBeVisible()
  })

  test('the site is stored although its host withholds 404.html', async ({ page, site }) => {
    storeOnly(site.folder, [])
    rmSync(join(site.folder, '404.html'))
    await page.goto(site.url)
    await stored(page)
    expect(await storedPaths(page)).toContain('/course/index.html')
  })

  test('a lost store is not claimed, and a later visit makes it', async ({ page, site }) => {
    storeOnly(site.folder, [])
    await page.goto(site.url)
    await stored(page)
    await page.evaluate(async () => {
      for (const name of await caches.keys()) await caches.delete(name)
    })
    await page.reload()
    await expect.poll(() => registrations(page)).toBe(0)
    await expect(page.getByText('Available offline')).toHaveCount(0)
    await page.reload()
    await stored(page)
    expect(await storedPaths(page)).toContain('/course/index.html')
  })

  test('a copy of the site keeps the store of a copy below it', async ({ page, site }) => {
    storeOnly(site.folder, [])
    cpSync('dist', join(site.folder, '2026'), { recursive: true })
    storeOnly(join(site.folder, '2026'), [])
    for (const url of [`${site.url}2026/`, site.url]) {
      await page.goto(url)
      await stored(page)
    }
    await site.stop()
    await page.goto(`${site.url}2026/`)
    await expect(page.locator('#scn-lost-reply')).toBeVisible()
  })

  test('an embedded lesson does not store the site', async ({ page, site }) => {
    writeFileSync(
      join(site.folder, 'host.html'),
      '<iframe width="960" height="540" src="./?embed=1#s=9p.message-exchange@1.abcdef"></iframe>',
    )
    await page.goto(`${site.url}host.html`)
    // This link makes the frame look for an update, so it has decided about the service worker when it says this.
    await expect(
      page.frameLocator('iframe').getByText('If this page has been open for a while'),
    ).toBeVisible()
    expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([])
    expect(await storedPaths(page)).toEqual([])
  })

  test('a link that needs a newer version offers the update, and is kept', async ({
    page,
    site,
  }) => {
    storeOnly(site.folder, [])
    await page.goto(site.url)
    await stored(page)
    const link = `${site.url}#s=9p.message-exchange@1.abcdef`
    const notice = page.getByRole('status').filter({ hasText: 'newer One Machine' })
    await page.goto(link)
    await expect(notice).toContainText('This site has no newer version.')
    await notice.getByRole('button', { name: 'Dismiss' }).click()
    redeploy(site.folder)
    await page.reload()
    await expect(entryScript(page)).not.toHaveAttribute('src', /\/v2-/)
    await notice.getByRole('button', { name: 'Update now' }).waitFor({ timeout: 0 })
    await page.getByRole('button', { name: 'Update now' }).click()
    await expect(entryScript(page)).toHaveAttribute('src', /\/v2-/)
    await expect(page).toHaveURL(link)
    await site.stop()
    await page.reload()
    await expect(notice).toContainText('No update could be fetched.')
  })

  test('an update never interrupts a lesson, and starts without the server, even if the page is still fetching', async ({
    page,
    context,
    site,
  }) => {
    storeOnly(site.folder, ['lost-reply', 'slow-or-dead'])
    const address = `${site.url}index.html?path=rpc`
    await page.goto(address)
    await stored(page)
    await openLesson(page)
    redeploy(site.folder)
    const second = await context.newPage()
    await second.goto(address)
    await second.getByRole('button', { name: 'Update now' }).click({ timeout: 0 })
    await expect(second.getByText('open in another tab')).toBeVisible()
    await second.close()
    await expect(page.getByText('new version')).toHaveCount(0)
    await home(page)
    await openLesson(page, 'slow-or-dead')
    await expect(entryScript(page)).not.toHaveAttribute('src', /\/v2-/)
    await home(page)
    await expect(page).toHaveURL(address)

    await site.stop()
    const historyEntry = () => page.evaluate(() => [history.length, history.state])
    const before = await historyEntry()
    // The gallery's pictures do this by chance. In Chromium, such a request restarts the old service worker as it stops.
    await page.evaluate(() => {
      const fetchAgain = () => fetch('update.html').finally(() => setTimeout(fetchAgain))
      fetchAgain()
    })
    await page.getByRole('button', { name: 'Update now' }).click()
    await expect(entryScript(page)).toHaveAttribute('src', /\/v2-/)
    await expect(page).toHaveURL(address)
    expect(await historyEntry()).toEqual(before)
    await openLesson(page)
  })
})

for (const [what, ...selectors] of [
  ['the lab', 'button:has-text("Tools")', 'a[href="#lab"]'],
  ['a lesson', '#scn-lost-reply'],
  ['Help', '[aria-label="Keys and help"]'],
])
  test(`after a new deployment ${what} offers a reload`, async ({ page, site }) => {
    await page.goto(site.url, { waitUntil: 'networkidle' })
    redeploy(site.folder)
    for (const selector of selectors) await page.locator(selector).click()
    await expect(page.getByText('may have been updated')).toBeVisible()
    await expect(page.getByRole('link', { name: /One Machine/ })).toBeVisible()
    await page.getByRole('button', { name: 'Reload' }).click()
    await expect(entryScript(page)).toHaveAttribute('src', /\/v2-/)
    await home(page)
    await openLesson(page)
  })

test('a screen whose style sheet was lost is not shown unstyled, and a reload returns to it', async ({
  page,
}) => {
  const sheet = /\/scenario-[^/]*\.css$/
  await page.route(sheet, (route) => route.abort())
  await page.goto('./?path=rpc')
  await page.locator('#scn-lost-reply').click()
  await expect(page.getByRole('alert')).toContainText('could not be loaded')
  await page.unroute(sheet)
  await page.getByRole('button', { name: 'Reload' }).click()
  await finished(page)
  await expect(page).toHaveURL(/lost-reply/)
})

test('a simulator that did not load says so, and loads with the next lesson', async ({ page }) => {
  await page.route(/simulation\.worker/, (route) => route.abort())
  await page.goto('./?path=rpc')
  await page.locator('#scn-lost-reply').click()
  await expect(page.getByText('Reload the page').first()).toBeVisible()
  await page.unrouteAll()
  await home(page)
  await openLesson(page)
})
