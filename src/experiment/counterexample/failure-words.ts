/** Names a failed invariant, and says why it has failed. */
import type { InvariantStatus } from '../../analysis/invariants.ts'
import { inPictureWords } from '../../analysis/lesson/picture-words.ts'
import { capital } from '../../analysis/wording/names.ts'
import type { Context } from '../context.ts'
import type { Words } from '../sentences.ts'

const AT_THE_END = 'At the end of the run: '

/** `False` or `None`, if a protocol's invariant has returned that instead of `violation("…")`. */
export const bareResultOf = (
  { run }: Context,
  { id, state }: InvariantStatus,
): string | undefined =>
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
