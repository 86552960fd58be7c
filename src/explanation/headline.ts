/** The words for new values, for a fault that changes nothing, for a violation and for a written outcome. */

import type { InvariantStatus } from '../analysis/invariants.ts'
import { inPictureWords } from '../analysis/lesson/picture-words.ts'
import { fillKnownSentences } from '../analysis/story/placeholders.ts'
import { capital } from '../analysis/wording/names.ts'
import type { Outcome } from '../scenario/document/authoring/shorthand.ts'
import type { Context } from './context.ts'
import type { ComparisonRow } from './explanation.ts'
import { newFailures } from './failures.ts'
import { figuresOf, textOf } from './outcomes.ts'
import { asTitle, paragraphs, type Words } from './sentences.ts'
import { changedParameters } from './table.ts'

/** A parameter's description says what it acts on, and so how a run depends on it or why it does not. */
export const aboutValues = (context: Context): string =>
  changedParameters(context)
    .flatMap(({ label, says }) => (says ? `**${label}.** ${says}` : []))
    .slice(0, 2)
    .join(' ')

export const NO_CHANGE = 'No operation’s result changes'

export const metricHeadline = ({ label, before, after }: ComparisonRow): string =>
  `${label}: ${before} → ${after}`

export const steadyHeadline = ({ label, before, after }: ComparisonRow): string =>
  before === after ? `${label}: still ${after}` : `${label}: ${before} → ${after}, almost the same`

/** Such as `Participants: **5**`. */
export function parameterChanges(context: Context): string[] {
  const { document, run, baseline } = context
  if (!baseline) return []
  const changed = changedParameters(context).map(
    ({ key, label }) =>
      `${label}: **${fillKnownSentences(`{switch:${key}}`, figuresOf(document, run))}**`,
  )
  return run.inputs.seed === baseline.inputs.seed
    ? changed
    : [...changed, `Seed: **${run.inputs.seed}**`]
}

const LONGEST_HEADLINE = 90

/** The check's own sentence is the headline if it is short enough, and otherwise follows the check's name. */
export function violationWords({ run }: Context, failure: InvariantStatus): Words {
  const sentence = inPictureWords(run.model, failure.sentence ?? '')
  if (sentence !== '' && sentence.length <= LONGEST_HEADLINE)
    return { title: asTitle(sentence), text: '' }
  const name = `“${capital(failure.label)}”`
  const title = failure.kind === 'liveness' ? `The goal ${name} is not met` : `${name} is violated`
  return { title, text: sentence }
}

/** A violation's own sentence follows the author's text, because it has this run's values. */
export function outcomeWords(context: Context, outcome: Outcome): Words {
  const { document, run } = context
  const [failure] = newFailures(context)
  const isNow = failure?.state === 'violated' && failure.kind !== 'liveness'
  const text = isNow ? inPictureWords(run.model, failure.sentence ?? '') : ''
  return { title: outcome.title, text: paragraphs(textOf(document, outcome, run), text) }
}

export function parameterWords(changes: readonly string[]): Words {
  return {
    title: asTitle(changes.join('; ')),
    text: 'The change applies from the start of the run.',
  }
}
