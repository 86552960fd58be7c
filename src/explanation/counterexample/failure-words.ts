/** Names a failed invariant, and says why it has failed. */
import type { InvariantStatus } from '../../analysis/invariants.ts'
import { inPictureWords } from '../../analysis/lesson/picture-words.ts'
import { valueAt } from '../../analysis/protocol/handlers.ts'
import { joinWithAnd } from '../../analysis/wording/describe-intervention.ts'
import { literal } from '../../analysis/wording/marks.ts'
import { capital } from '../../analysis/wording/names.ts'
import { fitValueText } from '../../simulation/trace/value-text.ts'
import type { Context } from '../context.ts'
import type { Words } from '../sentences.ts'
import type { Failure } from './roots.ts'

const AT_THE_END = 'At the end of the run: '
const MOST_VALUES = 6
const VALUE_MAX = 40

/** `False` or `None`, if a protocol's invariant has returned that instead of `violation("…")`. */
const bareResultOf = ({ run }: Context, { id, state }: InvariantStatus): string | undefined =>
  state === 'violated' ? run.model.trace.notes?.checks.get(id)?.bareResult : undefined

/** `isNow` is false for a failure that only the end of the run decides. */
export function failureWords(context: Context, failure: InvariantStatus, isNow: boolean): Words {
  const { label, state, kind } = failure
  const sentence = inPictureWords(context.run.model, failure.sentence ?? '')
  const isAtEnd = !isNow && (kind === 'liveness' || state !== 'violated')
  // The stock sentences of a bare result and of a script's goal already say when it is false.
  const saysWhen = bareResultOf(context, failure) || sentence.includes('when the run ends')
  const text = sentence && isAtEnd && !saysWhen ? AT_THE_END + sentence : sentence
  if (kind === 'liveness') return { title: `The goal “${capital(label)}” is not met`, text }
  const verdict = state === 'violated' ? 'is violated' : 'can no longer be guaranteed'
  return { title: `“${capital(label)}” ${verdict}`, text }
}

/** The values that a goal has read, so that the node which has not finished is named. The comparison may name it already. */
function valuesAtEnd({ run }: Context, { evidence, witness }: Failure): string {
  const { trace } = run.model
  const { variables, comparison = '' } = evidence
  if (variables.some(({ host }) => comparison.includes(` = ${trace.nameOf(host)}`))) return ''
  const values = variables.flatMap(({ host, name }) => {
    const value = valueAt(trace, host, name, witness)
    return value ? `${trace.nameOf(host)}’s ${name} is ${fitValueText(value, VALUE_MAX)}` : []
  })
  // A goal stops reading at the node that fails it.
  return joinWithAnd(values.slice(-MOST_VALUES))
}

/** The result of a counterexample. An invariant that has returned only False is explained by what it read. */
export function resultWords(context: Context, failure: Failure): Words {
  const { status, last, evidence } = failure
  const words = failureWords(context, status, last !== undefined)
  const title =
    last && status.kind === 'liveness' ? `“${capital(status.label)}” is violated` : words.title
  const facts = [evidence.comparison, last ? '' : valuesAtEnd(context, failure)].filter(Boolean)
  if (facts.length === 0 || bareResultOf(context, status) !== 'False') return { ...words, title }
  const when = last ? 'At the violation,' : 'At the end of the run,'
  return { title, text: `${when} ${literal(facts.join('. '))}.` }
}
