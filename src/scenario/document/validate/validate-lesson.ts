/** Checks the references in a lesson's suggestions, outcomes, premises and takeaway. */

import { nearest } from '../../../base/nearest.ts'
import type { Outcome } from '../authoring/shorthand.ts'
import type { Fact, ScenarioDocument, StoryStep, Suggestion } from '../document.ts'
import { valuesOf } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import { identityProblem } from './identities.ts'
import { checkRecord } from './validate-record.ts'
import {
  checkCondition,
  checkFigures,
  checkPicture,
  checkRunName,
  checkVoice,
} from './validate-story.ts'
import { variableProblem } from './validate-variable.ts'

export function checkLesson(document: ScenarioDocument, checks?: readonly string[]): void {
  const { story, predictions, outcomes = [], invariants = [], takeaway } = document
  for (const id of invariants)
    if (checks && !checks.includes(id))
      throw new Refusal('invariants', `there is no check ${quoteValue(id)}${nearest(id, checks)}`)
  for (const { suggestions = [] } of [document, ...story])
    for (const each of suggestions) checkSuggestion(document, each)
  for (const [i, each] of outcomes.entries()) checkOutcome(document, each, `outcomes[${i}]`)
  predictions.forEach((question, i) => {
    const { id, reveal, run, overrides, interventions, untilMs, variable } = question
    const place = `predictions[${i}] ${quoteValue(id)}`
    const problem = variable && variableProblem(document, variable)
    if (problem) throw new Refusal(`${place}: variable`, problem)
    checkRunName(document, run, place)
    if (run !== undefined && (overrides || interventions || untilMs !== undefined))
      throw new Refusal(
        place,
        'a question that names a run has no overrides, interventions or untilMs of its own',
      )
    if (reveal?.compare) checkPicture(document, reveal.compare, `${place}: reveal: compare`)
    if (reveal) checkVoice(document, reveal, question.because ?? '', `${place}: reveal`)
    for (const at of [reveal?.historyFrom, reveal?.from, reveal?.to])
      checkInstant(document, at, `${place}: reveal`)
  })
  if (takeaway) checkFigures(document, story.length, takeaway.text, 'takeaway')
  const picture = takeaway?.picture
  if (typeof picture === 'object') checkPicture(document, picture, 'takeaway: picture')
  else if (picture !== undefined && !story.some(({ id }) => id === picture))
    throw new Refusal('takeaway: picture', `there is no step ${quoteValue(picture)}`)
  checkSliderQuestion(document)
  valuesOf(document, document.sessionParameters ?? {}, 'sessionParameters')
  for (const values of document.formerSessionParameters ?? [])
    valuesOf(document, values, 'formerSessionParameters')
  for (const { label, when = [] } of document.sessionCommands ?? [])
    for (const condition of when)
      checkCondition(document, condition, `sessionCommands ${quoteValue(label)}: when`)
  if (document.byHand?.values) valuesOf(document, document.byHand.values, 'byHand: values')
  for (const [i, question] of (document.byHand?.questions ?? []).entries())
    if (typeof question !== 'string' && question.values)
      valuesOf(document, question.values, `byHand: questions[${i}]: values`)
  for (const { id, overrides } of document.runs ?? [])
    valuesOf(document, overrides ?? {}, `runs ${quoteValue(id)}`)
}

function checkOutcome(document: ScenarioDocument, { when, text }: Outcome, place: string): void {
  for (const fact of when) checkFact(document, fact, `${place}: when`)
  // An outcome describes the user's run, and outlives the named runs when a lesson is annotated.
  checkFigures({ ...document, runs: [] }, document.story.length, text, place)
}

export function checkSuggestion(document: ScenarioDocument, suggestion: Suggestion): void {
  const place = `suggestions ${quoteValue(suggestion.label)}`
  for (const condition of suggestion.when ?? []) checkCondition(document, condition, place)
  if ('scene' in suggestion) {
    if (suggestion.outcome) checkOutcome(document, suggestion.outcome, `${place}: outcome`)
    return
  }
  if ('set' in suggestion) {
    valuesOf(document, suggestion.set, place)
    return
  }
  valuesOf(document, suggestion.needs ?? {}, place)
  checkInstant(document, suggestion.at, place)
  const problem = identityProblem(document, suggestion.target.replace(/@.*/, ''))
  if (problem !== null && suggestion.target !== 'cable') throw new Refusal(place, problem)
}

function checkInstant(
  document: ScenarioDocument,
  at: StoryStep['at'] | undefined,
  place: string,
): void {
  if (at && !('ms' in at)) checkRecord(document, at, place)
}

export function checkFact(document: ScenarioDocument, fact: Fact, place: string): void {
  if ('occurs' in fact) checkRecord(document, fact.occurs, place)
  else if ('never' in fact) checkRecord(document, fact.never, place)
  else if ('switch' in fact) checkCondition(document, fact, place)
  else if (!document.metrics.some(({ name }) => name === fact.metric))
    throw new Refusal(place, `${quoteValue(fact.metric)} is not among the metrics of this document`)
}

function checkSliderQuestion(document: ScenarioDocument): void {
  const slider = document.takeaway?.slider
  if (!slider) return
  const place = 'takeaway.slider'
  const step = document.story.find(({ id }) => id === slider.step)
  if (!step) throw new Refusal(place, `there is no step ${quoteValue(slider.step)}`)
  if (step.when)
    throw new Refusal(
      place,
      `the step ${quoteValue(step.id)} has "when", so the lesson may leave it out`,
    )
  if (step.ask)
    throw new Refusal(
      place,
      `the step ${quoteValue(step.id)} asks a question, which would hide the card`,
    )
}
