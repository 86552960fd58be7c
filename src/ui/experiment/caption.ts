/** Decides which of a step's words still hold in a run with other values, and generates the rest. */
import type { Item } from '../../analysis/lesson/model.ts'
import { withSubject } from '../../analysis/lesson/subject.ts'
import { subjectOf } from '../../analysis/lesson/why-subject.ts'
import { stepCursors } from '../../analysis/story-steps.ts'
import type { ScenarioDocument, StoryStep } from '../../document/document.ts'
import { nameOf } from '../../experiment/events.ts'
import type { ExplainedRun } from '../../experiment/explanation.ts'
import { placeholderParts } from '../../trace/placeholder.ts'
import { NONE } from '../../trace/record.ts'
import { stepOfPicture } from '../picture/composition.ts'
import { momentOf } from '../picture/moment.ts'
import type { Caption } from '../store/app-state.ts'
import { tryToExplain } from './try-to-explain.ts'

/** A caption has room only for the events just before its own. */
const CAPTION_SENTENCES = 3

/** A number that an author has typed, in digits or in words, which a new value may make false. The digits of a name such as `P2` or “Phase 1” are none. */
const QUANTITY =
  /(?<![\p{L}\d]|(?:phase|step) )\d|\b(two|three|four|five|six|seven|eight|nine|ten|twelve|twice|both|half|hundred|thousand)\b/iu

/** The step's picture in a run, and everything that has happened on its lanes by then. */
function viewOf(document: ScenarioDocument, step: StoryStep, { model }: ExplainedRun) {
  const to = stepCursors(model.trace, [step])[0] ?? { time: 0, ordinal: 0 }
  const picture = stepOfPicture(document, step, model, to)
  const { prefix, highlighted, range } = momentOf({ model, cursor: to }, picture)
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
      nameOf(item.train ?? item.label),
      arrived(item)[0]?.lost,
    ]),
  )
  return {
    picture,
    prefix,
    isEmpty: items.length === 0,
    events: JSON.stringify(events),
    kinds: [...new Set(kinds)].sort().join(),
    highlighted: [...highlighted.values()].flat(),
  }
}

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
  const isSame = !now.isEmpty && now.events === before.events
  const isAlike = !now.isEmpty && now.kinds === before.kinds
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
