/**
 * The memory of the page after several actions among other users: the JavaScript heap and the array buffers after a garbage
 * collection. The store keeps only the run before the last action, so further actions must add nothing. Needs dist/.
 */
import { libraryDocument } from '../src/scenario/registry/catalogue.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { withBrowser } from './browser.ts'
import { memoryOf, open, untilIdle } from './raft-sandbox.ts'
import { goal, limitedRatio, row } from './statistics.ts'

const LINES = ['ls', 'pwd', 'crash F1', 'pwd', 'ls']
const LINK = signLink(
  `p.whole-system@${libraryDocument('whole-system').revision}~dirtyKBps=80~fanOut=parallel~otherUsers=on~workstations=4!do=0ns:type:W1:!t=${160e9}!tab=timeline`,
)

export default async function bench(): Promise<void> {
  await withBrowser(['dist'], async (browser, [site]) => {
    const page = await open(browser, site + LINK)
    const input = page.getByRole('textbox', { name: 'Command on W1' })
    const sizes: number[] = []
    for (const line of LINES) {
      await input.fill(line)
      await input.press('Enter')
      await untilIdle(page)
      await page.getByRole('button', { name: 'Skip ahead' }).first().click()
      await untilIdle(page)
      sizes.push((await memoryOf(page))[0])
    }
    if (!page.url().includes(':crash:F1')) throw new Error('The link lacks the crash.')
    row('The page after each of five actions at 160 s', `${sizes.map(Math.round).join(', ')} MB`)
    goal('The page after five actions', sizes.at(-1), ' MB', 'at most', 260)
    limitedRatio('The page after five actions, against two', sizes.at(-1) / sizes[1], 1.15)
  })
}
