/** The processor time of a moving frame while three other users work, against one of a build in the last release. */
import type { Browser } from '@playwright/test'
import { libraryDocument } from '../src/scenario/registry/catalogue.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { withBrowser } from './browser.ts'
import { movingFrameMs, pageForFrames, pressPlay } from './frames.ts'
import { baseSite } from './released-site.ts'
import { detail, limitedRatio, median } from './statistics.ts'

const LIMIT = 1.2
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const SESSION = `p.whole-system@${libraryDocument('whole-system').revision}~dirtyKBps=80~fanOut=parallel`
const BUILD = signLink(`${SESSION}!do=39ms:type:W1:make!t=39000000!tab=timeline`)

/** The measured frames last four seconds, so they include one step of the Timeline's window. */
const busyLink = (second: number): string =>
  signLink(
    `${SESSION}~otherUsers=on~pool=4~workstations=4!do=0ns:type:W1:!t=${second * 1e9}!tab=timeline`,
  )

async function frameMs(browser: Browser, link: string): Promise<number> {
  const page = await pageForFrames(browser, link)
  await page.locator('.timeline > svg').waitFor()
  return movingFrameMs(page, pressPlay)
}

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, [site, base]) => {
    const links = [base + BUILD, site + busyLink(30), site + busyLink(150)]
    const times = links.map((): number[] => [])
    for (let round = 0; round < ROUNDS; round++)
      for (const [i, link] of links.entries()) times[i].push(await frameMs(browser, link))
    const [build, early, late] = times.map(median)
    detail(`A frame of a build at ${other.name}`, `${build.toFixed(1)} ms`)
    limitedRatio(`A frame at 30 s, against a build’s at ${other.name}`, early / build, LIMIT)
    limitedRatio(`A frame at 150 s, against a build’s at ${other.name}`, late / build, LIMIT)
  })
}
