// @slow
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, onTestFinished, test } from 'vitest'
import { groupBy } from '../../base/group-by.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { lessonModelOf } from '../../ui/drawing/picture/load-model.ts'
import { NotesPane } from '../../ui/lesson/story/notes-pane.tsx'
import { selectPath, usePath } from '../../ui/site/gallery/path.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { StoreContext } from '../../ui/store/context.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { testPage } from '../page/page.ts'
import { corpus, findMissing } from './corpus.ts'
import { comparisonOf, drawnIn, factsOf, stateAt, timelineFactsOf, viewOf } from './screen-facts.ts'
import { openFile } from './sections.ts'

function expectScreen(state: AppState, entry): void {
  const { topic, ...facts } = entry.facts
  expect(factsOf(state), entry.where).toMatchObject(facts)
  if (topic) expect(state.inside, entry.where).toBe(lessonModelOf(state.run).levels.ofTopic(topic))
  if (entry.drawn) expect(findMissing(entry.drawn, drawnIn(state)), entry.where).toEqual([])
}

function expectView(state: AppState, entry): void {
  expect(viewOf(state), entry.where).toMatchObject(entry.facts)
}

function expectRuns(state: AppState, entry): void {
  const { pane, plots } = entry.facts
  const kept = state.document.revision > entry.revision ? { pane, plots } : entry.facts
  expect(comparisonOf(state), entry.where).toMatchObject(kept)
}

function expectChart(state: AppState, entry): void {
  const { facts, runs } = timelineFactsOf(state)
  expect(facts, entry.where).toMatchObject(entry.facts)
  expect(findMissing(entry.drawn, drawnIn(state)), entry.where).toEqual([])
  if (state.document.revision === entry.revision) expect(runs, entry.where).toEqual(entry.runs)
}

const checked = (name: string, check: typeof expectScreen) =>
  corpus(name).map((entry) => ({
    ...entry,
    check,
    where: `${name} of ${entry.release}: ${entry.link}`,
  }))

const entries = [
  ...checked('screens', expectScreen),
  ...checked('views', expectView),
  ...checked('comparisons', expectRuns),
  ...checked('timelines', expectChart),
]

// Several releases recorded different facts of one link, which is opened once for all of them.
// Sorting puts the links to one run side by side, so that they find it in the cache.
const links = [...groupBy(entries, ({ link }) => link)]
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .map(([, its]) => ({ ...its[0], its }))

test.for(links)('the link of $release to $name opens that screen', async ({ link, its }) => {
  const state = await stateAt(link)
  for (const entry of its) entry.check(state, entry)
})

test.for(corpus('course'))(
  'the link of $release to $scenario in $path opens both',
  async ({ scenario, path, link }) => {
    onTestFinished(() => selectPath(null))
    selectPath(path)
    expect(usePath.getState().id).toBe(path)
    expect((await readLink(link, libraryDocument)).opening.document.id).toBe(scenario)
  },
)

test.for(corpus('readings'))('a file of $release shows its picture and readings', async (entry) => {
  const { store, state, open } = testPage()
  await open(openFile(entry), { authored: true })
  expect(findMissing(entry.drawn, drawnIn(state()))).toEqual([])
  const value = { ...store, getInitialState: state }
  const notes = renderToStaticMarkup(
    createElement(StoreContext, { value }, createElement(NotesPane)),
  )
  for (const { citation, why, url } of JSON.parse(entry.text).notes.readings) {
    expect(notes).toContain(renderToStaticMarkup(citation))
    if (why) expect(notes).toContain(renderToStaticMarkup(why))
    if (url) expect(notes).toContain(`href="${url}"`)
  }
})
