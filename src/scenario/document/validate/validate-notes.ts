/** Checks the references and placeholders in a lesson's notes. */

import { nearest } from '../../../base/nearest.ts'
import { placeholderParts } from '../../../simulation/trace/placeholder.ts'
import type { ScenarioDocument, StudentQuestion } from '../document.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import { checkFact, checkSuggestion } from './validate-lesson.ts'
import { checkFigures } from './validate-story.ts'

export function checkNotes(document: ScenarioDocument): void {
  const {
    story,
    predictions,
    notes: { questions = [], readFirst: _, readings: _readings, ...sections } = {},
  } = document
  // A step's note appears after the answer to the step's own question.
  for (const [i, { id, note = '' }] of story.entries())
    checkFigures(document, i, note, `story[${i}] ${quoteValue(id)}: note`, i + 1)
  for (const [i, { id, choices }] of predictions.entries())
    for (const [j, { feedback = '' }] of choices.entries()) {
      const place = `predictions[${i}] ${quoteValue(id)}: choices[${j}]: feedback`
      checkFigures(document, story.length, feedback, place)
    }
  for (const [key, text] of Object.entries(sections)) checkText(document, text, `notes: ${key}`)
  for (const [i, each] of questions.entries())
    checkQuestion(document, each, `notes: questions[${i}]`)
}

/** The lesson's notes can be read beside any run, so a value must name its own. */
function checkText(document: ScenarioDocument, text: string, place: string): void {
  checkFigures(document, document.story.length, text, place)
  for (const part of placeholderParts(text))
    if (typeof part !== 'string' && !part.name.includes('@'))
      throw new Refusal(
        place,
        `text has ${quoteValue(`{${part.kind}:${part.name}}`)}, but the notes are shown beside any run, so a value must be written as {metric:name@run}`,
      )
}

function checkQuestion(document: ScenarioDocument, question: StudentQuestion, place: string): void {
  const { answer, step, suggestion, facts = [] } = question
  const ids = document.story.map(({ id }) => id)
  checkText(document, answer, `${place}: answer`)
  if (step === undefined && (suggestion || facts.length > 0))
    throw new Refusal(place, 'a suggestion or a fact needs the step whose run it is about')
  if (step !== undefined && !ids.includes(step))
    throw new Refusal(`${place}: step`, `there is no step ${quoteValue(step)}${nearest(step, ids)}`)
  if (suggestion) checkSuggestion(document, suggestion)
  for (const fact of facts) checkFact(document, fact, `${place}: facts`)
}
