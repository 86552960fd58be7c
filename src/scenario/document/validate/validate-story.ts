/** Checks the references in a story: its questions, conditions, pictures and placeholders. */

import { nearest } from '../../../base/nearest.ts'
import { placeholderParts } from '../../../simulation/trace/placeholder.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import type { Condition, Prediction, ScenarioDocument } from '../document.ts'
import { either, quoteValue, Refusal } from '../refusal.ts'
import { type Picture, runOfStep } from '../story/pictures.ts'
import { keywordOffsets, passagesOf, type Voice } from '../story/ties.ts'
import { identityProblem } from './identities.ts'
import { checkRecord } from './validate-record.ts'
import { checkStepSlider } from './validate-slider.ts'

export function checkStorySteps(document: ScenarioDocument): void {
  document.story.forEach((step, i) => {
    const { id, ask, when, text, title, look = [] } = step
    const place = `story[${i}] ${quoteValue(id)}`
    if (ask !== undefined && !document.predictions.some((each) => each.id === ask))
      throw new Refusal(place, `it asks ${quoteValue(ask)}, but no prediction has this id`)
    for (const condition of when ?? []) checkCondition(document, condition, `${place}: when`)
    for (const condition of step.assumes ?? [])
      checkCondition(document, condition, `${place}: assumes`)
    if (step.assumes && ask !== undefined)
      throw new Refusal(
        place,
        'a question cannot have “assumes”; give it a “run” to fix its parameters',
      )
    checkStepSlider(document, step, place)
    checkPicture(document, step, place)
    checkVoice(document, step, text, place)
    const asked = document.predictions.find((each) => each.id === ask)
    // A question may also ask what other faults would do to the step's run.
    const addsFaults = asked?.run === undefined && asked?.interventions !== undefined
    if (asked && step.run !== undefined && step.run !== asked.run && !addsFaults)
      throw new Refusal(
        place,
        `it stands over the run ${quoteValue(step.run)}, so its question must name that run too`,
      )
    for (const name of look) {
      const problem = name === '*' ? null : identityProblem(document, name)
      if (problem !== null) throw new Refusal(`${place}: look`, problem)
    }
    if (placeholderParts(title).some((part) => typeof part !== 'string'))
      throw new Refusal(place, 'title cannot contain a placeholder; put it in the text')
    checkFigures(document, i, `${text} ${step.try ?? ''}`, place)
  })
}

export function checkVoice(
  document: ScenarioDocument,
  { ties = [], keywords = {} }: Voice,
  text: string,
  place: string,
): void {
  const found = passagesOf(text, ties).length - 1
  for (const [i, { sentence, at }] of ties.entries()) {
    if (i === found)
      throw new Refusal(
        `${place}: ties[${i}]`,
        `no sentence ${i > 0 ? 'after that of the previous tie' : 'of the text'} begins with ${quoteValue(sentence)}`,
      )
    if (!('ms' in at)) checkRecord(document, at, `${place}: ties[${i}]: at`)
  }
  for (const word of Object.keys(keywords))
    if (keywordOffsets(text, word).length === 0)
      throw new Refusal(
        `${place}: keywords`,
        `the text does not have the words ${quoteValue(word)}`,
      )
}

export function checkRunName(
  document: ScenarioDocument,
  run: string | undefined,
  place: string,
): void {
  const ids = document.runs?.map(({ id }) => id) ?? []
  if (run !== undefined && !ids.includes(run))
    throw new Refusal(place, `there is no run ${quoteValue(run)}${nearest(run, ids)}`)
}

export function checkPicture(
  document: ScenarioDocument,
  picture: Partial<Picture>,
  place: string,
): void {
  checkRunName(document, picture.run, `${place}: run`)
  for (const key of ['at', 'from', 'historyFrom'] as const) {
    const instant = picture[key]
    if (instant && !('ms' in instant)) checkRecord(document, instant, `${place}: ${key}`)
  }
  for (const name of picture.figures ?? [])
    if (name.startsWith('plot:') && !document.sweeps?.some(({ id }) => `plot:${id}` === name))
      throw new Refusal(`${place}: figures`, `there is no sweep ${quoteValue(name.slice(5))}`)
  if (!document.rules && [picture.figure, ...(picture.figures ?? [])].includes(RULES_FIGURE))
    throw new Refusal(`${place}: figures`, 'it shows the rules, but the scenario declares none')
  if (picture.compare) checkPicture(document, picture.compare, `${place}: compare`)
}

/** Refuses a comparison that no value of the parameter satisfies. */
export function checkCondition(
  document: ScenarioDocument,
  { switch: key, is, value }: Condition,
  place: string,
): void {
  const found = document.switches.find((each) => each.key === key)
  if (!found) throw new Refusal(place, `there is no parameter ${quoteValue(key)}`)
  if (found.kind === 'number') {
    if (typeof value !== 'number')
      throw new Refusal(place, `${key} is a number, and is compared with ${quoteValue(value)}`)
    return
  }
  const words = found.values.map((each) => each.value)
  if (!words.includes(value as string))
    throw new Refusal(place, `${key} takes ${either(words)}, not ${quoteValue(value)}`)
  if (is !== '=' && is !== '!=')
    throw new Refusal(place, `${key} is a string, so it is compared with = or !=, not ${is}`)
}

/** Checks the records at which the protocol's phases begin. */
export function checkPhases(document: ScenarioDocument): void {
  document.phases?.forEach(({ name, begins }, i) => {
    checkRecord(document, begins, `phases[${i}] ${quoteValue(name)}: begins`)
  })
}

/** `firstOpen` is the first step whose question the text must not answer. */
export function checkFigures(
  document: ScenarioDocument,
  step: number,
  text: string,
  place: string,
  firstOpen = step,
): void {
  for (const part of placeholderParts(text)) {
    if (typeof part === 'string') continue
    const { kind } = part
    const [name = '', run] = kind === 'metric' ? part.name.split('@') : [part.name]
    const written = quoteValue(`{${kind}:${part.name}}`)
    checkRunName(document, run, place)
    const no = (problem: string): never => {
      throw new Refusal(place, `text has ${written}, and ${problem}`)
    }
    if (kind === 'switch') {
      if (!document.switches.some(({ key }) => key === name))
        no(`there is no parameter ${quoteValue(name)}`)
    } else if (kind === 'metric') {
      if (!document.metrics.some((each) => each.kind === 'run' && each.name === name))
        no(
          `${quoteValue(name)} is not among the metrics of this document${nearest(
            name,
            document.metrics.map((each) => each.name),
          )}`,
        )
      const here = document.story[step]
      const own = run ?? (here && runOfStep(document, here)) ?? undefined
      const asked = document.story
        .slice(firstOpen)
        .find((each) => revealsAnswer(document, each.ask, name, own))
      if (asked) no(`the question ${quoteValue(asked.ask as string)} asks for it`)
    } else no(`a placeholder is {metric:…} or {switch:…}`)
  }
}

/** A question about another run gives nothing away. */
function revealsAnswer(
  document: ScenarioDocument,
  ask: string | undefined,
  metric: string,
  run: string | undefined,
): boolean {
  const question: Prediction | undefined = document.predictions.find(({ id }) => id === ask)
  if (!question || question.metric !== metric || question.run !== run) return false
  const { overrides, interventions, untilMs } = question
  return overrides === undefined && interventions === undefined && untilMs === undefined
}
