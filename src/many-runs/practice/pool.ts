/** Makes a lesson's pool of practice questions from its runs. The build does this, so that the page only draws a round. */

import { NS_PER_MS } from '../../base/time-units.ts'
import type { Prediction, ScenarioDocument } from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { inputsOf } from '../../scenario/document/rules/rule-runs.ts'
import { rulesOfRun } from '../../scenario/document/rules/rule-wording.ts'
import type {
  Citation,
  Pool,
  PoolQuestion,
  Practice,
} from '../../scenario/document/story/practice.ts'
import { checksum } from '../../sharing/links/encoding.ts'
import { withNames } from '../../simulation/trace/placeholder.ts'
import { withRuleNumbers } from '../../simulation/trace/rule-citations.ts'
import { withFault } from '../../simulation/trace/run-inputs.ts'
import { type RunRule, ruleLabel, rulesIn, ruleText } from '../../simulation/trace/run-rules.ts'
import { recordRun } from '../what-if/recorded-run.ts'
import { actionInstance } from './action.ts'
import { endingInstance, pointOf } from './ending.ts'
import type { Instance } from './instance.ts'
import { stateInstance } from './state.ts'

type Question = Practice[number]
type Situation = Question['situations'][number]

/** Links and handouts show a question's id, and a situation's own could give the answer away. */
export const questionId = (situation: string): string => `q${checksum(situation).slice(0, 4)}`

async function instanceOf(
  document: ScenarioDocument,
  question: Question,
  situation: Situation,
): Promise<Instance> {
  if (question.kind === 'state' && 'atMs' in situation)
    return stateInstance(document, question, situation)
  const inputs = inputsOf(document, situation)
  const baseline = await recordRun(document, inputs)
  if (question.kind === 'action' && 'machine' in situation)
    return actionInstance(baseline, question, situation)
  if (question.kind !== 'ending' || !('fault' in situation))
    throw new Error('It is of another kind than its question.')
  const point = pointOf({ document, baseline }, situation.fault)
  const run = await recordRun(document, withFault(inputs, situation.fault))
  return endingInstance(
    { document, run, baseline, showsCode: false },
    question,
    point,
    situation.because,
  )
}

/** The rule that the author names, or else the only one that the machine follows. */
function decidingRule(
  all: readonly RunRule[],
  { rule: id }: Citation,
  followed: readonly RunRule[] = [],
): RunRule | undefined {
  if (id === undefined) return followed.length === 1 ? followed[0] : undefined
  const rule = all.find((each) => each.id === id)
  if (id !== null && !rule) throw new Error(`Its run has no rule “${id}”.`)
  return rule
}

function poolQuestion(
  document: ScenarioDocument,
  question: Question,
  situation: Situation,
  instance: Instance,
): Omit<PoolQuestion, 'group'> {
  const { title, eventNs, endNs, answer, highlight } = instance
  const { id: name, given = question.given } = situation
  const id = questionId(name)
  const inputs = inputsOf(document, situation)
  const { parameters: overrides, seed, interventions } = inputs
  const { from: historyFrom = { ms: 0 }, ...own } = { ...question.picture, ...situation.picture }
  const picture = { highlight, waits: [], ...own, historyFrom }
  const { from: revealFrom = historyFrom, ...reveal } = { ...question.reveal, ...situation.reveal }
  // The picture ends just before the event, so that it cannot tell what follows.
  const at = { ms: (eventNs - 1) / NS_PER_MS }
  const rules = rulesIn(rulesOfRun(document, valuesOf(document, overrides)))
  const rule = decidingRule(rules, { ...question.choices[answer], ...situation }, instance.rules)
  const quotation = rule && `**${ruleLabel(rule)}:** “${ruleText(rule)}”`
  const prediction: Prediction = {
    id,
    // An ending is asked in the run without its fault. The other would already lack what the fault interrupts.
    ...(instance.interventions ? { interventions: instance.interventions } : { run: id }),
    question: question.question,
    choices: question.choices.map(({ text }, i) => ({ text, correct: i === answer })),
    because: [instance.reason, quotation].filter(Boolean).join('\n\n'),
    reveal: {
      ...{ ...picture, historyFrom: revealFrom, from: at, to: { ms: endNs / NS_PER_MS } },
      ...{ ...instance.reveal, ...reveal },
    },
  }
  const step = { id, run: id, ask: id, title, text: given, ...picture, from: at, at }
  const run = { id, title, overrides, seed, interventions }
  const named = withNames({ name, run, step, prediction }, instance.names)
  return JSON.parse(withRuleNumbers(JSON.stringify(named), rules))
}

/** An error names every situation that does not give a question. */
export async function poolOf(document: ScenarioDocument, practice: Practice): Promise<Pool> {
  const [pool, problems]: [PoolQuestion[], string[]] = [[], []]
  for (const [index, question] of practice.entries())
    for (const situation of question.situations)
      try {
        const instance = await instanceOf(document, question, situation)
        const group = `${index}.${instance.answer}`
        pool.push({ ...poolQuestion(document, question, situation, instance), group })
      } catch (error) {
        problems.push(`${document.id}, situation “${situation.id}”: ${(error as Error).message}`)
      }
  if (problems.length > 0) throw new Error(problems.join('\n'))
  return pool
}
