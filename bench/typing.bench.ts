// In the built page: from Enter to the first frame of a command, against the last release and after 99 others. Needs dist/.
import { withBrowser } from './browser.ts'
import { baseSite } from './released-site.ts'
import { limitedRatio, median, row } from './statistics.ts'
import { openSession, type } from './typed-session.ts'

const SAMPLES = 7

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, sites) => {
    const old = await openSession(browser, sites[0])
    for (let i = 1; i < 100; i++) await type(old)
    const times: number[][] = [[], [], []]
    for (let round = 0; round < SAMPLES; round++) {
      for (const [i, site] of sites.entries()) {
        const fresh = await openSession(browser, site)
        times[i].push(await type(fresh))
        await fresh.close()
      }
      times[2].push(await type(old))
    }
    const [first, released, late] = times.map(median)
    limitedRatio(`The first command against ${other.name}`, first / released, 1)
    row('From Enter to the first frame: first command', `${first.toFixed(0)} ms`)
    row('From Enter to the first frame: 100th command', `${late.toFixed(0)} ms`)
  })
}
