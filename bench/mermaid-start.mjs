// Draws a diagram with Mermaid in a new Chromium, and prints the processor times of that and of this program, ms.
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { BROWSER_FLAGS, SANDBOX } from '../scripts/lib/browser-flags.mjs'

const [executablePath, folder, text] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: BROWSER_FLAGS,
  chromiumSandbox: SANDBOX,
})
const page = await browser.newPage()
await page.addScriptTag({ path: join(folder, 'dist/mermaid.min.js') })
const { svg } = await page.evaluate((lines) => mermaid.render('figure', lines), text)
const session = await browser.newBrowserCDPSession()
const { processInfo } = await session.send('SystemInfo.getProcessInfo')
await browser.close()
const { user, system } = process.cpuUsage()
const browserMs = 1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
console.log(JSON.stringify({ svg, browserMs, driverMs: (user + system) / 1000 }))
