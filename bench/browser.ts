/** Starts Chromium and serves built pages, for the benchmarks that need them. */
import { existsSync } from 'node:fs'
import { type Browser, chromium } from '@playwright/test'
import { preview } from 'vite'
import { findBrowser } from '../scripts/lib/browser.mjs'
import { BROWSER_FLAGS, SANDBOX } from '../scripts/lib/browser-flags.mjs'

/** `measure` gets the address of each folder. */
export async function withBrowser(
  folders: readonly string[],
  measure: (browser: Browser, sites: string[]) => Promise<void>,
): Promise<void> {
  for (const folder of folders)
    if (!existsSync(`${folder}/index.html`))
      throw new Error(`There is no build in ${folder}. Run “npm run build” first.`)
  const browser = await chromium.launch({
    executablePath: await findBrowser(),
    args: BROWSER_FLAGS,
    chromiumSandbox: SANDBOX,
  })
  const servers = await Promise.all(
    folders.map((outDir) =>
      preview({ configFile: false, build: { outDir }, preview: { host: '127.0.0.1', port: 0 } }),
    ),
  )
  try {
    await measure(
      browser,
      servers.map(({ resolvedUrls }) => resolvedUrls.local[0]),
    )
  } finally {
    await browser.close()
    for (const server of servers) await server.close()
  }
}

/** Runs in the page, once a frame: the time, if the whole run has arrived and its picture is drawn. */
export function readyAt(): number | false {
  const story = document.querySelector('[aria-busy="false"]')
  return story !== null && document.querySelector('main svg text') !== null && performance.now()
}
