// @slow
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { isInRound } from '../../../explanation/cases.ts'
import { faultMapOf, tryPoint } from '../../../many-runs/what-if/fault-map.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { sampleOfLessons } from '../../../testing/harness/sweep-size.ts'
import { testPage } from '../../../testing/page/page.ts'
import { mapPages } from '../../experimenting/what-if/map-pages.tsx'
import { secondRunOf } from '../../store/pictures/step-focus.ts'
import { questionHere } from '../../store/story/questions.ts'
import { stepHere } from '../../store/story/steps.ts'
import { Handout } from './handout.tsx'
import { lessonMaps } from './lesson-maps.ts'
import { walkLesson } from './walk-lesson.ts'

vi.mock('../../drawing/picture/lesson-svg.tsx', () => ({
  // Each picture is printed as the fingerprints of the runs that it draws.
  LessonSvg: ({ runs }) =>
    runs.map(({ model }) => `[picture ${fingerprints.get(model.trace)} end]`),
}))
vi.mock('../../../worker/client-pool.ts', async (original) => ({
  ...(await original()),
  runMap: ({ job }, listener) => {
    void faultMapOf(job.document, job.inputs, job.kind).then(async (map) => {
      listener.found(map.points)
      for (const [i, { fault }] of map.points.entries())
        if (isInRound(fault.time, map.round)) listener.tried(i, await tryPoint(map, i))
      listener.ended()
    })
    return () => {}
  },
}))

const fingerprints = new WeakMap()
const page = testPage(libraryDocument, { plays: false })
const { signal } = new AbortController()

/** Serves the simulator's requests until the task has ended. */
async function served(task) {
  let isOver = false
  const result = task.finally(() => {
    isOver = true
  })
  while (!isOver) await page.act(() => {})
  return result
}

async function walked(document) {
  const opening = { document, authored: false, inputs: defaultInputs(document) }
  const lesson = await served(walkLesson(opening, true, signal))
  for (const state of [
    lesson.end,
    ...lesson.steps.flatMap(({ state, answer }) => [state, answer ?? state]),
  ])
    for (const run of [state.run, secondRunOf(state)])
      if (run)
        fingerprints.set(
          run.trace,
          JSON.stringify([run.summary.fingerprint, run.inputs.interventions]),
        )
  return lesson
}

const plain = (text) => text.replace(/<[^>]*>|&[^;\s]*;|[^\p{L}\d]/gu, '')

function printed(lesson, answers, maps = []) {
  const parts = { answers, notes: true, map: true }
  const url = 'https://example.org/'
  const markup = renderToStaticMarkup(createElement(Handout, { lesson, parts, maps, url }))
  return plain(markup.replaceAll('</section>', '[section end]'))
}

/** The longest part of a text that has no placeholder. */
const wordsOf = (text) =>
  text
    .split(/\{[^}]*\}/)
    .map(plain)
    .sort((a, b) => b.length - a.length)[0]

test.each(sampleOfLessons(library).map((document) => [document.id, document]))(
  'only the handout of %s with answers gives them away',
  async (_, document) => {
    const lesson = await walked(document)
    const [whole, without] = [printed(lesson, true), printed(lesson, false)]
    const first = lesson.steps.findIndex(({ answer }) => answer)
    const last = lesson.steps.findLastIndex(({ answer }) => answer)
    const notesOf = (steps) => steps.flatMap(({ state }) => stepHere(state).note ?? [])
    for (const { state } of lesson.steps) expect(whole).toContain(wordsOf(stepHere(state).text))
    if (first < 0) return expect(without).toBe(whole)
    for (const note of notesOf(lesson.steps.slice(0, first)))
      expect(without).toContain(wordsOf(note))
    const { problem, assumptions, history, questions = [] } = document.notes
    const asked = lesson.steps.flatMap(({ state }) => questionHere(state) ?? [])
    const telling = [
      ...[problem, assumptions, history, document.takeaway.text],
      ...questions.map(({ answer }) => answer),
      ...document.notes.readings.map(({ why }) => why),
      ...notesOf(lesson.steps.slice(first)),
      ...lesson.steps.slice(last + 1).map(({ state }) => stepHere(state).text),
      ...asked.flatMap(({ because, choices }) => [
        because,
        ...choices.map((each) => each.feedback),
      ]),
    ]
    for (const text of telling.filter(Boolean)) {
      expect(whole, text).toContain(wordsOf(text))
      expect(without, text).not.toContain(wordsOf(text))
    }
    for (const [i, { state, answer }] of lesson.steps.entries()) {
      if (!answer) continue
      const question = without.indexOf(wordsOf(questionHere(state).question))
      expect(question).toBeGreaterThan(0)
      // After the question's own section, nothing draws the run that answers it.
      expect(
        without.slice(without.indexOf('sectionend', question)),
        `the answer to step ${i + 1}`,
      ).not.toContain(plain(`picture ${fingerprints.get(answer.run.trace)} end`))
    }
  },
  120_000,
)

test('the maps show every written case, but not in the handout without answers', async () => {
  const document = libraryDocument('two-phase-commit')
  const lesson = await walked(document)
  const maps = await served(lessonMaps(document, 'crash', signal))
  const [whole, without] = [printed(lesson, true, maps), printed(lesson, false, maps)]
  for (const { text } of document.whatIf.cases) {
    expect(whole, text).toContain(wordsOf(text))
    expect(without, text).not.toContain(wordsOf(text))
  }
  for (const map of maps) {
    const drawn = mapPages(map, { width: 700, height: 400 }).flatMap(({ windows }) => windows)
    expect(new Set(drawn.map(({ line }) => line))).toEqual(new Set(map.lines))
  }
}, 120_000)
