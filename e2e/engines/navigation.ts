// Reloading and going back, in which browsers differ.
import assert from 'node:assert/strict'
import { preview } from 'vite'
import { until } from './drivers.ts'
import { click, find, visit } from './elements.ts'

const BACKSPACE = '\uE003'

/** For each script, what the page says without it. */
const LOST_SCRIPTS = {
  'rolldown-runtime': 'has not started yet',
  runtime: 'could not be loaded',
  scenario: 'could not be loaded',
}

export async function reloadAfterLostScripts(browser, link) {
  for (const [name, sentence] of Object.entries(LOST_SCRIPTS)) {
    let isLost = true
    const script = new RegExp(`/${name}-[\\w-]{8}\\.js$`)
    const lose = ({ url, socket }, _, next) =>
      isLost && script.test(url) ? socket.destroy() : next()
    // The browser has cached nothing from a new port.
    const server = await preview({
      configFile: false,
      plugins: [
        { name: 'lose', configurePreviewServer: ({ middlewares }) => void middlewares.use(lose) },
      ],
      preview: { host: '127.0.0.1', port: 0 },
    })
    try {
      await visit(browser, server.resolvedUrls.local[0] + link)
      await find(browser, '#root', sentence)
      isLost = false
      await browser.evaluate(() => setTimeout(() => location.reload()))
      await find(browser, '.story-panel[aria-busy=false]')
    } finally {
      await server.close()
    }
  }
}

/** `address` opens the whole system. */
export async function leaveLevels(browser, address) {
  // The level in the address and the path on screen, as they first were at each depth.
  const places = []
  const reaches = (depth) =>
    until(`the level at depth ${depth}`, async () => {
      const [entries, ...place] = await browser.evaluate(() => [
        history.state.outer?.length ?? 0,
        /inside=\w+/.exec(location.hash)?.[0],
        document.querySelector('[aria-label=Levels]')?.textContent,
      ])
      assert.deepEqual([entries, ...place.map(Boolean)], [depth, depth > 0, depth > 0])
      places[depth] ??= place
      assert.deepEqual(place, places[depth])
      return true
    })
  await visit(browser, address)
  await click(browser, '[data-settled=true] button', 'Build from the start')
  // Until the new run arrives, the button is that of the tour's build.
  await find(browser, 'button[aria-label="Look inside “make”"]')
  for (const depth of [1, 2]) {
    await click(browser, 'button', 'Look inside')
    await reaches(depth)
  }
  await browser.press(BACKSPACE)
  await reaches(1)
  await browser.evaluate(() => history.back())
  await reaches(0)
  await browser.evaluate(() => history.forward())
  await reaches(1)
}
