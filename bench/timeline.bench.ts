/** The Timeline's rows of transactions and groups in a Sandbox, against the last release. Needs dist/. */
import type { Browser } from '@playwright/test'
import { LIMITS } from '../src/document/limits.ts'
import { formatPreset } from '../src/share/preset.ts'
import { signLink } from '../src/share/signed.ts'
import { withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { movingFrameMs, pageForFrames, pressPlay } from './frames.ts'
import { open, pressAndWait, untilIdle } from './raft-sandbox.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const LIMIT = 1.05
const EARLIER_ACTIONS = 3

interface Sandbox {
  readonly scenario: string
  readonly values: Readonly<Record<string, string>>
  readonly button: RegExp
  readonly gapMs: number
  call(index: number): string
}

const SANDBOXES: readonly Sandbox[] = [
  {
    scenario: 'two-phase-commit@3',
    values: { coordinators: '2', fanOut: 'parallel', staggerMs: '200' },
    button: /^Run a transaction/,
    gapMs: 100,
    call: (index) => `C:run ${index + 1}`,
  },
  {
    scenario: 'ordered-multicast@4',
    values: { rejoins: 'on' },
    button: /multicasts a message/,
    gapMs: 5,
    call: () => 'R2:send',
  },
]

function linkAfter({ scenario, values, gapMs, call }: Sandbox, count: number): string {
  const calls = Array.from({ length: count }, (_, i) => `${(i + 1) * gapMs}ms:call:${call(i)}`)
  const t = (count + 1) * gapMs * 1e6
  const switches = { byHand: 'on', ...values }
  return signLink(
    `p.${formatPreset({ scenario, switches, do: calls, horizon: t, t, tab: 'timeline' })}`,
  )
}

async function frameMs(browser: Browser, site: string, sandbox: Sandbox): Promise<number> {
  const page = await pageForFrames(browser, site + linkAfter(sandbox, EARLIER_ACTIONS))
  await untilIdle(page)
  return movingFrameMs(page, async () => {
    await pressAndWait(page, sandbox.button)
    // A link opens its Sandbox with the clock paused.
    await pressPlay(page)
  })
}

async function lastActionMs(browser: Browser, site: string, sandbox: Sandbox): Promise<number> {
  const page = await open(browser, site + linkAfter(sandbox, LIMITS.actions - 1))
  const cpuTime = await cpuClock(page)
  const before = await cpuTime()
  await pressAndWait(page, sandbox.button)
  const used = (await cpuTime()) - before
  await page.close()
  return used
}

const MEASURES = { 'A moving frame': frameMs, [`Action ${LIMITS.actions}`]: lastActionMs }

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, sites) => {
    for (const sandbox of SANDBOXES)
      for (const [name, measure] of Object.entries(MEASURES)) {
        const times: number[][] = [[], []]
        for (let round = 0; round < ROUNDS; round++)
          for (const [i, site] of sites.entries())
            times[i].push(await measure(browser, site, sandbox))
        const [now, before] = times.map(median)
        const label = `${name} of ${sandbox.scenario.split('@')[0]}`
        detail(label, `${now.toFixed(1)} ms (${other.name}: ${before.toFixed(1)} ms)`)
        limitedRatio(`${label}, against ${other.name}`, now / before, LIMIT)
      }
  })
}
