import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, onTestFinished, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { lessonModelOf } from '../../ui/drawing/picture/load-model.ts'
import { NotesPane } from '../../ui/lesson/story/notes-pane.tsx'
import { selectPath, usePath } from '../../ui/site/gallery/path.ts'
import { StoreContext } from '../../ui/store/context.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { testPage } from '../page/page.ts'
import { corpus, findMissing } from './corpus.ts'
import { comparisonOf, drawnIn, factsOf, stateAt, timelineFactsOf, viewOf } from './screen-facts.ts'
import { openFile } from './sections.ts'

test.for(corpus('screens'))('the link of $release to $name opens that screen', async (entry) => {
  const state = await stateAt(entry.link)
  const { topic, ...facts } = entry.facts
  expect(factsOf(state), entry.link).toMatchObject(facts)
  if (topic) expect(state.inside, entry.link).toBe(lessonModelOf(state.run).levels.ofTopic(topic))
  if (entry.drawn) expect(findMissing(entry.drawn, drawnIn(state)), entry.link).toEqual([])
})

test.for(corpus('views'))('the link of $release to $name opens it', async (entry) => {
  expect(viewOf(await stateAt(entry.link)), entry.link).toMatchObject(entry.facts)
})

test.for(corpus('comparisons'))('the link of $release to $name keeps its runs', async (entry) => {
  const state = await stateAt(entry.link)
  const { pane, plots } = entry.facts
  const kept = state.document.revision > entry.revision ? { pane, plots } : entry.facts
  expect(comparisonOf(state), entry.link).toMatchObject(kept)
})

test.for(corpus('timelines'))('the link of $release to $name keeps its chart', async (entry) => {
  const state = await stateAt(entry.link)
  const { facts, runs } = timelineFactsOf(state)
  expect(facts, entry.link).toMatchObject(entry.facts)
  expect(findMissing(entry.drawn, drawnIn(state)), entry.link).toEqual([])
  if (state.document.revision === entry.revision) expect(runs, entry.link).toEqual(entry.runs)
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
