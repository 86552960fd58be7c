// The built site in the places where it is used: a disk, a sandboxed frame, and across a new deployment.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect } from '@playwright/test'
import { FIRST_LOAD_LIMIT, firstLoadBytes } from '../bench/first-load.ts'
import { sampleOfSample, sweepCases } from '../src/testing/harness/sweep-size.ts'
import {
  entryScript,
  expectPresenterWindow,
  expectRunFinished,
  home,
  LINK,
  openLesson,
  README_PICTURES,
  redeploy,
  test,
} from './hosted-site.ts'
import { library } from './product.ts'

// The gallery's film would keep the processor busy.
test.use({ reducedMotion: 'reduce' })

test('the gallery’s first load stays within its budget', () => {
  expect(firstLoadBytes('dist')).toBeLessThan(FIRST_LOAD_LIMIT)
})

test('no file has a name that Jekyll would omit', () => {
  const paths = readdirSync('dist', { recursive: true })
  expect(paths.filter((path) => /(^|[\\/])[_.#~]/.test(path))).toEqual([])
})

test('index.html has no preload, whose failure WebKit would keep across reloads', () => {
  expect(readFileSync('dist/index.html', 'utf8')).not.toContain('modulepreload')
})

test('the workers of the map and of the text hold no second copy of the simulator', () => {
  const sizeOf = (worker) => {
    const name = readdirSync('dist/assets').find((each) => each.startsWith(`${worker}.worker`))
    return readFileSync(`dist/assets/${name}`).length
  }
  for (const worker of ['what-if', 'text'])
    expect(sizeOf(worker), worker).toBeLessThan(sizeOf('simulation'))
})

test('the site carries the licence notices of its packages', () => {
  const notices = readFileSync('dist/licences.txt', 'utf8')
  const ofWorkbox = readFileSync('dist/sw.js', 'utf8')
    .match(/workbox:[\w-]+/g)
    .map((name) => name.replace(':', '-'))
  for (const name of ['react', 'zustand', 'd3-scale', 'pptxgenjs', 'pako', ...ofWorkbox])
    expect(notices).toContain(`## ${name} - `)
})

test('a link to a lesson opens with few requests', async ({ page }) => {
  const requests = []
  page.on('request', (request) => requests.push(request.url()))
  await page.goto(`./${LINK}`)
  await expect(page.locator('[data-settled=true]')).toBeVisible()
  // The worker's blob is no download, and the still shares the live page's style sheets.
  const files = [...new Set(requests)].filter((url) => !url.startsWith('blob:'))
  expect(files.length, files.join('\n')).toBeLessThanOrEqual(21)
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
  await expectRunFinished(page)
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
  const pages = manual.getByRole('navigation', { name: 'Pages of the manual' })
  await expect(pages.locator('[aria-current]')).toHaveText('Hosting')
  // The theme that is chosen in the gallery holds in the manual too.
  await page.keyboard.press('t')
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await pages.getByRole('link', { name: 'For students' }).click()
  await expect(manual.getByRole('heading', { level: 1 })).toHaveText('For students')
  await expect(manual.locator('html')).toHaveCSS('color-scheme', 'dark')
})

test('the gallery’s version and the manual lead to the changelog', async ({ page }) => {
  await page.goto('./')
  const opened = page.waitForEvent('popup')
  await page.getByRole('link', { name: /^Version \d/ }).click()
  await expect((await opened).locator('#what-stays-compatible')).toBeVisible()
  expect(readFileSync('dist/manual/README.html', 'utf8')).toContain('href="CHANGELOG.html"')
})

test('the site and its pages of text work on a host that does not add the final slash', async ({
  page,
  baseURL,
}) => {
  await page.route(
    ({ pathname }) => /^\/one-machine(\/lessons\/paxos)?$/.test(pathname),
    (route, request) => {
      const folder = new URL(request.url()).pathname.replace('/one-machine', 'dist')
      return route.fulfill({ path: `${folder}/index.html` })
    },
  )
  await page.goto(`${baseURL.slice(0, -1)}?path=rpc${LINK}`)
  await expectRunFinished(page)
  expect(page.url()).toContain(`${baseURL}?path=rpc#s=1p.lost-reply`)
  await page.goto(`${baseURL}lessons/paxos#history`)
  await expect(page.locator('#history')).toBeInViewport()
  await expect(page.getByRole('navigation')).toHaveCSS('display', 'flex')
  await page.locator('footer a').click()
  await expect(page).toHaveURL(`${baseURL}lessons/raft-election/`)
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
  await expectRunFinished(page)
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
