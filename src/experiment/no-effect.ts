/** Explains a change that touches no operation. The picture shows what a fault has struck, but nothing is numbered. */
import { literal } from '../analysis/marks.ts'
import { NONE } from '../trace/record.ts'
import { type Context, cursorAfter } from './context.ts'
import { byRule, newDecisions } from './decisions.ts'
import { type Explanation, type ExplanationStep, fromSteps } from './explanation.ts'
import { addedTo, hasAddedFaults } from './faults.ts'
import { movedFault } from './next-moves.ts'
import { differs, eitherOf, isGood, pairsOf, statesItsWork, takesOtherTime } from './operations.ts'
import { pictureFor } from './picture.ts'
import { decisionPoint, faultPoint, type Point } from './points.ts'
import { sameStepOf } from './same-step.ts'
import { paragraphs } from './sentences.ts'

const REPAIRS = ['reboot', 'heal']

/** The user's faults, and the first decision that rests on a message which they have struck. */
function pointsOf(context: Context): Point[] {
  const { run, baseline } = context
  const faults = context.faults.filter(({ isChange }) => isChange)
  const struck = new Set(
    faults.flatMap(({ item, drawn }) => (item?.type === 'message' ? drawn : [])),
  )
  const reaction = [...newDecisions(run.model, baseline?.model, byRule)].find(({ restsOn }) =>
    restsOn.some((at) => struck.has(at)),
  )
  return [
    ...faults.map((each) => faultPoint(context, each)),
    ...(reaction ? [decisionPoint(context, reaction)] : []),
  ].sort((a, b) => a.at - b.at)
}

/** Why the work does not notice the faults. */
function whyOf(context: Context, points: readonly Point[]): string {
  const { run, baseline, faults } = context
  if (!statesItsWork(context)) return 'The same messages arrive.'
  const pairs = pairsOf(run, baseline)
  const since = points[0]?.at ?? 0
  if (pairs.every(({ before, after }) => Math.max(before?.end ?? 0, after?.end ?? 0) < since))
    return 'By then, all operations have ended.'
  const [fault, ...others] = faults.filter(({ isChange }) => isChange)
  const isUnnoticed =
    points.every(({ kind }) => kind === 'change') &&
    others.every(({ intervention }) => REPAIRS.includes(intervention.action)) &&
    pairs.every((each) => !takesOtherTime(each) && !differs(each) && isGood(eitherOf(each)))
  const name = fault?.node?.name
  const needless: Readonly<Record<string, string>> = {
    lose: 'this message',
    crash: `${name} while it is down`,
    reboot: `what ${name} held in memory`,
    isolate: 'a message that crosses the partition',
  }
  const what = isUnnoticed && name && needless[fault.intervention.action]
  return what ? `No operation needs ${what}.` : 'Every operation still has the same result.'
}

function textOf(context: Context, points: readonly Point[]): string {
  const { run, baseline } = context
  const [first] = points
  const [fault] = addedTo(baseline, run)
  const { trace, outages } = run.model
  const isDown = outages.some(
    ({ host, at, end }) =>
      trace.nameOf(host) === fault?.target &&
      trace.time(at) <= fault.time &&
      (end === NONE || trace.time(end) > fault.time),
  )
  if (!first)
    return isDown
      ? `${fault?.target} is already down.`
      : 'From this instant on, it has nothing to act on.'
  // What a crash erases would contradict the headline, although no operation misses it.
  const said = points.map(({ kind, title, sentence }) =>
    kind === 'change' && statesItsWork(context) ? `${literal(title)}.` : sentence,
  )
  return paragraphs([...new Set(said)].join(' '), whyOf(context, points))
}

/** A fingerprint's second half hashes the records, but in too few bits to prove them equal. */
function isSameRun({ run, baseline }: Context): boolean {
  const [own, usual] = [run, baseline].map((each) => each?.summary.fingerprint.split('·')[1])
  const [trace, other] = [run.model.trace, baseline?.model.trace]
  if (own !== usual || trace.length !== other?.length) return false
  for (let at = 0; at < trace.length; at++)
    if (trace.time(at) !== other.time(at) || trace.kind(at) !== other.kind(at)) return false
  return true
}

export function withoutEffect(context: Context): Explanation {
  const { run, baseline } = context
  const isFault = hasAddedFaults(run, baseline)
  const points = isFault ? pointsOf(context) : []
  const time = Math.min(run.summary.simulatedNs, run.inputs.interventions.at(-1)?.time ?? 0)
  const end = points[0] && cursorAfter(context, Math.max(...points.map((each) => each.end)))
  const picture = end
    ? pictureFor(context, points, [], end)
    : (sameStepOf(context) ?? context.picture ?? { to: { time, ordinal: -1 } })
  const isSeveral = addedTo(baseline, run)
    .slice(1)
    .some(({ action }) => !REPAIRS.includes(action))
  const words = isFault
    ? {
        title: isSeveral ? 'These faults change nothing' : 'This fault changes nothing',
        text: textOf(context, points),
      }
    : {
        title: 'This value changes no result',
        text: isSameRun(context)
          ? 'The run is exactly the same, because nothing in it depends on this value.'
          : 'Every operation still has the same result.',
      }
  const step: ExplanationStep = { kind: 'result', ...words, picture, causes: [] }
  const witness = run.model.trace.prefix(picture.to) - 1
  return { ...fromSteps([step], witness, 'no effect'), next: movedFault(context) }
}
