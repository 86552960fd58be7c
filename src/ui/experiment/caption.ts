/** Decides which of a step's words still hold in a run with other values, and generates the rest. */
import { withSubject } from '../../analysis/lesson/subject.ts'
import { subjectOf } from '../../analysis/lesson/why-subject.ts'
import { stepCursors } from '../../analysis/story-steps.ts'
import type { ScenarioDocument, StoryStep } from '../../document/document.ts'
import type { ExplainedRun } from '../../experiment/explanation.ts'
import { placeholderParts } from '../../trace/placeholder.ts'
import { NONE } from '../../trace/record.ts'
import { stepOfPicture } from '../lesson/composition.ts'
import { momentOf } from '../lesson/moment.ts'
import type { Caption } from '../store/app-state.ts'
import { tryToExplain } from './try-to-explain.ts'

/** A caption has room only for the events just before its own. */
const CAPTION_SENTENCES = 3

/** A number, in digits or in words. The digits of a name such as `P2` or “Phase 1” are none. */
const QUANTITY =
  /(?<![\p{L}\d]|(?:phase|step) )\d|\b(two|three|four|five|six|seven|eight|nine|ten|twelve|twice|both|half|hundred|thousand)\b/iu

/** The step's picture in a run, and everything that has happened on its lanes by then. */
function viewOf(document: ScenarioDocument, step: StoryStep, { model }: ExplainedRun) {
  const to = stepCursors(model.trace, [step])[0] ?? { time: 0, ordinal: 0 }
  const picture = stepOfPicture(document, step, model, to)
  const { prefix, highlighted, range } = momentOf({ model, cursor: to }, picture)
  const events = withSubject(model, step.show)
    .unfolded.overlapping(range?.first ?? 0, prefix, Number.POSITIVE_INFINITY)
    .map(({ node, label, arrivals }) => {
      const fates = arrivals.map(({ to, at, lost }) =>
        at < prefix ? `${to.name} ${lost ?? ''}` : '',
      )
      return `${node.name} ${label} ${fates.join()}`
    })
  return { picture, prefix, events, highlighted: [...highlighted.values()].flat() }
}

const kindsOf = (events: readonly string[]): string =>
  [...new Set(events.map((event) => event.replace(/\d+/g, '').replace(/(,[^,]*)+$/, '')))]
    .sort()
    .join()

/**
 * Nothing can tell whether prose is true, so this errs towards the generated words. The text stays if the picture has
 * the same events and the text has no number of its own. The title stays if it has the same kinds of events.
 */
export function captionOf(
  document: ScenarioDocument,
  step: StoryStep,
  run: ExplainedRun,
  own: ExplainedRun,
): Pick<Caption, 'title' | 'text'> {
  const [now, before] = [viewOf(document, step, run), viewOf(document, step, own)]
  const isFixed = (text: string): boolean =>
    placeholderParts(text).some((part) =>
      typeof part === 'string' ? QUANTITY.test(part) : part.name.includes('@'),
    )
  const isSame = now.events.length > 0 && now.events.join() === before.events.join()
  const isAlike = now.events.length > 0 && kindsOf(now.events) === kindsOf(before.events)
  const keepsTitle = isAlike && !isFixed(step.title)
  const keepsText = isSame && !isFixed(`${step.text} ${step.try ?? ''}`)
  if (keepsTitle && keepsText) return {}
  const subject = subjectOf(run.model, now.prefix, { highlighted: now.highlighted })
  const answer =
    subject === NONE
      ? undefined
      : tryToExplain({ document, run, baseline: run, picture: now.picture, subject })?.steps.at(-1)
  const sentences = [
    ...(answer?.causes ?? []).slice(-CAPTION_SENTENCES).map(({ sentence }) => sentence),
    answer?.text ?? '',
  ]
  return {
    title: keepsTitle ? undefined : (answer?.title ?? 'The run with your values'),
    text: keepsText ? undefined : sentences.join(' ').trim(),
  }
}
