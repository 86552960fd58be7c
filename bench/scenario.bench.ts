/**
 * Texts of random lines, in processor time. In the page, a change counts until all workers are idle again, and its baseline is
 * the same text once the resolver knows it, which is one run and its drawing. On the command line, the baseline is one recorded run.
 * `SCENARIOS=all` takes every Sandbox. Needs dist/.
 */
import type { Page } from '@playwright/test'
import { TextFile } from '../src/cli/text-file.ts'
import { TextMemory } from '../src/many-runs/text/memory.ts'
import { recordRun } from '../src/many-runs/what-if/recorded-run.ts'
import { hasSandbox } from '../src/scenario/document/by-hand.ts'
import { library } from '../src/scenario/registry/catalogue.ts'
import { runScenario } from '../src/scenario/runner/run.ts'
import { RandomStream } from '../src/simulation/engine/random.ts'
import { randomLine, randomOperation } from '../src/testing/runs/random-lines.ts'
import { resolvedText } from '../src/testing/runs/resolved-text.ts'
import { withBrowser } from './browser.ts'
import { cpuClock } from './clicks.ts'
import { cpuMs, detail, limitedRatio, median, ratioRow, row } from './statistics.ts'
import { openText, SETTLED, TEXT_EDITOR } from './typed-session.ts'

const SAMPLE = ['whole-system', 'lost-reply', 'two-phase-commit', 'stale-cache', 'raft-log']
const SEED = 2027
/** The page goes on working for a moment after it has drawn the result. */
const AFTERMATH_MS = 300

interface Text {
  readonly heading: string
  /** Its last line is an operation. */
  readonly text: string
  /** It has a crash there instead. */
  readonly earlier: string
}

/** Texts of 1 to 50 lines. A line that is refused is drawn again. */
async function textsOf(id: string): Promise<Text[]> {
  const [random, memory, heading] = [new RandomStream(SEED, id), new TextMemory(), `system ${id}`]
  const texts: Text[] = []
  let above = heading
  let [{ run, lines }] = (await resolvedText(above, { memory })).runs
  while (lines.length < 50) {
    const operation = randomOperation(run.model, random)
    const earlier = `${above}\ncrash ${run.model.setup.hosts[0].name}`
    texts[lines.length] = { heading, text: `${above}\n${operation}`, earlier }
    const line = lines[0] ? randomLine(run.model, lines.at(-1).ns, random) : operation
    const [longer] = (await resolvedText(`${above}\n${line}`, { memory })).runs
    if (longer) [above, { run, lines }] = [`${above}\n${line}`, longer]
  }
  return texts
}

async function costOf(page: Page, text: string): Promise<number> {
  const cpuTime = await cpuClock(page)
  await page.getByLabel(TEXT_EDITOR).press('ControlOrMeta+a')
  const before = await cpuTime()
  await page.keyboard.insertText(text)
  await page.waitForTimeout(AFTERMATH_MS / 3)
  await page.locator(SETTLED).waitFor({ state: 'attached' })
  await page.waitForTimeout(AFTERMATH_MS)
  return (await cpuTime()) - before
}

/** Returns the times of the work and of its baseline. */
type Measure = (text: Text, page: Page) => Promise<[number, number]>

const changeFrom =
  (start: keyof Text): Measure =>
  async (text, page) => {
    await costOf(page, text[start])
    const ms = await costOf(page, text.text)
    await costOf(page, text.heading)
    return [ms, await costOf(page, text.text)]
  }

const command: Measure = async ({ text }) => {
  const file = TextFile.read('scenario.txt', text)
  const ms = await cpuMs(async () => {
    const { main } = await file.resolved({})
    runScenario(file.document, main.inputs, { level: 'everything' })
    await file.report(main, main.inputs)
  })
  const { main } = await file.resolved({})
  return [ms, await cpuMs(() => recordRun(file.document, main.inputs))]
}

/** The paste comes first, because the resolver would remember its lines. */
const MEASURES = [
  { name: 'Pasting 20 lines', lines: 20, measure: changeFrom('heading'), limit: 5 },
  { name: 'Editing the last of 5 lines', lines: 5, measure: changeFrom('earlier'), limit: 1.5 },
  { name: 'Editing the last of 50 lines', lines: 50, measure: changeFrom('earlier'), limit: 1.5 },
  { name: '5 lines on the command line', lines: 5, measure: command },
  { name: '50 lines on the command line', lines: 50, measure: command },
]

export default async function bench(): Promise<void> {
  const chosen = process.env.SCENARIOS?.split(',') ?? SAMPLE
  const ids = chosen[0] === 'all' ? library.filter(hasSandbox).map(({ id }) => id) : chosen
  const results = MEASURES.map((): { ms: number; ratio: number }[] => [])
  await withBrowser(['dist'], async (browser, [site]) => {
    for (const id of ids) {
      const texts = await textsOf(id)
      const page = await openText(browser, site, texts[0].text)
      for (const [i, { name, lines, measure }] of MEASURES.entries()) {
        const [ms, baseline] = await measure(texts[lines - 1], page)
        results[i].push({ ms, ratio: ms / baseline })
        detail(`${id}: ${name}`, `${ms.toFixed(0)} and ${baseline.toFixed(0)} ms`)
      }
      await page.close()
    }
  })
  for (const [i, { name, limit }] of MEASURES.entries()) {
    const [times, ratios] = ['ms', 'ratio'].map((key) => results[i].map((each) => each[key]))
    const [usual, most] = [median(times), Math.max(...times)]
    const figure = `${usual.toFixed(0)} and ${most.toFixed(0)} ms (${ids[times.indexOf(most)]})`
    row(`${name}: the median system and the slowest`, figure)
    const print = limit ? limitedRatio : ratioRow
    print(`${name}, against one run: the median`, median(ratios), limit)
    print(`${name}, against one run: the highest`, Math.max(...ratios), limit)
  }
}
