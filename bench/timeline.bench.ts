/**
 * The Timeline's rows of transactions and groups in a Sandbox, a user's own scenario, and its retries in an experiment, against the last release.
 * It takes the processor time of a moving frame, and that of the page and its workers for the last action that a Sandbox allows.
 * Needs dist/.
 */
import type { Browser } from '@playwright/test'
import { LIMITS } from '../src/scenario/document/limits.ts'
import { formatPreset } from '../src/sharing/links/preset.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { movingFrameMs, pageForFrames, pressPlay } from './frames.ts'
import { open, pressAndWait, untilIdle } from './raft-sandbox.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const FRAME_LIMIT = 0.9
const ACTION_LIMIT = 1.05
const RETRIES_LIMIT = 0.5
const OWN_LIMIT = 1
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
    // The last release refuses a link to a later revision than its own.
    scenario: 'ordered-multicast@3',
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

/** C is down for eight seconds. By 6.5 s, its three participants have sent DECISION? more than a hundred times. */
const RETRIES = signLink(
  'p.two-phase-commit@3~fanOut=parallel!do=93.919108ms:crash:C!do=8s:reboot:C!t=6500000000!tab=timeline',
)

async function playedFrameMs(browser: Browser, address: string): Promise<number> {
  const page = await pageForFrames(browser, address)
  await untilIdle(page)
  return movingFrameMs(page, pressPlay)
}

/** A multicast beside a commit, from its first line. The last release has no groups, and plays its build instead. */
const OWN_SCENARIO = signLink(
  `p.${formatPreset({
    scenario: 'whole-system@2',
    switches: { fanOut: 'parallel', pool: 4, fileServers: 2, printers: 0 },
    do: [
      '40ms:type:W1:group join workers P1 P2 P3',
      '160ms:type:W2:begin',
      '205ms:type:W2:echo 90 > savings',
      '233ms:type:W1:group send -a workers hello',
      '233ms:type:W2:commit',
    ],
    t: 40e6,
    tab: 'timeline',
  })}`,
)
const BUILD = signLink(
  'p.whole-system@2~fanOut=parallel!do=40ms:type:W1:make!t=40000000!tab=timeline',
)

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, sites) => {
    const compare = async (
      label: string,
      limit: number,
      measure: (site: string) => Promise<number>,
    ): Promise<void> => {
      const times: number[][] = [[], []]
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, site] of sites.entries()) times[i].push(await measure(site))
      const [now, before] = times.map(median)
      detail(label, `${now.toFixed(1)} ms (${other.name}: ${before.toFixed(1)} ms)`)
      limitedRatio(`${label}, against ${other.name}`, now / before, limit)
    }
    await compare(
      'A moving frame of a multicast beside a commit, or of the build',
      OWN_LIMIT,
      (site) => playedFrameMs(browser, site + (site === sites[0] ? OWN_SCENARIO : BUILD)),
    )
    for (const sandbox of SANDBOXES) {
      const [id] = sandbox.scenario.split('@')
      await compare(`A moving frame of ${id}`, FRAME_LIMIT, (site) =>
        frameMs(browser, site, sandbox),
      )
      await compare(`Action ${LIMITS.actions} of ${id}`, ACTION_LIMIT, (site) =>
        lastActionMs(browser, site, sandbox),
      )
    }
    await compare('A frame with a hundred retries', RETRIES_LIMIT, (site) =>
      playedFrameMs(browser, site + RETRIES),
    )
  })
}
