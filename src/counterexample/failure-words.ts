/** Names a failed invariant, and says why it has failed. */
import type { InvariantStatus } from '../analysis/invariants.ts'
import { inPictureWords } from '../analysis/lesson/picture-words.ts'
import { capital } from '../analysis/names.ts'
import type { Context } from '../experiment/context.ts'
import type { Words } from '../experiment/sentences.ts'

const AT_THE_END = 'At the end of the run: '

/** `isNow` is false for a failure that only the end of the run decides. */
export function failureWords({ run }: Context, failure: InvariantStatus, isNow: boolean): Words {
  const { label, state, kind } = failure
  const sentence = inPictureWords(run.model, failure.sentence ?? '').replace(`“${label}”`, 'It')
  const isEmpty = sentence === '' || sentence.startsWith('It is false when')
  const text = isEmpty
    ? ''
    : isNow || (kind !== 'liveness' && state === 'violated') || /\b(ends?|never)\b/.test(sentence)
      ? sentence
      : AT_THE_END + sentence
  if (kind === 'liveness') return { title: `The goal “${capital(label)}” is not met`, text }
  const verdict = state === 'violated' ? 'is violated' : 'can no longer be guaranteed'
  return { title: `“${capital(label)}” ${verdict}`, text }
}
