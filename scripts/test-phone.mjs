// npm run test:phone -- [--no-build] [scenario id …]: walks through the lessons in a phone's window; see docs/testing.md.
import './lib/swallowed-options.mjs'
import { pathToFileURL } from 'node:url'
import { chromium } from '@playwright/test'
import { build, preview } from 'vite'
import { findBrowser } from './lib/browser.mjs'
import { BROWSER_FLAGS } from './lib/browser-flags.mjs'
import { bundle, root } from './lib/project.mjs'

const words = process.argv.slice(2)
const ids = words.filter((word) => word !== '--no-build')
process.env.ONE_MACHINE_THUMBNAILS ??= 'off'
if (!words.includes('--no-build')) await build({ root, logLevel: 'error' })
const { walkOnPhone } = await import(
  pathToFileURL(await bundle('e2e/lessons/phone.ts', ['e2e/lessons'])).href
)
const executablePath = await findBrowser()
const server = await preview({ root, configFile: false, preview: { host: '127.0.0.1', port: 0 } })
const browser = await chromium.launch({
  ...(executablePath && { executablePath }),
  args: BROWSER_FLAGS,
})
try {
  process.exitCode = (await walkOnPhone(browser, server.resolvedUrls?.local[0], ids)) > 0 ? 1 : 0
} finally {
  await browser.close()
  await server.close()
}
