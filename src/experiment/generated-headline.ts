/** The headline of a run that violates nothing, and for which no author has written one. */
import { capital } from '../analysis/names.ts'
import { length } from '../analysis/numbers.ts'
import { changeOf, type Ending, LEAST_CHANGE, metricChanges } from './comparison.ts'
import type { Context } from './context.ts'
import { eventsOf, isState, nameOf, type PictureEvent } from './events.ts'
import { type Fault, hasAddedFaults } from './faults.ts'
import { replacementOf, returnOf } from './novelty.ts'
import {
  asTitle,
  messageName,
  namesOf,
  paragraphs,
  plainName,
  predicateOf,
  type Words,
} from './sentences.ts'
import { failuresIn, type Result } from './witness.ts'

/** A metric that moves by less than this share makes no headline. */
const NOTABLE = 0.1
const HARMFUL: readonly string[] = ['crash', 'lose', 'corrupt', 'isolate', 'cut', 'delay']

/** Names a message that the baseline goes on to send, and this run never does. */
function absenceOf({ difference, graph, faults, run }: Context): string | undefined {
  const change = faults.find(({ isChange }) => isChange)?.at ?? 0
  const sends = graph.events.filter(({ type }) => type === 'send')
  const later = new Set(sends.filter(({ at }) => at > change).map(({ label }) => nameOf(label)))
  // A lesson may label the same message differently, for example as late.
  const sent = new Set(sends.map(({ node, at }) => `${node?.id} ${run.model.trace.time(at)}`))
  const absent = difference.missing.find(
    ({ type, item, label, node, time }) =>
      type === 'send' &&
      !item?.dashed &&
      !later.has(nameOf(label)) &&
      !sent.has(`${node?.id} ${time}`),
  )
  if (!absent) return undefined
  const { node, label } = absent
  const hasSent = sends.some(
    (each) => each.node?.id === node?.id && nameOf(each.label) === nameOf(label),
  )
  const crashes = faults.some(
    (fault) =>
      fault.isChange &&
      fault.node?.host === node?.host &&
      ['crash', 'reboot'].includes(fault.intervention.action),
  )
  const isRepeat = sends.some((each) => each.node?.id === node?.id && each.label === label)
  if (crashes)
    return `${node?.name} crashes before it sends ${isRepeat ? 'its next ' : ''}${messageName(absent)}.`
  const name = messageName({ label: plainName(label) })
  return `${node?.name} ${hasSent ? 'stops sending' : 'never sends'} ${name}.`
}

function metricTitle(context: Context, least: number = NOTABLE): string | undefined {
  const { document, run, baseline } = context
  // Nearly every fault changes the amount of traffic.
  const isFault = context.faults.some(({ isChange }) => isChange)
  const changed = (baseline ? metricChanges(document, run, baseline) : []).find(
    (row) =>
      changeOf(row) >= least &&
      row.after !== 'none' &&
      !(isFault && least === NOTABLE && /messages|frames/i.test(row.label)),
  )
  return changed && `${changed.label}: ${changed.after} instead of ${changed.before}`
}

function endingTitle(endings: readonly Ending[]): string | undefined {
  const isNotable = ({ tone }: Ending): number => Number(tone === 'strong' || tone === 'loss')
  const ending = endings.toSorted((a, b) => isNotable(b) - isNotable(a) || b.at - a.at)[0]
  if (!ending) return undefined
  const { nodes, before, after } = ending
  if (before === 'crashed') return `${namesOf(nodes)} is back, and ends as “${after}”`
  return `${namesOf(nodes)} ${nodes.length > 1 ? 'end' : 'ends'} as “${after}”, not “${before}”`
}

/** Whether no message follows the witness, although other machines go on receiving them in the baseline. */
function isHalted({ graph, difference, run }: Context, fault: Fault, witness: number): boolean {
  const isAwaited = ({ type, node, item, time }: PictureEvent & { time: number }): boolean =>
    type === 'arrival' &&
    time > run.model.trace.time(witness) &&
    ![node, item?.node].some((each) => each?.host === fault.node?.host)
  return (
    difference.missing.some(isAwaited) &&
    !graph.events.some(({ type, at }) => type === 'send' && at > witness)
  )
}

function isLostAnyway({ run, baseline }: Context, { item }: Fault): boolean {
  if (item?.type !== 'message' || !baseline) return false
  const { trace, unfolded } = baseline.model
  const twin = unfolded.all.find(
    ({ at, label, node }) =>
      label === item.label &&
      node.id === item.node.id &&
      trace.time(at) === run.model.trace.time(item.at),
  )
  return !!twin && twin.arrivals.length > 0 && twin.arrivals.every(({ lost }) => lost)
}

const isCutWhileDown = ({ run }: Context, { intervention, node, record, at }: Fault): boolean =>
  intervention.action === 'isolate' &&
  run.model.outages.some((each) => each.host === node?.host && each.at < record && each.end > at)

/** What became of a fault that changes no machine's final state. */
function toleranceTitle(context: Context, fault: Fault, witness: number): string | undefined {
  const { difference, graph } = context
  const { action, target } = fault.intervention
  const arrivals = graph.events.filter(({ type, at }) => type === 'arrival' && at > fault.at)
  const next = replacementOf(context, fault)
  if (next && next.at <= witness) {
    if (next.item?.dashed) return 'The retransmission hides the loss'
    // A protocol repeats its state in periodic messages. Elsewhere, an equal label may stand for other contents.
    if (context.document.protocol || difference.firsts.some(({ item }) => item === next.item))
      return asTitle(`The next ${messageName(next)} makes up for the loss`)
  }
  if (isLostAnyway(context, fault)) return 'This message is lost without the fault too'
  if (isHalted(context, fault, witness)) return 'All exchange of messages stops'
  if (action === 'lose' || action === 'corrupt')
    return metricTitle(context) ?? 'The run goes on despite the loss'
  if (isCutWhileDown(context, fault)) return `${target} is down, so the partition changes nothing`
  const goesOn = arrivals.filter(({ node }) => node?.host !== fault.node?.host).length > 1
  if (goesOn && action === 'crash') return `The others carry on without ${target}`
  if (goesOn && action === 'reboot') return `The run goes on after ${target} restarts`
  if (goesOn && action === 'disconnect') return 'The run goes on despite the broken link'
  const isSilent = ![...difference.firsts, ...difference.missing].some(
    ({ item }) => item?.type === 'message',
  )
  if (isSilent && (action === 'crash' || action === 'reboot'))
    return `The ${action === 'crash' ? 'crash' : 'restart'} of ${target} changes no message`
  const carryOn =
    action === 'isolate'
      ? `The others carry on without ${target}`
      : 'The run goes on despite the partition'
  const isPartition = action === 'isolate' || action === 'cut'
  return metricTitle(context) ?? (goesOn && isPartition ? carryOn : undefined)
}

/** How much later than the lost message its replacement arrives. */
function delayOf(context: Context, fault: Fault, witness: number): string | undefined {
  const next = replacementOf(context, fault)
  if (!next || next.at > witness) return undefined
  const { trace } = context.run.model
  const delay = length(Number((trace.time(next.at) - trace.time(fault.at)).toPrecision(3)))
  return `${next.item?.dashed ? '' : 'The next '}${messageName(next)} reaches ${next.node?.name} ${delay} after the loss.`
}

function bystanderWords({ graph, run }: Context, fault: Fault, same: string | undefined): Words {
  const name = fault.node?.name ?? fault.intervention.target
  if (graph.events.some(({ at, item }) => at > fault.at && item?.type === 'message'))
    return {
      title: `The rest of the run does not need ${name}`,
      text: paragraphs(`${name} has no message left to send or to receive.`, same),
    }
  const { trace } = run.model
  if (graph.events.some((event) => isState(event) && trace.time(event.at) > trace.time(fault.at)))
    return {
      title: 'The fault interrupts no message',
      text: paragraphs(
        'The machines go on working, but no message is delivered after this instant.',
        same,
      ),
    }
  const isAtEnd =
    run.summary.endReason !== 'quiescent' && fault.intervention.time >= run.summary.simulatedNs
  const reason = isAtEnd ? 'The run ends at this instant' : 'No message follows this instant'
  return {
    title: 'The fault comes too late to matter',
    text: paragraphs(`${reason}, so there is nothing left to interrupt.`, same),
  }
}

/** Where nothing notable changes, a small change or the number of messages is all that there is to tell. */
function slightWords(context: Context, fault: Fault | undefined): Words {
  const { run, baseline, difference } = context
  const [before, after] = [baseline ?? run, run].map(
    ({ model }) => eventsOf(model).filter(({ type }) => type === 'send').length,
  )
  const isMoved = !fault && difference.missing.length + difference.firsts.length === 0
  const plain = isMoved
    ? 'The same events lead to nearly the same result'
    : 'The result hardly changes'
  return {
    title: metricTitle(context, LEAST_CHANGE) ?? plain,
    text:
      before === after || fault
        ? ''
        : `The diagram of the whole run has ${after} messages instead of ${before}.`,
  }
}

/** The last failure before the witness that the baseline lacks. One that only comes earlier or later is no news. */
function newFailureOf(
  context: Context,
  fault: Fault | undefined,
  witness: number,
): PictureEvent | undefined {
  const { graph, difference } = context
  return graph.events.findLast(
    (event) =>
      event.tone === 'loss' &&
      event.type !== 'send' &&
      !event.isResumed &&
      event.at <= witness &&
      event.at > (fault?.at ?? 0) &&
      (fault || difference.hasNewNames) &&
      (difference.firsts.includes(event) ||
        (isState(event) && difference.noveltyOf(event) === 'new')),
  )
}

/** The last fault that the change has brought. A value that only moves one of the lesson's own brings none. */
function faultBefore({ run, baseline, faults }: Context, witness: number): Fault | undefined {
  const isMoved = ({ intervention }: Fault): boolean =>
    !hasAddedFaults(run, baseline) &&
    (baseline?.interventions ?? []).some(
      ({ action, target }) => action === intervention.action && target === intervention.target,
    )
  return faults.findLast((fault) => fault.isChange && fault.at <= witness && !isMoved(fault))
}

export function generatedWords(context: Context, result: Result): Words {
  const { endings, witness, unchanged, isUnaffected } = result
  const { run, baseline, difference, graph } = context
  const failing = failuresIn(run).map(({ id }) => id)
  const repaired =
    baseline &&
    failuresIn(baseline).find(({ id, state }) => state === 'violated' && !failing.includes(id))
  const fault = faultBefore(context, witness)
  const goesOn = graph.events.some(({ type, at }) => type === 'send' && at > witness)
  const same =
    unchanged && `${goesOn ? 'Later, the' : 'The'} run ends as it did before: ${unchanged.title}.`
  if (fault && isUnaffected && !repaired && !isCutWhileDown(context, fault))
    return bystanderWords(context, fault, same)
  const absence = absenceOf(context)
  const bad = newFailureOf(context, fault, witness)
  const averted =
    repaired &&
    fault &&
    (HARMFUL.includes(fault.intervention.action) || / crashes /.test(fault.label))
      ? 'The protocol is unchanged. This fault only keeps the run from reaching the violation.'
      : undefined
  const news =
    (repaired && `“${capital(repaired.label)}” is no longer violated`) ||
    // The state in which a machine happens to end must not hide a failure on the way.
    endingTitle(
      endings
        .filter(({ tone }) => fault || tone !== 'muted')
        .filter(
          ({ tone }) => !bad || !difference.isNewKind(bad) || tone === 'loss' || tone === 'strong',
        ),
    ) ||
    (bad && asTitle(`${bad.node?.name} ${predicateOf([bad], run.model)[0]}`))
  if (news) return { title: news, text: paragraphs(averted, absence) }
  const delay = fault && delayOf(context, fault, witness)
  const harmless =
    fault && failuresIn(run).some(({ state }) => state === 'violated')
      ? 'What is violated here is violated without this fault too.'
      : undefined
  const isBack = fault && returnOf(context, fault) !== undefined
  if (fault && absence && !delay && !isBack)
    return { title: asTitle(absence), text: harmless ?? '' }
  const title = fault ? toleranceTitle(context, fault, witness) : metricTitle(context)
  if (!title && unchanged)
    return { title: `${unchanged.title}, as before`, text: paragraphs(delay, absence, harmless) }
  const words = title ? { title, text: '' } : slightWords(context, fault)
  return {
    title: words.title,
    text: paragraphs(words.text, delay, isBack ? undefined : absence, same ?? harmless),
  }
}
