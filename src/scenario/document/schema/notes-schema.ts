/** What a lecturer would add to a lesson, for the student who works alone. It is never projected. */
import * as v from 'valibot'
import { READING_ADDRESS } from '../story/reading-address.ts'
import { kebab, list, objectOf, optional, required, sentence, text } from './base-schemas.ts'
import { fact, noteText, suggestion } from './story-schema.ts'

export const studentQuestion = objectOf({
  question: required(sentence, 'The question, as a student would ask it.'),
  answer: required(noteText, 'Its answer.'),
  step: optional(kebab, 'The id of the step whose run answers it. A button opens that step.'),
  suggestion: optional(
    suggestion,
    'A change that the button makes to the step’s run. Its `label` is the button’s text.',
  ),
  facts: optional(
    list(fact, 8, 1),
    'What the answer says about that run. The library’s tests check them.',
  ),
})

const webAddress = v.pipe(
  text(500),
  v.regex(
    READING_ADDRESS,
    'must be a web address that begins with https:// or http://, or a DOI that begins with doi:, and have no spaces inside',
  ),
)

export const reading = objectOf({
  citation: required(text(500), 'The work’s authors, title and year, as plain text.'),
  url: optional(webAddress, 'Its address, which begins with `https://`, `http://` or `doi:`.'),
  why: optional(sentence, 'Why to read it, as plain text.'),
})

export const notes = objectOf({
  problem: optional(noteText, 'The problem that the lesson is about.'),
  prerequisites: optional(noteText, 'What to know first.'),
  readFirst: optional(list(kebab, 3, 1), 'The ids of the library’s lessons that teach it.'),
  assumptions: optional(noteText, 'The assumptions about failures and timing.'),
  history: optional(noteText, 'Where the idea comes from.'),
  questions: optional(list(studentQuestion, 6, 1), 'Questions that students ask.'),
  readings: optional(list(reading, 12), 'Further reading.'),
})
