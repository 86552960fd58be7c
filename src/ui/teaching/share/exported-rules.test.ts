// @slow
// The rules and their demonstrations in a lecture, a deck and a handout.
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { needsOf } from '../../../scenario/document/rules/rule-runs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { rulesIn, ruleText } from '../../../simulation/trace/run-rules.ts'
import { testPage } from '../../../testing/page/page.ts'
import { demonstrate } from '../../store/changes/demonstration.ts'
import { linkOf, readLink } from '../../store/links/link.ts'
import { lessonSlides } from './deck/lesson-slides.ts'
import { singleSlide } from './deck/linked-slides.ts'
import { forLecture, fromStart } from './from-start.ts'
import { Handout } from './handout.tsx'
import { lessonOpening, visitRun, walkLesson } from './walk-lesson.ts'

const { store, state, act, open } = testPage()
const { signal } = new AbortController()
const openingOf = (link) => readLink(link, libraryDocument).opening

/** Serves the simulator's requests until the task has ended. */
async function served(task) {
  let isOver = false
  const result = task.finally(() => {
    isOver = true
  })
  while (!isOver) await act(() => {})
  return result
}

async function linkToNeed(document, rule) {
  await open(document, { tab: 'diagram' })
  await act(() => demonstrate(store, { rule, kind: 'without' }))
  return linkOf(state())
}

test.each([
  ['paxos', 'propose', 'has no fault'],
  ['two-phase-commit', 'vote-yes', 'is run by hand'],
])('a lecture has a slide for the need of %s’s rule “%s”, which %s', async (id, rule) => {
  const document = libraryDocument(id)
  const link = await linkToNeed(document, rule)
  const added = encodeLink(forLecture(decodeLink(link).state, openingOf(link)))
  const slide = await served(singleSlide(openingOf(added), added, signal))
  expect(slide.title).toBe(needsOf(document).find((need) => need.rule === rule).without.title)
  expect(slide.caption[0].pieces[0].text).toMatch(/^Why is rule \d+ needed\?$/)
  expect(fromStart(decodeLink(link).state, document).demonstration).toBeUndefined()
})

test('a handout gives the rules the whole width, and only in their own steps, also after a demonstration’s slide', async () => {
  const document = libraryDocument('two-phase-commit')
  await served(visitRun(openingOf(await linkToNeed(document, 'commit')), signal))
  const opening = lessonOpening({ document, authored: false }, defaultInputs(document))
  const lesson = await served(walkLesson(opening, true, signal))
  const parts = { answers: true, notes: false, map: false }
  const props = { lesson, parts, maps: [], url: 'https://example.org/' }
  const sections = renderToStaticMarkup(createElement(Handout, props)).split('<h2>')
  const withRules = sections.filter((each) => each.includes('A participant</tspan>'))
  expect(withRules).toHaveLength(2)
  for (const section of withRules) expect(section).toMatch(/^\d+\. .*class="handout-rules"/s)
})

test('a handout with answers, and the notes of a slide of rules, have every rule and detail', async () => {
  const document = libraryDocument('two-phase-commit')
  const opening = lessonOpening({ document, authored: false }, defaultInputs(document))
  const lesson = await served(walkLesson(opening, true, signal))
  const { rules } = lesson.steps.at(-1).state.run.setup
  const sentences = [...rulesIn(rules), ...rules.details.map((pieces) => ({ pieces }))].map(
    ruleText,
  )
  const foundIn = (text) => sentences.filter((sentence) => text.includes(sentence))
  const printed = (answers) =>
    renderToStaticMarkup(
      createElement(Handout, { lesson, parts: { answers }, maps: [], url: 'https://example.org/' }),
    ).replace(/<title>.*?<\/title>|<[^>]*>/g, '')
  expect(foundIn(printed(true))).toEqual(sentences)
  expect(printed(false)).not.toContain('In this simulation')
  const inNotes = lessonSlides(lesson, '').map(({ notes }) => foundIn(notes.join('\n')))
  expect(inNotes.filter(({ length }) => length > 0)).toEqual([sentences, sentences])
})
