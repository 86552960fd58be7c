// When the site is stored, and how the stored site works and updates.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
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
import { PHONE, TURNED_PHONE } from './lessons/phone.ts'
import { library } from './product.ts'

// The gallery's film would keep the processor busy.
test.use({ reducedMotion: 'reduce' })

/** Storing a file takes longer than most steps of a test, so updates are tested without the pages that they never open. */
function storeOnly(folder, ids) {
  const others = library.map(({ id }) => id).filter((id) => !ids.includes(id))
  const unused = new RegExp(`\\{url:"assets/(${others.join('|')})-[\\w-]{8}\\.js[^}]*\\},`, 'g')
  const file = join(folder, 'sw.js')
  if (!process.env.ONE_MACHINE_FULL)
    writeFileSync(file, readFileSync(file, 'utf8').replace(unused, ''))
}

// Storing takes one request after another, so only the test's own time limit applies.
const stored = (page) => page.getByText('Available offline').waitFor({ timeout: 0 })
const storeButton = (page) => page.getByRole('button', { name: 'Store for offline use' })
const saveData = (page) =>
  page.addInitScript(() => Object.defineProperty(navigator.connection, 'saveData', { value: true }))
const storedPaths = (page) =>
  page.evaluate(async () => {
    const stores = await Promise.all(
      (await caches.keys()).map(async (name) => (await caches.open(name)).keys()),
    )
    return stores.flat().map(({ url }) => new URL(url).pathname)
  })
const deleteStore = (page) =>
  page.evaluate(async () => {
    for (const name of await caches.keys()) await caches.delete(name)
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
    await page.getByRole('link', { name: 'All lessons as text' }).click()
    await expect(page.getByRole('heading')).toHaveText('This page needs a connection')
    await expect(page.getByRole('link')).toHaveAttribute('href', site.url)
    await page.goto(`${site.url}lessons/lost-reply/#history`)
    await page.getByRole('link', { name: 'Run this lesson' }).click()
    await expectRunFinished(page)
    expect((await storedPaths(page)).filter((path) => /\.lesson\.|\/stills\//.test(path))).toEqual(
      [],
    )
    await page.goto(`${site.url}lost-reply.lesson.html?path=rpc${LINK}`)
    await expectRunFinished(page)
  })

  test('the site is stored only after the chosen lesson has opened', async ({ page, site }) => {
    const held = []
    await page.route(/simulation\.worker/, (route) => held.push(route), { times: 1 })
    await page.clock.install({ time: 0 })
    await page.clock.pauseAt(3_600_000)
    await page.goto(site.url)
    await page.locator('#scn-lost-reply').dispatchEvent('click')
    await expect(page).toHaveURL(/lost-reply/)
    await page.clock.runFor(8000)
    expect(await registrations(page)).toBe(0)
    await page.clock.resume()
    await held[0].continue()
    await expectRunFinished(page)
    await expect.poll(() => registrations(page)).toBe(1)
  })

  test('presenting a link stores the site', async ({ page, site }) => {
    await page.goto(site.url + LINK)
    await expectRunFinished(page)
    await page.keyboard.press('p')
    await expect.poll(() => registrations(page)).toBe(1)
  })

  test('a link stores nothing, until the user goes on to the gallery', async ({ page, site }) => {
    storeOnly(site.folder, ['lost-reply'])
    await page.clock.install()
    await page.goto(site.url + LINK)
    await expectRunFinished(page)
    await page.clock.fastForward(60_000)
    await page.keyboard.press('?')
    await storeButton(page).waitFor()
    expect(await registrations(page)).toBe(0)
    await page.keyboard.press('Escape')
    // The store lacks the lesson's own simulator, so the link now takes the whole one.
    await home(page)
    await stored(page)
    await site.stop()
    await page.goto('about:blank')
    await page.goto(site.url + LINK)
    await expectRunFinished(page)
    await expect(page.locator('[data-machine]').first()).toBeVisible()
  })

  test('a browser that saves data waits to be asked, and is told of a failure', async ({
    page,
    site,
  }) => {
    await saveData(page)
    rmSync(join(site.folder, 'update.html'))
    await page.clock.install()
    await page.goto(site.url)
    await storeButton(page).waitFor()
    await page.clock.fastForward(60_000)
    expect(await registrations(page)).toBe(0)
    await storeButton(page).press('Enter')
    await expect(page.getByText('The site could not be stored.')).toBeFocused()
  })

  for (const viewport of [PHONE, TURNED_PHONE])
    test.describe(`on a phone that is ${viewport.width} px wide`, () => {
      test.use({ viewport, hasTouch: true, isMobile: true })

      test('the gallery stores the site only on request', async ({ page, site }) => {
        storeOnly(site.folder, [])
        await page.clock.install()
        await page.goto(site.url)
        await storeButton(page).waitFor()
        await page.clock.fastForward(60_000)
        expect(await registrations(page)).toBe(0)
        await storeButton(page).tap()
        await stored(page)
      })
    })

  test('a small window on a computer stores the site unasked', async ({ page, site }) => {
    await page.setViewportSize(PHONE)
    await page.goto(site.url)
    await expect.poll(() => registrations(page)).toBe(1)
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
    await deleteStore(page)
    await page.reload()
    await expect.poll(() => registrations(page)).toBe(0)
    await expect(page.getByText('Available offline')).toHaveCount(0)
    await page.reload()
    await stored(page)
    expect(await storedPaths(page)).toContain('/course/index.html')
  })

  test('a lesson’s shared link opens although the store is lost', async ({ page, site }) => {
    storeOnly(site.folder, [])
    await page.goto(site.url)
    await stored(page)
    await deleteStore(page)
    await page.goto(`${site.url}lost-reply.lesson.html${LINK}`)
    await expectRunFinished(page)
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
    // This visitor stores the site by hand, and the page must then update it without being asked.
    await saveData(page)
    await page.goto(site.url)
    await storeButton(page).click()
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

  test('a link to a step that the stored site lacks is kept through the update', async ({
    page,
    site,
  }) => {
    storeOnly(site.folder, ['paxos'])
    await page.goto(site.url)
    await stored(page)
    await page.goto('about:blank')
    redeploy(site.folder)
    const link = `${site.url}#s=1p.paxos@1!page=future-step.o33m0r`
    await page.goto(link)
    await expectRunFinished(page)
    await page.getByRole('button', { name: 'Update now' }).click({ timeout: 0 })
    await expect(entryScript(page)).toHaveAttribute('src', /\/v2-/)
    await expect(page.locator('.notice')).toContainText(/“future-step”.*has no newer version/)
    await expect(page).toHaveURL(link)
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
