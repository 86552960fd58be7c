/**
 * The processor time of a moving frame of an example, against one of the same run in the last release's Sandbox.
 * That release has no `compare` line, so both draw only the first run. Needs dist/.
 */
import type { Browser } from '@playwright/test'
import { TextFile } from '../src/cli/text-file.ts'
import { runsShell } from '../src/scenario/document/by-hand.ts'
import { EXAMPLES } from '../src/scenario/examples/examples.ts'
import { encodeLink } from '../src/sharing/links/link.ts'
import '../src/sharing/links/scenario-carrier.ts'
import { USUAL_VIEW } from '../src/sharing/links/state.ts'
import { withBrowser } from './browser.ts'
import { movingFrameMs, pageForFrames, pressPlay } from './frames.ts'
import { baseSite } from './released-site.ts'
import { detail, median, releaseRatio } from './statistics.ts'

const LIMIT = 1.1
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
const SAMPLE = ['lost-reply', 'coordinator-crashes', 'isolated-leader', 'lost-update-on-a-file']

/** The links of the plain Sandbox and of the scenario, just before the first action. */
async function linksOf(name: string): Promise<[string, string]> {
  const text = EXAMPLES[name].replace(/^compare .*\n/m, '')
  const file = TextFile.read(`${name}.txt`, text)
  const { main } = await file.resolved({})
  const sandbox = {
    inputs: main.inputs,
    cursor: { time: Math.max(0, main.lines[0].ns - 1), ordinal: -1 },
    selection: null,
    view: { ...USUAL_VIEW, ...(runsShell(file.document) && { tab: 'timeline' }) },
  }
  const ownScenario = { title: name, instructions: '', text, resolved: { text, main } }
  return [encodeLink(sandbox), encodeLink({ ...sandbox, ownScenario })]
}

async function frameMs(browser: Browser, link: string): Promise<number> {
  const page = await pageForFrames(browser, link)
  await page.locator('.picture-place svg text').first().waitFor()
  return movingFrameMs(page, pressPlay)
}

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, [site, base]) => {
    for (const name of process.env.SCENARIOS?.split(',') ?? SAMPLE) {
      const [sandbox, scenario] = await linksOf(name)
      const rounds: number[][] = []
      for (let round = 0; round < ROUNDS; round++)
        rounds.push([
          await frameMs(browser, site + scenario),
          await frameMs(browser, base + sandbox),
        ])
      const [own, released] = [0, 1].map((i) => median(rounds.map((round) => round[i])))
      detail(`A frame of ${name}`, `${own.toFixed(1)} ms`)
      releaseRatio(`A frame of ${name}, against ${other.name}`, own / released, LIMIT)
    }
  })
}
