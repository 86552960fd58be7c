// @slow
// The screen, the presenter's window, the deck and the handout must agree on each page, whatever the parameters are.
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { paragraphsOf } from '../../../base/marked-text.ts'
import { loadDocument } from '../../../scenario/document/loading/load.ts'
import { storyParameters } from '../../../scenario/document/story/story-parameters.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { onlyInFull } from '../../../testing/harness/sweep-size.ts'
import { testPage } from '../../../testing/page/page.ts'
import { KeptValues } from '../../experimenting/experiment/kept-values.tsx'
import { NotesPane } from '../../lesson/story/notes-pane.tsx'
import { Step } from '../../lesson/story/step.tsx'
import { StoreContext } from '../../store/context.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { allFeedback, joinTexts, pageText } from '../../store/story/page-text.ts'
import { mainInputs, showStep } from '../../store/story/step-runs.ts'
import { stepHere } from '../../store/story/steps.ts'
import { cuesOf } from '../presenter/cues.ts'
import { lessonSlides } from './deck/lesson-slides.ts'
import { textOf } from './deck/slide.ts'
import { Handout } from './handout.tsx'
import { lessonOpening, walkLesson } from './walk-lesson.ts'
import '../../store/links/own-document.ts'

vi.mock('../../drawing/picture/lesson-svg.tsx', () => ({
  LessonSvg: ({ runs }) => describePicture(runs),
}))
vi.mock('./deck/slide-picture.tsx', () => ({
  drawDiagram: (state) => describePicture(pictureRuns(state)),
}))

const describePicture = (runs) =>
  runs
    .map(({ model: { trace }, cursor, step }) =>
      [
        'picture',
        trace.length,
        trace.simulatedNs,
        cursor.time,
        step.figures,
        step.highlight,
        'end',
      ].join(' '),
    )
    .join(' ')

const page = testPage()
const SITE = 'https://example.org/'
const ENTITIES = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#x27;': "'", '&amp;': '&' }

const withoutTags = (markup) =>
  markup
    .replace(/<\/(p|h\d|li)>/g, '\n')
    .replace(/<[^>]*>/g, '')
    .replace(/&[#\w]+;/g, (entity) => ENTITIES[entity])

function onScreen(state, ...components) {
  const value = { ...page.store, getState: () => state, getInitialState: () => state }
  const children = components.map((component, key) => createElement(component, { key }))
  return withoutTags(renderToStaticMarkup(createElement(StoreContext, { value }, ...children)))
}

async function exported(state) {
  let isOver = false
  const opening = lessonOpening(state, mainInputs(state, state.document))
  const walk = walkLesson(opening, true, new AbortController().signal).finally(() => {
    isOver = true
  })
  while (!isOver) await page.act(() => {})
  const lesson = await walk
  const parts = { answers: true, notes: true, map: false }
  const paper = renderToStaticMarkup(createElement(Handout, { lesson, parts, maps: [], url: SITE }))
  // The folded part of the rules is no page; exported-rules.test.ts checks it.
  const sections = paper
    .match(/<(section|footer).*?<\/\1>/gs)
    .map(withoutTags)
    .filter((text) => !text.startsWith('In this simulation\n'))
  return { slides: lessonSlides(lesson, SITE).slice(1), sections }
}

/** Changes the parameters and exports at once, as a teacher would. It then turns the pages on screen with Next. */
async function pagesOf(document, values, opening = {}) {
  await page.open(document, opening)
  for (const [key, value] of Object.entries(values))
    await page.act((s) => s.setParameter(key, value))
  const { slides, sections } = await exported(page.state())
  if (experimentHere(page.state())) await page.act((s) => s.resume())
  await page.act(() => showStep(page.store, 0))
  const states = [page.state()]
  while (!isAtTakeaway(page.state()) && states.length <= slides.length) {
    await page.act((s) => s.storyStep(1))
    states.push(page.state())
  }
  expect([slides.length, sections.length]).toEqual([states.length, states.length])
  const printed = [...states.filter((each) => !answerHere(each)), ...states.filter(answerHere)]
  return states.map((state, i) => {
    const { title, caption, notes, draw } = slides[i]
    const lines = caption.map((each) => (each.number ? `${each.number}. ` : '') + textOf(each))
    const cues = cuesOf(state)
    const said = [
      cues.title,
      cues.caption,
      cues.note,
      cues.question,
      cues.answer,
      cues.reason,
      cues.feedback,
    ]
    return {
      state,
      screen: onScreen(state, KeptValues, Step, NotesPane),
      presenter: paragraphsOf(joinTexts(...said))
        .map(withoutMarks)
        .join('\n'),
      deck: [title, ...lines, ...notes, draw()].join('\n'),
      handout: sections[printed.indexOf(state)],
    }
  })
}

function expectAgreement({ state, screen, presenter, deck, handout }) {
  const { title, notices, caption, note, question } = pageText(state)
  const expectIn = (outputs, ...texts) => {
    for (const [name, output] of Object.entries(outputs))
      for (const paragraph of paragraphsOf(joinTexts(...texts)))
        expect(output.replace(/\s+/g, ' '), `${name}, “${title}”`).toContain(
          withoutMarks(paragraph).replace(/\s+/g, ' '),
        )
  }
  const all = { screen, presenter, deck, handout }
  expect(title).not.toMatch(/^$|Simulating/)
  expectIn({ deck, handout }, describePicture(pictureRuns(state)))
  expectIn(all, ...notices, question?.text)
  if (answerHere(state)) {
    expectIn(
      all,
      question.answer.replace(/^\d\. /, ''),
      question.reasonNotice,
      question.reason,
      note,
    )
    return expectIn({ presenter, deck, handout }, question.answer, allFeedback(question))
  }
  expectIn(all, title, caption)
  expectIn({ screen, deck, handout }, ...(question?.choices ?? []))
  // A student finds these notes with the answer, or among the lesson's notes.
  expectIn(question || isAtTakeaway(state) ? { presenter, deck } : all, note)
}

const outputsOf = ({ state: _, ...outputs }) => Object.values(outputs)
const pageOfStep = (pages, id) => pages.find(({ state }) => stepHere(state)?.id === id)

function firstChange(document) {
  const [{ key, default: usual, values, min, max }] = [
    ...storyParameters(document),
    ...document.switches,
  ]
  const others = values?.map(({ value }) => value) ?? [min, max]
  return { [key]: others.find((value) => value !== usual) }
}

test.each([
  ['two-phase-commit', { participants: 5 }],
  ['two-phase-commit', { happens: 'deadlock' }],
  ['lost-reply', { duplicateTable: 'off', retransmitMs: 50 }],
  ...onlyInFull(library.map((document) => [document.id, firstChange(document)])),
])('the outputs of %s agree with %j', async (id, values) => {
  for (const each of await pagesOf(libraryDocument(id), values)) expectAgreement(each)
})

test.each([
  [
    'two-phase-commit',
    { noVotes: 3 },
    'yes',
    'With Participants that vote no: 3',
    'on disk, it votes YES',
  ],
  ['whole-system', { fileServers: 5 }, 'read', 'With File servers: 5', 'F1 and F2'],
  ['rpc-stubs', { aliased: 'yes' }, 'restore', 'With ', 'copies a and b into x and y'],
  ['multicast-or-unicast', { filter: 'none' }, 'filtered', 'With ', 'The bystanders pay nothing'],
])(
  'no output of %s with %j keeps the false words of “%s”',
  async (id, values, step, notice, words) => {
    const pages = await pagesOf(libraryDocument(id), values)
    for (const [i, each] of pages.entries()) {
      expectAgreement(each)
      const { nextTitle, nextCaption } = cuesOf(each.state, pages[i + 1]?.state)
      expect(withoutMarks(nextTitle + nextCaption)).not.toContain(words)
    }
    for (const output of outputsOf(pageOfStep(pages, step))) {
      expect(output).toContain(notice)
      expect(output).not.toContain(words)
    }
    for (const output of outputsOf(pages.at(-1))) expect(output).toContain('Shown without')
  },
)

test('a teacher’s lists, powers, repeated paragraphs and placeholders reach every output', async () => {
  const text = 'Two rules:\n1. Send blocks.\n2. Reply does not.\nThere are 2**3 slots.'
  const note = 'Say:\n- first\nPause.\nAsk the class.\nPause.'
  const { document } = loadDocument(
    {
      title: 'Own text',
      hosts: [{ name: 'A' }, { name: 'B' }],
      processes: [
        { name: 'client', host: 'A', args: { do: [{ send: { to: 'server' } }] } },
        { name: 'server', host: 'B', args: { do: [{ receive: {} }, { reply: {} }] } },
      ],
      switches: [{ key: 'size', label: 'Size', kind: 'number', min: 1, max: 9, default: 4 }],
      story: [
        { id: 'list', at: { ms: 0.5 }, title: 'A list', text, note },
        {
          id: 'ask',
          at: { ms: 1.5 },
          title: 'A question',
          text: 'B has the request.',
          ask: 'next',
        },
      ],
      predictions: [
        {
          id: 'next',
          question: 'What does B do?',
          choices: [
            { text: 'It replies', correct: true },
            { text: 'It waits', feedback: 'The size is only {switch:size}.' },
          ],
        },
      ],
      takeaway: { text: 'The size is {switch:size}.', picture: 'list' },
    },
    { hosts: 8 },
  )
  const [list, , answer] = await pagesOf(document, {}, { authored: true })
  for (const output of outputsOf(list))
    for (const typed of [text, note]) expect(output).toContain(typed)
  expect(answer.presenter).toContain('The size is only 4.')
  expectAgreement(answer)
  for (const each of await pagesOf(document, { size: 7 }, { authored: true })) expectAgreement(each)
})

test('every output says when a value leaves steps out', async () => {
  const [first] = await pagesOf(libraryDocument('whole-system'), { fileServers: 2 })
  for (const output of outputsOf(first)) expect(output).toContain('has 10 steps instead of 13')
})
