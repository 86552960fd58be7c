// Whatever a teacher does not mean as emphasis or as a placeholder appears as it was typed.

import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { declaredRules } from '../../../scenario/document/rules/rule-runs.ts'
import { library } from '../../../scenario/registry/catalogue.ts'
import { withRuleNumbers } from '../../../simulation/trace/rule-citations.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { Announcements } from '../../lesson/story/announcements.tsx'
import { NotesPane } from '../../lesson/story/notes-pane.tsx'
import { showStep } from '../../store/story/step-runs.ts'
import { lessonSlides } from './deck/lesson-slides.ts'
import { textOf } from './deck/slide.ts'
import { Handout } from './handout.tsx'
import { lessonOpening, walkLesson } from './walk-lesson.ts'
import '../../store/links/own-document.ts'

const PARTS = { answers: true, notes: true, map: false }

/** Each field has its name before the typed text, so that a test can tell which one is missing. */
const lessonWith = (typed) => ({
  title: 'Own text',
  hosts: [{ name: 'A' }, { name: 'B' }],
  processes: [
    { name: 'client', host: 'A', args: { do: [{ send: { to: 'server' } }] } },
    { name: 'server', host: 'B', args: { do: [{ receive: {} }, { reply: {} }] } },
  ],
  story: [
    {
      id: 'ask',
      at: { ms: 1.5 },
      title: `Title ${typed}`,
      text: `Caption ${typed}`,
      note: `Note ${typed}`,
      ask: 'next',
    },
  ],
  predictions: [
    {
      id: 'next',
      question: `Question ${typed}`,
      choices: [{ text: `Choice ${typed}`, correct: true }, { text: 'It waits' }],
      because: `Reason ${typed}`,
    },
  ],
  notes: { history: `History ${typed}` },
})

const FIELDS = ['Title', 'Caption', 'Note', 'Question', 'Choice', 'Reason', 'History']

test.each([
  'a*b*c, x_1, `a\\b` and \\n',
  '2**3 and 4**5',
  'f(**kwargs) and g(**kwargs)',
  '{a: 1}, {a:1}, f"{x}" and f"{x:.2f}"',
])('%s appears as typed on the page, in announcements, the handout and the deck', async (typed) => {
  const { document, sentence } = loadDocument(lessonWith(typed), { hosts: HOST_LIMITS.file })
  expect(sentence).toBeUndefined()
  const { store, state, open, act, text, column } = pageUser()
  await open(document, { authored: true })
  const opening = lessonOpening(state(), state().inputs)
  await act(() => showStep(store, 0))
  const asked = column()
  await act((s) => s.choose(0))
  expect(text(Announcements)).toContain(`Choice ${typed}`)
  await act((s) => s.reveal())
  const page = asked + column() + text(NotesPane)

  let isOver = false
  const walk = walkLesson(opening, true, new AbortController().signal).finally(() => {
    isOver = true
  })
  while (!isOver) await act(() => {})
  const lesson = await walk
  const handout = text(Handout, { lesson, parts: PARTS, maps: [], url: 'https://example.org/' })
  const deck = lessonSlides(lesson, '')
    .flatMap(({ title, caption, notes }) => [title, ...caption.map(textOf), ...notes])
    .join('\n')
  for (const [name, output] of Object.entries({ page, handout, deck }))
    for (const field of FIELDS) expect(output, name).toContain(`${field} ${typed}`)
})

test('the library has no misspelt placeholder or unmatched mark of a rule, which would appear as typed too', () => {
  for (const { id, story, predictions, takeaway, notes, rules } of library) {
    const text = JSON.stringify([story, predictions, takeaway, notes, rules])
    const known = declaredRules({ rules }).map((rule, i) => ({ id: rule.id, number: i + 1 }))
    expect(withRuleNumbers(text, known), id).not.toMatch(/\{(?!metric:|switch:)[A-Za-z]+:\w/)
  }
  const texts = library
    .flatMap(declaredRules)
    .flatMap(({ text, changes = [] }) => [text, ...changes.map(({ write = '' }) => write)])
  expect(texts.length).toBeGreaterThan(0)
  expect(texts.filter((text) => text.split('**').length % 2 === 0)).toEqual([])
})
