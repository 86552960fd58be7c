/** Decides which of a step's words still hold in a run with other values, and generates the rest. */

import { firstFailure } from '../../../analysis/invariants.ts'
import { seriesOf } from '../../../analysis/lesson/message-fields.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { byRecord } from '../../../analysis/lesson/sorted.ts'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import { decisionSentence } from '../../../analysis/lesson/work.ts'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { decisionsIn } from '../../../explanation/decisions.ts'
import type { ExplainedRun } from '../../../explanation/explanation.ts'
import type { ScenarioDocument, StoryStep } from '../../../scenario/document/document.ts'
import { breaksAssumption } from '../../../scenario/document/story/active-steps.ts'
import { comparedPicture, figuresOf } from '../../../scenario/document/story/pictures.ts'
import { placeholderParts } from '../../../simulation/trace/placeholder.ts'
import { stepOfPicture } from '../../drawing/picture/composition.ts'
import { momentOf } from '../../drawing/picture/moment.ts'
import type { Caption } from '../app-state.ts'
import { differingValues } from '../changes/values.ts'
import { isPlot, takenByPlot } from '../pictures/sweep-plots.ts'
import { tryToExplain } from './try-to-explain.ts'

/** A caption has room only for the last decisions of its step. */
const CAPTION_SENTENCES = 3

/** Stands where there is no decision or violation to tell. */
const LEFT_OUT = 'The caption of this step is left out, because it was written for other values.'

const NUMBER_WORDS: Readonly<Record<string, number>> = {
  ...{ two: 2, twice: 2, both: 2, three: 3, four: 4, five: 5, six: 6, seven: 7, eight: 8 },
  ...{ nine: 9, ten: 10, twelve: 12 },
}
const NUMBER_WORD = `\\b(${Object.keys(NUMBER_WORDS).join('|')})\\b`
/** A number that an author has typed and that counts nothing in the picture. The digits of a name such as `P2` or “Phase 1” are none. */
const MEASURE = new RegExp(
  `(?<![\\p{L}\\d]|(?:phase|step) )\\d|\\b(half|hundred|thousand)\\b|${NUMBER_WORD}\\s(\\w*seconds|minutes|hours|times)`,
  'iu',
)

const countsIn = (text: string): number[] =>
  [...text.matchAll(new RegExp(NUMBER_WORD, 'gi'))].flatMap(
    ([word]) => NUMBER_WORDS[word.toLowerCase()] ?? [],
  )

/** Whether two runs have the same machines, and the same kinds of records at the same times before `prefix`. */
function beginAlike(
  { model: one }: ExplainedRun,
  { model: other }: ExplainedRun,
  prefix: number,
): boolean {
  if (one.cards.length !== other.cards.length || other.trace.length < prefix) return false
  const [a, b] = [one.trace, other.trace]
  for (let i = 0; i < prefix; i++)
    if (a.time(i) !== b.time(i) || a.kind(i) !== b.kind(i)) return false
  return true
}

/** The lesson's own values of the parameters that the user has changed. */
function replacedValues(
  { switches = [] }: ScenarioDocument,
  run: ExplainedRun,
  own: ExplainedRun,
): unknown[] {
  return switches.flatMap(({ key, default: usual }) => {
    const [now, before] = [run, own].map(({ inputs }) => inputs.parameters[key] ?? usual)
    return now === before ? [] : [before]
  })
}

/** The step's picture in a run, and everything that has happened on its lanes by then. */
function viewOf(document: ScenarioDocument, step: StoryStep, { model }: ExplainedRun) {
  const to = stepCursors(model.trace, [step])[0] ?? { time: 0, ordinal: 0 }
  const picture = stepOfPicture(document, step, model, to)
  const { prefix, range } = momentOf({ model, cursor: to }, picture)
  const items = withSubject(model, step.show).unfolded.overlapping(
    range?.first ?? 0,
    prefix,
    Number.POSITIVE_INFINITY,
  )
  const arrived = ({ arrivals }: Item): Item['arrivals'] => arrivals.filter(({ at }) => at < prefix)
  const events = items.map((item) => [
    item.node.id,
    item.label,
    item.arrivals.length,
    arrived(item).map(({ to, lost }) => [to.id, lost]),
  ])
  // With more participants, the picture has more votes but no new kind of event.
  const kinds = items.map((item) =>
    JSON.stringify([
      item.type,
      item.tone,
      seriesOf(item.train ? { label: item.train } : item),
      arrived(item)[0]?.lost,
    ]),
  )
  return {
    picture,
    first: range?.first ?? 0,
    prefix,
    isEmpty: items.length === 0,
    events: JSON.stringify(events),
    kinds: [...new Set(kinds)].sort().join(),
  }
}

/** What the machines decide within a step. Of the decisions under one rule, the latest stands for the others. */
function decisionSentences({ model }: ExplainedRun, first: number, prefix: number): string[] {
  const made = decisionsIn(model).filter(
    ({ at, isRoutine }) => !isRoutine && first <= at && at < prefix,
  )
  return [...new Map(made.map((each) => [each.rule, each])).values()]
    .sort(byRecord)
    .slice(-CAPTION_SENTENCES)
    .map((each) => decisionSentence(model, each))
}

/** The events of one run cannot show whether a plot or a comparison still has its point. */
function captionOfSeveralRuns(
  document: ScenarioDocument,
  step: StoryStep,
  run: ExplainedRun,
  own: ExplainedRun,
): Pick<Caption, 'title' | 'text'> | undefined {
  const values = differingValues(document, run.inputs, own.inputs)
  const figures = [step, comparedPicture(step) ?? step].flatMap((each) => figuresOf(document, each))
  const isChanged = (name: string): boolean =>
    Object.keys(takenByPlot(document, name, values)).length > 0
  if (figures.some(isChanged)) return { title: 'The plot with your values', text: LEFT_OUT }
  const quotesRun = placeholderParts(step.text).some((part) => typeof part !== 'string')
  const mayHold = !quotesRun && !breaksAssumption(document, step, run.inputs.parameters)
  if (mayHold && figures.length > 0 && figures.every(isPlot)) return {}
  return step.compare ? { title: 'The comparison with your values', text: LEFT_OUT } : undefined
}

/**
 * Nothing can tell whether prose is true, so this errs towards the generated words. The text stays if the picture has
 * the same events and the text has no number of its own. The title stays if it has the same kinds of events. While the
 * new value has had no effect, a count such as “three participants” may stay too, unless it may be the old value.
 * What the events cannot show, the author states in `assumes`.
 */
export function captionOf(
  document: ScenarioDocument,
  step: StoryStep,
  run: ExplainedRun,
  own: ExplainedRun,
): Pick<Caption, 'title' | 'text'> {
  const ofSeveral = captionOfSeveralRuns(document, step, run, own)
  if (ofSeveral) return ofSeveral
  const [now, before] = [viewOf(document, step, run), viewOf(document, step, own)]
  const isUnaffected = now.prefix === before.prefix && beginAlike(run, own, now.prefix)
  const replaced = replacedValues(document, run, own)
  const hasNumber = (text: string): boolean =>
    MEASURE.test(text) || countsIn(text).some((count) => !isUnaffected || replaced.includes(count))
  const isFixed = (text: string): boolean =>
    placeholderParts(text).some((part) =>
      typeof part === 'string' ? hasNumber(part) : part.name.includes('@'),
    )
  const mayHold = !now.isEmpty && !breaksAssumption(document, step, run.inputs.parameters)
  const isSame = mayHold && now.events === before.events
  const isAlike = mayHold && now.kinds === before.kinds
  const keepsTitle = isAlike && !isFixed(step.title)
  const keepsText = isSame && !isFixed(`${step.text} ${step.try ?? ''}`)
  if (keepsTitle && keepsText) return {}
  const subject = firstFailure(run.model, now.prefix)?.record ?? null
  const violation =
    subject === null
      ? undefined
      : tryToExplain({ document, run, baseline: run, picture: now.picture, subject })?.steps.at(-1)
  const sentences = [...decisionSentences(run, now.first, now.prefix), violation?.text ?? '']
  return {
    title: keepsTitle ? undefined : (violation?.title ?? 'The run with your values'),
    text: keepsText ? undefined : sentences.join(' ').trim() || LEFT_OUT,
  }
}
