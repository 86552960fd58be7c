/**
 * The memory of explaining a run of two-phase commit's Sandbox, in which an action comes every 300 ms and every tenth restarts P1.
 * With 200 actions, the run has over a million records. For the installed command, it is the peak resident memory of `run` with
 * `--explain` and without it, when the records are discarded as they come. For the page and its workers, it is the JavaScript
 * heap and the array buffers after a garbage collection, before and after a press of Explain. Needs dist/.
 */
import { spawnSync } from 'node:child_process'
import type { Browser } from '@playwright/test'
import { sum } from '../src/base/arithmetic.ts'
import { NS_PER_MS } from '../src/base/time-units.ts'
import { LIMITS } from '../src/scenario/document/limits.ts'
import { formatPreset } from '../src/sharing/links/preset.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { byHand } from '../src/systems/transactions/scenarios/two-phase-commit/sandbox.ts'
import { withBrowser } from './browser.ts'
import { builtCommand } from './built-command.ts'
import { memoryOf, open, untilIdle } from './raft-sandbox.ts'
import { limitedRatio, row } from './statistics.ts'

const COUNTS = [20, LIMITS.actions]
const GAP_MS = 300
const PRINT_PEAK = `data:text/javascript,process.on('exit', () => console.error(process.resourceUsage().maxRSS))`

/** Every tenth action restarts P1, whose recovery takes ever longer, so that the transactions pile up. */
function linkWith(count: number): string {
  const action = (_: unknown, i: number): string =>
    `${100 + i * GAP_MS}ms:${i % 10 === 9 ? 'reboot:P1' : `call:${i % 2 ? 'D' : 'C'}:run ${i + 1}`}`
  const values = Object.entries({ ...byHand.values, byHand: 'on' })
  const endNs = count * GAP_MS * NS_PER_MS
  const preset = formatPreset({
    scenario: 'two-phase-commit@3',
    switches: Object.fromEntries(values.map(([name, value]) => [name, String(value)])),
    do: Array.from({ length: count }, action),
    horizon: endNs,
    t: endNs,
  })
  return signLink(`p.${preset}`)
}

function peakMegabytes(args: readonly string[]): number {
  const { status, stderr } = spawnSync(process.execPath, ['--import', PRINT_PEAK, ...args], {
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(`The command failed: ${stderr}`)
  return (Number(stderr) * 1024) / 1e6
}

function compare(name: string, recording: number, explaining: number): void {
  row(`${name}: run alone, explained`, `${Math.round(recording)}, ${Math.round(explaining)} MB`)
  limitedRatio(`${name}: explained against the run alone`, explaining / recording, 3)
}

async function measurePage(browser: Browser, site: string, count: number): Promise<void> {
  const page = await open(browser, site + linkWith(count))
  const recording = sum(await memoryOf(page))
  await page.getByRole('button', { name: 'Explain', exact: true }).click()
  await page.getByRole('button', { name: 'Back to the Sandbox' }).waitFor()
  await untilIdle(page)
  compare(`The page with ${count} actions`, recording, sum(await memoryOf(page)))
  await page.close()
}

export default async function bench(): Promise<void> {
  const command = builtCommand()
  for (const count of COUNTS) {
    const run = [command, 'run', '--link', linkWith(count)]
    compare(
      `The command with ${count} actions`,
      peakMegabytes(run),
      peakMegabytes([...run, '--explain']),
    )
  }
  await withBrowser(['dist'], async (browser, [site]) => {
    for (const count of COUNTS) await measurePage(browser, site, count)
  })
}
