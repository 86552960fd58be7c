/** Presses Next from a lesson's start to its takeaway, in the page's store. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Approach, Store } from '../../ui/store/app-state.ts'
import { isAtTakeaway } from '../../ui/store/modes/mode.ts'
import { testPage } from '../page/page.ts'
import { cacheForRun } from './cached-runs.ts'

const MOST_PRESSES = 40

interface Stop {
  readonly state: Store
  /** The motions that led here, in order. */
  readonly approaches: readonly Approach[]
}

interface Walk {
  readonly page: ReturnType<typeof testPage>
  readonly stops: readonly Stop[]
}

async function walk(document: ScenarioDocument): Promise<Walk> {
  const page = testPage()
  const stops: Stop[] = []
  const approaches: Approach[] = []
  const unsubscribe = page.store.subscribe(({ approach }) => approach && approaches.push(approach))
  await page.open(document)
  for (;;) {
    stops.push({ state: page.state(), approaches: approaches.splice(0) })
    if (isAtTakeaway(page.state())) break
    if (stops.length > MOST_PRESSES) throw new Error('The lesson does not end.')
    await page.act(({ storyStep }) => storyStep(1))
  }
  unsubscribe()
  return { page, stops }
}

/** The suites share one walk, because each page builds the models of its runs, which takes as long as simulating them. */
export const cachedWalk = (document: ScenarioDocument): Promise<Walk> =>
  cacheForRun(document, {}, 'walk', () => walk(document))
