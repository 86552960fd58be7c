// One tab serves all tests of a worker, because a new renderer process costs more than most tests.
import { test as base, type Disposable, type Page } from '@playwright/test'

let tab: Page | undefined
let isClean = true
/** What a test sets through its own DevTools session, such as a zoom, outlives it, and overrules the next test's viewport. */
let hasOwnSession = false
const initScripts: Disposable[] = []

async function openTab(browser): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  const add = page.addInitScript.bind(page)
  page.addInitScript = async (...args) => {
    initScripts.push(await add(...args))
    return initScripts.at(-1)
  }
  const context = page.context()
  const connect = context.newCDPSession.bind(context)
  context.newCDPSession = (target) => {
    hasOwnSession = true
    return connect(target)
  }
  return page
}

async function closeTab(page: Page): Promise<void> {
  await page.context().close()
  tab = undefined
  initScripts.length = 0
  hasOwnSession = false
  isClean = true
}

/** Unloads the app and removes what it and the test left behind. */
async function clean(page: Page): Promise<void> {
  for (const other of page.context().pages()) if (other !== page) await other.close()
  for (const script of initScripts.splice(0)) await script.dispose()
  await page.unrouteAll({ behavior: 'ignoreErrors' })
  await page.evaluate(() => document.fullscreenElement && document.exitFullscreen())
  // A page of the same origin keeps the process.
  await page.goto('/blank')
  await page.evaluate(() => {
    localStorage.clear()
    sessionStorage.clear()
  })
  isClean = true
}

/** Each test loads the app anew, with empty storage. With `keepsApp` it may find the app of the previous such test. */
export const test = base.extend<{ keepsApp: boolean }>({
  keepsApp: [false, { option: true }],
  page: async ({ browser, viewport, reducedMotion, keepsApp }, use) => {
    tab ??= await openTab(browser)
    if (!isClean && !keepsApp) await clean(tab)
    isClean = false
    await tab.setViewportSize(viewport)
    await tab.emulateMedia({
      reducedMotion,
      media: null,
      colorScheme: 'light',
      forcedColors: 'none',
    })
    await use(tab)
    for (const event of ['console', 'load', 'pageerror', 'request', 'requestfailed', 'response'])
      tab.removeAllListeners(event)
    if (hasOwnSession) await closeTab(tab)
    else if (!keepsApp) await clean(tab)
  },
  context: ({ page }, use) => use(page.context()),
})
