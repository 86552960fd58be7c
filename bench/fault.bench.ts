/** From a click on a fault to the first frame that shows it, against a release or the build in ONE_MACHINE_BASE. Needs dist/. */
import type { Browser } from '@playwright/test'
import { withBrowser } from './browser.ts'
import { chooseMachine, cpuClock, READING_MS } from './clicks.ts'
import { LAST_RELEASE, releasedSite } from './released-site.ts'
import { detail, limitedRatio, median } from './statistics.ts'

/** A lesson, the presses that lead to a step, and the machine that is crashed there. */
const FAULTS = [
  ['lost-reply', 0, 'S'],
  ['two-phase-commit', 2, 'P2'],
  ['raft-election', 1, 'S2'],
  // Its run has more than ten times the records of the others.
  ['hundred-workstations', 2, 'F1'],
] as const
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 5)
const SETTLED = '[data-settled="true"]'

interface Sample {
  readonly ms: number
  /** Of the page and its workers, which depends less on other load. */
  readonly cpuMs: number
}

export default async function bench(): Promise<void> {
  const other = process.env.ONE_MACHINE_BASE
  await withBrowser(['dist', other ?? releasedSite(LAST_RELEASE)], async (browser, sites) => {
    for (const fault of FAULTS) {
      const samples = sites.map((): Sample[] => [])
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, site] of sites.entries())
          samples[i].push(await firstFrame(browser, site, fault))
      const [ours, base] = samples.map((each) => ({
        ms: median(each.map(({ ms }) => ms)),
        cpuMs: median(each.map(({ cpuMs }) => cpuMs)),
      }))
      const words = ({ ms, cpuMs }: Sample) => `${ms.toFixed(0)} ms, CPU ${cpuMs.toFixed(0)} ms`
      detail(`Fault to first frame, ${fault[0]}`, words(ours))
      detail('  in the other build', words(base))
      limitedRatio(
        `Fault to first frame, ${fault[0]}, against ${other ?? LAST_RELEASE}`,
        ours.cpuMs / base.cpuMs,
        1,
      )
    }
  })
}

async function firstFrame(
  browser: Browser,
  site: string,
  [id, presses, machine]: (typeof FAULTS)[number],
): Promise<Sample> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    reducedMotion: 'reduce',
    // Storing the site would count as the click's processor time.
    serviceWorkers: 'block',
  })
  page.setDefaultTimeout(120_000)
  await page.goto(site)
  await page.locator(`#scn-${id}`).press('Enter')
  await page.waitForSelector(SETTLED)
  for (let press = 0; press < presses; press++) await page.keyboard.press('PageDown')
  await page.waitForSelector(SETTLED)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const dialog = await chooseMachine(page, machine)
  await page.waitForTimeout(READING_MS)
  const cpuTime = await cpuClock(page)
  const button = await dialog.getByRole('button', { name: 'Crash it' }).elementHandle()
  const before = await cpuTime()
  const ms = await button.evaluate(clickAndWait)
  const cpuMs = (await cpuTime()) - before
  await page.close()
  return { ms, cpuMs }
}

/** Runs in the page. */
async function clickAndWait(button: HTMLElement): Promise<number> {
  const crashes = (): number =>
    document.querySelector('svg[data-highlights]')?.textContent.match(/crashed/g)?.length ?? 0
  const before = crashes()
  const start = performance.now()
  button.click()
  while (crashes() <= before) {
    if (performance.now() - start > 20_000) throw new Error('The crash is never drawn.')
    await new Promise(requestAnimationFrame)
  }
  return performance.now() - start
}
