/** Explains the run of a rule's demonstration: what it begins with, and then the author's words about its result. */

import { BEGIN } from '../../../analysis/cursors.ts'
import type { Show } from '../../../analysis/lesson/subject.ts'
import { machineName } from '../../../analysis/lesson/work.ts'
import {
  adjacentFollowing,
  cursorOfFollowing,
  followingsOf,
} from '../../../analysis/rules/followings.ts'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { literal } from '../../../analysis/wording/marks.ts'
import {
  type ExplainedRun,
  type Explanation,
  type ExplanationPicture,
  type ExplanationStep,
  fromSteps,
} from '../../../explanation/explanation.ts'
import { faultsOf } from '../../../explanation/faults.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { valuesOf } from '../../../scenario/document/parameters.ts'
import {
  demonstrationFigure,
  type Need,
  needOf,
} from '../../../scenario/document/rules/rule-runs.ts'
import { rulesOfRun } from '../../../scenario/document/rules/rule-wording.ts'
import type { Demonstration } from '../../../sharing/links/state.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { withRuleNumbers } from '../../../simulation/trace/rule-citations.ts'
import { ruleHighlight, rulesIn, ruleText } from '../../../simulation/trace/run-rules.ts'
import { stepOfPicture } from '../../drawing/picture/composition.ts'

const OPENING_TITLES = { without: 'Without the rule', with: 'With the rule' }

/** Without a figure it has the machines, and their history for a user who turns to the Diagram. */
function pictureOf(
  { model }: ExplainedRun,
  figure: string | undefined,
  first: Cursor,
  to: Cursor,
): ExplanationPicture {
  const range = { first, to, highlight: [] }
  if (figure !== undefined && model.figures.has(figure))
    return { ...range, figures: [figure], show: { cards: false } }
  return {
    ...range,
    figures: ['sequence'],
    show: {
      mode: 'experiment',
      ...(model.setup.protocol && { labels: 'values' }),
      history: { entries: [], end: model.trace.prefix(to), goesOn: true },
    },
  }
}

/** One paragraph with the run's faults up to an instant. */
function faultWords(run: ExplainedRun, until: Cursor): string {
  // The run is its own baseline, because the viewer has caused none of its faults.
  const faults = faultsOf(run, run)
    .filter(({ at, intervention }) => !isCall(intervention) && at < run.model.trace.prefix(until))
    .map(({ label }) => label)
  return faults.length > 0 ? `**In this run:** ${faults.join(' ')}` : ''
}

function exampleSteps(
  document: ScenarioDocument,
  run: ExplainedRun,
  id: string,
): ExplanationStep[] {
  const { model } = run
  const figure = demonstrationFigure(document)
  const rule = rulesIn(model.setup.rules).find((each) => each.id === id)
  const following = followingsOf(model).find((each) => each.rule === id)
  if (!rule || !following) {
    const picture = pictureOf(run, figure, BEGIN, BEGIN)
    return [
      { kind: 'result', title: 'No machine follows it in this run', text: '', picture, causes: [] },
    ]
  }
  const to = cursorOfFollowing(model, following)
  const first = adjacentFollowing(model, to, -1) ?? BEGIN
  const picture = { ...pictureOf(run, figure, first, to), highlight: [ruleHighlight({ id })] }
  const title = `${machineName(model, following.host)} follows rule ${rule.number}`
  const text = `${literal(ruleText(rule))}\n\n${faultWords(run, to)}`.trim()
  return [{ kind: 'result', title, text, picture, causes: [] }]
}

/** The needed rule, and the others that the faulty variant rewords. Both runs quote the same ones. */
function affectedRules(document: ScenarioDocument, need: Need): string[] {
  const rules = rulesOfRun(document, valuesOf(document, need.without.inputs.parameters))
  return rulesIn(rules)
    .filter((rule) => rule.id === need.rule || (rule.isChanged && ruleText(rule) !== ''))
    .map(({ id }) => id)
}

/** Unless the author names the deciding event, the whole history scrolls, as in any experiment. */
function needPicture(
  document: ScenarioDocument,
  run: ExplainedRun,
  need: Need,
  kind: 'without' | 'with',
): ExplanationPicture {
  const { model } = run
  const ending = need[kind]
  const to = stepCursors(model.trace, [ending])[0] ?? { time: model.trace.simulatedNs, ordinal: -1 }
  const first = adjacentFollowing(model, BEGIN, 1) ?? BEGIN
  const figure = ending.figures ? undefined : demonstrationFigure(document, need)
  const hasFigure = figure !== undefined && model.figures.has(figure)
  const figures = ending.figures ?? (hasFigure ? [figure, 'sequence'] : ['sequence'])
  const picture = stepOfPicture(document, { ...ending, figures }, model, to)
  const show = {
    ...(!picture.first && pictureOf(run, undefined, first, to).show),
    ...(hasFigure && { cards: false }),
    ...(picture.show as Show | undefined),
    quotedRules: affectedRules(document, need),
  }
  const highlight = [...(picture.highlight ?? []), ruleHighlight({ id: need.rule })]
  return { ...picture, first: picture.first ?? first, show, highlight }
}

function needSteps(
  document: ScenarioDocument,
  run: ExplainedRun,
  id: string,
  kind: 'without' | 'with',
): ExplanationStep[] {
  const need = needOf(document, id, run.inputs)
  if (!need) return []
  const { trace, setup } = run.model
  const { title, text, formerlyAt } = need[kind]
  const picture = needPicture(document, run, need, kind)
  const { first = BEGIN, played = first, to } = picture
  const cited = (words: string): string => withRuleNumbers(words, rulesIn(setup.rules))
  // A ring would tell the class where the harm is going to show.
  const unmarked = { ...picture, highlight: [ruleHighlight({ id })], reserved: picture.highlight }
  const atNs = formerlyAt && stepCursors(trace, [{ at: formerlyAt }])[0]?.time
  return [
    {
      kind: 'change',
      title: OPENING_TITLES[kind],
      text: need.scene ? cited(need.scene) : faultWords(run, to),
      picture: { ...unmarked, to: played, until: to },
      causes: [],
    },
    { kind: 'result', title: cited(title), text: cited(text), picture, atNs, causes: [] },
  ]
}

export function explainDemonstration(
  document: ScenarioDocument,
  run: ExplainedRun,
  { rule, kind }: Demonstration,
): Explanation | null {
  const steps =
    kind === 'example' ? exampleSteps(document, run, rule) : needSteps(document, run, rule, kind)
  const end = steps.at(-1)?.picture.to
  return end ? fromSteps(steps, Math.max(0, run.model.trace.prefix(end) - 1), null) : null
}
