import { readdirSync, readFileSync } from 'node:fs'
import { defineConfig } from '@playwright/test'
import { installedBrowser } from './scripts/lib/browser.mjs'
import { BROWSER_FLAGS, SANDBOX } from './scripts/lib/browser-flags.mjs'
import { generateRegistry } from './scripts/lib/registry.mjs'
import { runsTier } from './scripts/lib/tiers.mjs'

generateRegistry()

// A test that is chosen by name may lie outside the usual sample. The workers inherit this.
if (process.argv.some((arg) => /^(-g|--grep)(=|$)/.test(arg))) process.env.ONE_MACHINE_FULL = '1'

/** scripts/test.mjs asks for a report, and has its own stage for the build. */
const report = process.env.ONE_MACHINE_REPORT
const port = Number(process.env.ONE_MACHINE_PORT ?? 4791)
const executablePath = installedBrowser()
/** Most pages live for a second or two, so only very hot code is worth optimising. */
const JS_FLAGS = '--invocation-count-for-maglev=8000 --invocation-count-for-turbofan=40000'

/** The other files would take longer to load than the fast tests take to run. */
const fastFiles = (): string[] =>
  readdirSync('e2e', { recursive: true, encoding: 'utf8' })
    .map((file) => `e2e/${file.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.spec.ts') && readFileSync(file, 'utf8').includes('@fast'))

export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  ...(!runsTier('slow') && { grep: /@fast/, testMatch: fastFiles() }),
  ...(!runsTier('fast') && { grepInvert: /@fast/ }),
  fullyParallel: true,
  workers: 2,
  // A test that passes on the second try has found something.
  retries: 0,
  // Nothing is timed: a busy machine is no failure.
  timeout: 240_000,
  expect: { timeout: 45_000 },
  forbidOnly: Boolean(process.env.CI),
  ...(report
    ? { reporter: [['dot'], ['json', { outputFile: report }]] }
    : { globalSetup: './scripts/lib/current-build.mjs' }),
  use: {
    // Under a sub-path, as on most static hosts.
    baseURL: `http://127.0.0.1:${port}/one-machine/`,
    viewport: { width: 1280, height: 800 },
    // Only the offline tests need the whole site stored.
    serviceWorkers: 'block',
    actionTimeout: 45_000,
  },
  projects: [
    {
      name: 'chromium',
      use: {
        browserName: 'chromium',
        launchOptions: {
          ...(executablePath === undefined ? {} : { executablePath }),
          args: [...BROWSER_FLAGS, `--js-flags=${JS_FLAGS}`],
          chromiumSandbox: SANDBOX,
        },
      },
    },
  ],
  webServer: {
    command: `node scripts/serve-dist.mjs ${port}`,
    // The site may not be built yet.
    url: `http://127.0.0.1:${port}/blank`,
    reuseExistingServer: false,
  },
})
