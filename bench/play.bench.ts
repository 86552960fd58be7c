/**
 * The processor time of Chromium's main thread for one moving frame of the Timeline, against the last release. It plays a build in
 * the whole system, a write in Raft's Sandbox and hundred-workstations, and compares Present with and without the presenter's
 * window. Needs dist/.
 */
import type { Browser } from '@playwright/test'
import { libraryDocument } from '../src/scenario/registry/catalogue.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { withBrowser } from './browser.ts'
import { rewind } from './first-frame.ts'
import { movingFrameMs, pageForFrames, pressPlay } from './frames.ts'
import { linkAfter } from './raft-sandbox.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median, ratioRow } from './statistics.ts'

const RAFT = 'Raft’s Sandbox'
const LIMITS: Record<string, number> = { 'whole-system': 0.9, [RAFT]: 0.9 }
const PRESENTER_LIMIT = 1.2
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const CROWD = '100 workstations'
const LINKS: Record<string, string> = {
  [RAFT]: linkAfter(0, 1, 0, 60),
  [CROWD]: signLink(
    `p.hundred-workstations@${libraryDocument('hundred-workstations').revision}~seconds=5~workstations=100!t=0`,
  ),
}

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, sites) => {
    for (const id of ['whole-system', RAFT, 'hundred-workstations', CROWD]) {
      const times = [[], []]
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, site] of sites.entries()) times[i].push(await frameMs(browser, site, id))
      const [now, before] = times.map(median)
      detail(`A frame of ${id}`, `${now.toFixed(1)} ms`)
      detail(`  at ${other.name}`, `${before.toFixed(1)} ms`)
      const label = `A frame of ${id}, against ${other.name}`
      if (id in LIMITS) limitedRatio(label, now / before, LIMITS[id])
      else ratioRow(label, now / before)
    }
    await comparePresenter(browser, sites[0])
  })
}

/** Both windows share one main thread, so its time includes the work of the presenter's. */
async function comparePresenter(browser: Browser, site: string): Promise<void> {
  const times = [[], []]
  for (let round = 0; round < ROUNDS; round++)
    for (const [i, keys] of ['pn', 'p'].entries())
      times[i].push(await frameMs(browser, site, 'hundred-workstations', keys))
  const [open, closed] = times.map(median)
  detail('A frame in Present', `${closed.toFixed(1)} ms`)
  limitedRatio('A frame with the presenter’s window, against none', open / closed, PRESENTER_LIMIT)
}

/** The whole system plays a build, and any other lesson its run from the start. `keys` are pressed first. */
async function frameMs(browser: Browser, site: string, id: string, keys = ''): Promise<number> {
  const page = await pageForFrames(browser, site + (LINKS[id] ?? ''))
  if (!(id in LINKS))
    await page.locator(`a[href*=".${id}@"]:not([href*="path="])`).first().press('Enter')
  await page.locator('[data-settled="true"]').waitFor()
  if (id === 'whole-system') await rewind(page)
  for (const key of keys) await page.keyboard.press(key)
  await page.getByRole('button', { name: 'Timeline' }).click()
  await page.locator('.timeline > svg').waitFor()
  return movingFrameMs(page, async () => {
    if (id === 'whole-system') {
      await page.getByRole('textbox', { name: 'Command on W1' }).fill('make')
      await page.keyboard.press('Enter')
      await page.getByText('cc -c main.c').first().waitFor()
    } else {
      await page.keyboard.press('Home')
      await pressPlay(page)
    }
  })
}
