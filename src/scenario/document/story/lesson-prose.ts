/** What a lesson says besides its steps' titles and captions, and where its page of text says it. */
import { RULES_FIGURE, ruleText } from '../../../simulation/trace/run-rules.ts'
import type { ScenarioDocument } from '../document.ts'
import { holds, valuesOf } from '../parameters.ts'
import { rulesOfRun } from '../rules/rule-wording.ts'
import { activeSteps } from './active-steps.ts'
import { lessonInputs } from './pages.ts'
import { runOfStep } from './pictures.ts'

export interface Prose {
  readonly text: string
  /** Its place on the page of text. Undefined if the lesson says it only with other parameters. */
  readonly anchor?: string | undefined
}

export const stepAnchor = (id: string | undefined): string => `step-${id}`
export const answerAnchor = (id: string | undefined): string => `answer-${id}`
export const ruleAnchor = (id: string): string => `rule-${id}`

const at = (anchor: string | undefined, ...texts: (string | undefined)[]): Prose[] =>
  texts.flatMap((text) => (text ? { text, anchor } : []))

function proseOfNotes({ takeaway, notes = {} }: ScenarioDocument): Prose[] {
  const { questions = [], readings = [] } = notes
  return [
    ...at('problem', notes.problem),
    ...at('prerequisites', notes.prerequisites),
    ...at('takeaway', takeaway?.title, takeaway?.text, takeaway?.today),
    ...at('assumptions', notes.assumptions),
    ...questions.flatMap(({ question, answer }) => at('questions', question, answer)),
    ...at('history', notes.history),
    ...readings.flatMap(({ citation, why }) => at('reading', citation, why)),
    ...at('model', takeaway?.sources, takeaway?.omits),
  ]
}

function proseOfSteps(document: ScenarioDocument): Prose[] {
  const shown = activeSteps(document)
  const notes = document.story.flatMap((step) => {
    const anchor = step.ask ? answerAnchor(step.id) : stepAnchor(step.id)
    return at(shown.includes(step) ? anchor : undefined, step.note)
  })
  const questions = document.predictions.flatMap(({ id, question, because, choices }) => {
    const step = shown.find(({ ask }) => ask === id)
    return [
      ...at(step && stepAnchor(step.id), question),
      ...at(step && answerAnchor(step.id), because, ...choices.map(({ feedback }) => feedback)),
    ]
  })
  return [...notes, ...questions]
}

/** The rules are worded for the runs of the steps that list them, and the last such step has the further details. */
function proseOfRules(document: ScenarioDocument): Prose[] {
  const steps = activeSteps(document).filter(({ figures }) => figures?.includes(RULES_FIGURE))
  const values = steps.map((step) =>
    valuesOf(document, lessonInputs(document, runOfStep(document, step)).parameters),
  )
  const lists = values.map((each) => rulesOfRun(document, each))
  const listed = lists.flatMap((list) => list?.roles ?? []).flatMap(({ rules }) => rules)
  const { roles = [], details = [] } = document.rules ?? {}
  const ofRules = roles
    .flatMap(({ rules }) => rules)
    .flatMap(({ id, text }) => {
      const worded = listed.findLast((rule) => rule.id === id)
      return worded ? at(ruleAnchor(id), ruleText(worded)) : at(undefined, text)
    })
  const shown = lists.at(-1)?.details?.map((pieces) => ruleText({ pieces })) ?? []
  const others = details.filter(({ when }) =>
    when?.some((each) => !holds(each, values.at(-1) ?? {})),
  )
  return [
    ...ofRules,
    ...at(stepAnchor(steps.at(-1)?.id), ...shown),
    ...at(undefined, ...others.map(({ text }) => text)),
  ]
}

export const anchoredProse = (document: ScenarioDocument): Prose[] =>
  [proseOfNotes, proseOfSteps, proseOfRules].flatMap((proseOf) => proseOf(document))

export const proseBesideCaptions = (document: ScenarioDocument): string[] =>
  anchoredProse(document).map(({ text }) => text)
