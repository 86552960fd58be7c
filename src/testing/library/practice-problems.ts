/** Compares a lesson's practice with its runs. Each function returns what is wrong, in words. */

import { compareCursors } from '../../analysis/cursors.ts'
import { followingsOf } from '../../analysis/rules/followings.ts'
import { rangeStart, stepCursors } from '../../analysis/story/story-steps.ts'
import { groupBy } from '../../base/group-by.ts'
import { endingInstance, pointOf } from '../../many-runs/practice/ending.ts'
import { poolOf } from '../../many-runs/practice/pool.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { inputsOf } from '../../scenario/document/rules/rule-runs.ts'
import { lessonInputs, questionInputs } from '../../scenario/document/story/pages.ts'
import { runKey, runOfStep } from '../../scenario/document/story/pictures.ts'
import type { Pool, PoolQuestion } from '../../scenario/document/story/practice.ts'
import { practiceRound } from '../../scenario/document/story/practice-round.ts'
import { type RunInputs, withFault } from '../../simulation/trace/run-inputs.ts'

const pools = new WeakMap<LibraryEntry, Promise<Pool>>()

export function cachedPool(entry: LibraryEntry): Promise<Pool> {
  if (!pools.has(entry)) pools.set(entry, poolOf(entry.document, entry.practice ?? []))
  return pools.get(entry) as Promise<Pool>
}

/** The run that gives a question's answer. */
export const answeringRun = ({ document }: LibraryEntry, question: PoolQuestion): RunInputs =>
  questionInputs(inputsOf(document, question.run), question.prediction)

export async function wordingProblems(entry: LibraryEntry): Promise<string[]> {
  const { document } = entry
  const pool = await cachedPool(entry)
  const keyOf = (inputs): string => runKey(document, inputs)
  const shown = document.story.map((step) =>
    keyOf(lessonInputs(document, runOfStep(document, step))),
  )
  return pool.flatMap((question, i) => {
    const { name, step, prediction } = question
    const load = loadDocument(practiceRound(document, [question]), { hosts: HOST_LIMITS.library })
    return [
      !load.ok && load.sentence,
      pool.findIndex((each) => each.step.id === step.id) < i && 'Its id is taken.',
      shown.includes(keyOf(answeringRun(entry, question))) && 'A step of the lesson shows its run.',
      !prediction.because && 'Its answer has no reason.',
      /\{(\w+|rule:[^{}]*)\}/.test(JSON.stringify(question)) && 'A placeholder has no value.',
    ].flatMap((problem) => (problem ? `${name}: ${problem}` : []))
  })
}

/** Students would learn which choices are never right. A question may have one, for a common mistake. */
export async function choiceProblems(entry: LibraryEntry): Promise<string[]> {
  const groups = new Set((await cachedPool(entry)).map(({ group }) => group))
  return (entry.practice ?? []).flatMap(({ question, choices }, i) => {
    const right = choices.filter((_, j) => groups.has(`${i}.${j}`)).length
    if (choices.length > 4) return `“${question}” has more than four choices.`
    const isVaried = right >= Math.max(2, choices.length - 1)
    return isVaried ? [] : `“${question}” has too few different answers: ${right}.`
  })
}

/** Two questions are the same if their words and the rules followed so far differ only in the numbers of the machines. */
export async function runProblems(entry: LibraryEntry): Promise<string[]> {
  const problems: string[] = []
  const situations: { id: string; key: string }[] = []
  for (const question of await cachedPool(entry)) {
    const { name, step, prediction } = question
    const { model } = await recordRun(entry.document, answeringRun(entry, question))
    const { trace } = model
    const [at, to] = stepCursors(trace, [step, { at: prediction.reveal.to }])
    const first = rangeStart(trace, step.historyFrom)
    if (!at || !to || !first || compareCursors(first, at) > 0 || compareCursors(at, to) >= 0) {
      problems.push(`${name}: Its range, its pause and its answer are not in this order.`)
      continue
    }
    const before = followingsOf(model).filter(({ record }) => record < trace.prefix(at))
    const words = [step.title, step.text, prediction.question, prediction.because].join(' ')
    const rules = before.map(({ rule }) => rule).sort()
    situations.push({ id: name, key: `${words.replace(/\b([A-Z])\d\b/g, '$1')} ${rules}` })
  }
  const repeats = [...groupBy(situations, ({ key }) => key).values()].filter((same) => same[1])
  return [...problems, ...repeats.map((same) => `${same.map(({ id }) => id)}: They are the same.`)]
}

/** The picture shows between which two events a fault strikes, but not exactly when. So the answer must not depend on that. */
export async function faultProblems({ document, practice = [] }: LibraryEntry): Promise<string[]> {
  const problems: string[] = []
  for (const question of practice.filter(({ kind }) => kind === 'ending'))
    for (const { id, fault, ...situation } of question.situations) {
      if (fault.action === 'lose') continue
      const baseline = await recordRun(document, inputsOf(document, situation))
      const point = pointOf({ document, baseline }, fault)
      const within = (share: number): number =>
        Math.round(point.fromNs + share * (point.toNs - point.fromNs))
      const answers = new Set<number | string>()
      for (const time of [within(0.2), fault.time, within(0.8)]) {
        const run = await recordRun(document, withFault(baseline.inputs, { ...fault, time }))
        try {
          answers.add(endingInstance({ document, run, baseline }, question, point).answer)
        } catch (error) {
          answers.add(error.message)
        }
      }
      if (answers.size > 1) problems.push(`${id}: Its answer changes between two drawn events.`)
    }
  return problems
}
