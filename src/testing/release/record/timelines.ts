/** Records links to Timelines, with and without a range, and to Sandboxes in which several jobs run. */
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import type { ChosenRange } from '../../../sharing/links/chosen-range.ts'
import { press } from '../../../ui/experimenting/sandbox/pressing.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { linkToStep } from '../../../ui/store/links/plain-links.ts'
import { testPage } from '../../page/page.ts'
import { drawnIn, pageAt, stateAt, timelineFactsOf } from '../screen-facts.ts'

type NamedLink = readonly [name: string, link: string]
type Page = ReturnType<typeof testPage>

/** The Timeline on screen as it opens, zoomed in on the second half of its past, and after Fit run. */
async function* eachRange({ store, state, act }: Page, subject: string): AsyncGenerator<NamedLink> {
  await act(({ setTab }) => setTab('timeline'))
  const { time } = state().cursor
  const ranges: Record<string, ChosenRange | null> = {
    'without a range': null,
    'with a range': { from: Math.round(time / 2), to: time },
    'after Fit run': { from: 0, to: time, fitsRun: true },
  }
  for (const [name, timeRange] of Object.entries(ranges)) {
    await act(() => store.setState({ timeRange }))
    yield [`${subject}, ${name}`, linkOf(state())]
  }
  await act(() => store.setState({ timeRange: null }))
}

async function* lessonLinks(): AsyncGenerator<NamedLink> {
  for (const id of ['two-phase-commit', 'ordered-multicast', 'raft-election']) {
    const document = libraryDocument(id)
    const step = document.story.filter(({ ask, when }) => !ask && !when)[2]
    const page = await pageAt(linkToStep(document, step.id), testPage())
    // The link of a page follows the lesson when it is rewritten, whereas this one keeps its instant.
    await page.act(({ seek, cursor }) => seek({ time: cursor.time - 1, ordinal: -1 }))
    yield* eachRange(page, `a step of ${id}`)
    const target = page.state().run.setup.hosts[0].name
    await page.act(({ intervene, cursor }) =>
      intervene({ time: cursor.time, action: 'crash', target }),
    )
    yield* eachRange(page, `a crash in ${id}`)
    await page.act(({ compare }) => compare())
    yield* eachRange(page, `Compare for a crash in ${id}`)
  }
  const page = testPage()
  await page.open(libraryDocument('two-phase-commit'), { entersSandbox: true })
  await page.act(() => press(page.store, 0))
  yield* eachRange(page, 'the Sandbox of two-phase-commit')
}

const SECOND = 1e9

/** Two workstations, whose jobs overlap. Each has a job 1, and one of those is killed by its number. */
const JOB_LINES = [
  ['W1', 'primes 1000000 @ P2 &'],
  ['W2', 'primes 1000000 @ P3 | wc @ P4 &'],
  ['W1', 'sleep 60 @ * &'],
  ['W1', 'migrate %1 P5'],
  ['W2', 'kill %1'],
  ['W1', 'jobs'],
] as const

async function* jobLinks(): AsyncGenerator<NamedLink> {
  const page = testPage(libraryDocument, { plays: false })
  const { state, act, open } = page
  await open(libraryDocument('whole-system'), { entersSandbox: true })
  const wait = () => act(({ seek, cursor }) => seek({ time: cursor.time + SECOND, ordinal: -1 }))
  for (const [i, [host, line]] of JOB_LINES.entries()) {
    await act(({ typeLine }) => typeLine(host, line))
    await wait()
    if (i !== 2) continue
    yield ['three jobs', linkOf(state())]
    yield* eachRange(page, 'three jobs')
  }
  yield* eachRange(page, 'jobs that were moved and killed')
  await act(({ intervene, cursor }) =>
    intervene({ time: cursor.time, action: 'crash', target: 'P5' }),
  )
  await wait()
  await act(({ setTab }) => setTab('diagram'))
  yield ['jobs after a crash', linkOf(state())]
}

export async function recordTimelines(): Promise<object[]> {
  const recorded = []
  for (const links of [lessonLinks, jobLinks])
    for await (const [name, link] of links()) {
      const state = await stateAt(link)
      const { revision } = state.document
      recorded.push({ name, link, revision, ...timelineFactsOf(state), drawn: drawnIn(state) })
    }
  return recorded
}
