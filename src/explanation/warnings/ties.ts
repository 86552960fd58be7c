/** The ties that do not work in their step's run, and their highlights that match nothing. */

import { compareCursors } from '../../analysis/cursors.ts'
import { nowAt } from '../../analysis/lesson/figure.ts'
import { Highlights } from '../../analysis/lesson/highlights.ts'
import { labelledThings, textsOfFigure } from '../../analysis/lesson/keyword-tone.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { quoteValue } from '../../scenario/document/refusal.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import {
  answerPicture,
  figuresOf,
  type Picture,
  stepPicture,
} from '../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import { describeUnmatched } from './unmatched.ts'

interface TiedPicture {
  readonly place: string
  readonly picture: Picture
}

/** An answer that changes the parameters or adds faults has a run of its own, and is left out. */
export function tiedPictures(document: ScenarioDocument): TiedPicture[] {
  const pictures = activeSteps(document, {}).flatMap((step): TiedPicture[] => {
    const own = { place: `story ${quoteValue(step.id)}`, picture: stepPicture(document, step) }
    const question = document.predictions.find(({ id }) => id === step.ask)
    if (!question?.reveal || question.overrides || question.interventions || question.untilMs)
      return [own]
    const place = `predictions ${quoteValue(question.id)}: reveal`
    return [own, { place, picture: answerPicture(document, step, question) }]
  })
  return pictures.filter(({ picture }) => picture.ties)
}

function unmatchedHighlights(
  model: LessonModel,
  place: string,
  patterns: readonly string[],
  figures: readonly string[],
  cursors: readonly Cursor[],
): Warning[] {
  if (patterns.length === 0) return []
  const highlights = new Highlights(patterns, model)
  const things = cursors.flatMap((cursor) => labelledThings(model, [], cursor))
  const ofFigures = cursors.flatMap((cursor) => {
    const now = nowAt(model.trace.prefix(cursor), cursor.time)
    return figures.flatMap((name) => textsOfFigure(model.figures.get(name)?.(now)))
  })
  // Each kind of figure has its own way to say whose a label is, so the owner's name is not compared.
  const isInFigure = (pattern: string): boolean => {
    const forms = new Highlights([pattern, pattern.replace(/^.*?: /, '')], model)
    return ofFigures.some((text) => forms.of(text).length > 0 || forms.ofName(text).length > 0)
  }
  const names = [
    ...[...model.cards, ...model.lanes].map(({ name }) => name),
    ...model.groups.map(({ label }) => label),
    ...model.phases.map(({ text }) => text),
    ...(model.stage?.machines ?? []).flatMap(({ label }) => label ?? []),
  ]
  const matched = new Set([
    ...names.flatMap((name) => highlights.ofName(name)),
    ...things.flatMap(({ text, owner }) => highlights.of(text, owner)),
  ])
  const known = [...names, ...things.map(({ text }) => text), ...ofFigures]
  return patterns
    .filter((pattern) => !matched.has(pattern) && !isInFigure(pattern))
    .map((pattern) => describeUnmatched(place, 'Nothing in this step is labelled', pattern, known))
}

export function tieWarnings(
  document: ScenarioDocument,
  model: LessonModel,
  { place, picture }: TiedPicture,
): Warning[] {
  const { ties = [] } = picture
  const [end, ...events] = stepCursors(model.trace, [picture, ...ties])
  // A step that does not occur is reported as such.
  if (!end) return []
  const figures = [
    ...figuresOf(document, picture),
    model.defaultFigure,
    ...(model.stage?.machines ?? []).flatMap(({ sets }) => sets ?? []),
  ]
  return ties.flatMap(({ sentence, highlight = [] }, i) => {
    const [event, previous] = [events[i], events[i - 1]]
    const ofTie = `${place}: ties[${i}]`
    const fails = (problem: string): Warning[] => [
      {
        place: `${ofTie}.at`,
        says: `The event of ${quoteValue(sentence)} ${problem}, so the whole text appears at once.`,
      },
    ]
    if (!event) return fails('does not occur')
    if (event.time > end.time) return fails('comes after the end of the step')
    if (previous && compareCursors(event, previous) < 0)
      return fails('comes before that of the previous tie')
    // A rule's id is checked with the other citations.
    const labels = highlight.filter((each) => !each.startsWith('rule:'))
    return unmatchedHighlights(model, ofTie, labels, figures, [event, end])
  })
}
