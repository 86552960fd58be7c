/** Runs the `solution` of each challenge once, and tells its author if it fails. The editor and `sim run` share it. */
import { nearest } from '../../base/nearest.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { withMachinesOf } from '../../scenario/document/protocol.ts'
import { quoteValue } from '../../scenario/document/refusal.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import { type AttemptQuestion, startOf } from '../search/results/challenge.ts'
import { type Simulator, sentenceOf } from './assignment.ts'
import { reasonOf } from './challenge.ts'

const READABLE =
  'Students can read this solution in the file, although “Show me” is hidden. Remove it before you hand out the challenge.'
const IN_NANOSECONDS =
  'Its times are in nanoseconds, so every fault comes in the first millisecond.'

/** The simulator's sentence, with the nearest machine if it ends with an unknown name. */
function refusalOf({ document, inputs }: AttemptQuestion, error: unknown): string {
  const sentence = sentenceOf(error)
  const [, name] = /no machine.*“(.+)”\.$/.exec(sentence) ?? []
  if (name === undefined) return sentence
  const bind = bindDocument(withMachinesOf(document, inputs.parameters), inputs.parameters)
  const machines = bind.ok ? bind.bound.hosts.map((host) => host.name) : []
  return `${sentence.slice(0, -1)}${nearest(name, machines)}.`
}

async function failureOf(
  question: AttemptQuestion,
  judgeAttempt: Simulator['judgeAttempt'],
): Promise<string | null> {
  try {
    const verdict = await judgeAttempt(question)
    if (verdict.met) return null
    const latest = Math.max(...question.inputs.interventions.map(({ time }) => time))
    const mayMeanMs = !verdict.goalReached && latest > 0 && latest < NS_PER_MS
    return `This solution fails. ${reasonOf(verdict)}${mayMeanMs ? ` ${IN_NANOSECONDS}` : ''}`
  } catch (error) {
    return `This solution cannot be run: ${refusalOf(question, error)}`
  }
}

export async function solutionWarnings(
  document: ScenarioDocument,
  judgeAttempt: Simulator['judgeAttempt'],
): Promise<Warning[]> {
  const warnings: Warning[] = []
  for (const [i, challenge] of (document.challenges ?? []).entries()) {
    if (!challenge.solution) continue
    const place = `challenges[${i}] ${quoteValue(challenge.id)}: solution`
    const inputs = { ...startOf(document, challenge), interventions: challenge.solution }
    const failure = await failureOf({ document, challenge, inputs }, judgeAttempt)
    if (failure) warnings.push({ place, says: failure })
    if (challenge.showMe === false) warnings.push({ place, says: READABLE })
  }
  return warnings
}
