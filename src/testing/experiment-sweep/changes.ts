/** The experiments of a sweep. Each depends only on its lesson, the seed and its number. */

import { candidates, drawableIn } from '../../many-runs/search/random/parameters.ts'
import { pick } from '../../many-runs/search/random/sampling.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { cachedTrial } from '../library/cached-runs.ts'
import { drawCalls } from '../library/random-calls.ts'
import { type Place, type Plan, placeOf, suggestedPlans, withFaults } from './plans.ts'

const KINDS = [
  'crash',
  'lose',
  'value',
  'isolate',
  'reboot',
  'suggestion',
  'lose',
  'by hand',
] as const
type FaultKind = 'crash' | 'lose' | 'isolate' | 'reboot'
const FAULT_KINDS: readonly FaultKind[] = ['crash', 'lose', 'isolate', 'reboot']

/** The loss of a message that the step shows, or a fault of a machine at the step's end or within it. */
function drawFault(
  random: RandomStream,
  { baseline: { model }, picture }: Place,
  kind: FaultKind,
): Intervention {
  const { trace } = model
  const [from, to] = [picture.first ? trace.prefix(picture.first) : 0, trace.prefix(picture.to)]
  const shown = model.unfolded.all.filter(({ at }) => at >= from && at < to)
  const message = pick(
    random,
    shown.filter(
      ({ type, entity, arrivals }) =>
        type === 'message' &&
        trace.typeOf(entity) === EntityType.frame &&
        arrivals.some(({ lost }) => !lost),
    ),
  )
  if (kind === 'lose' && message)
    return {
      time: Math.max(0, trace.time(message.at) - 1),
      action: 'lose',
      target: trace.nameOf(message.entity),
    }
  const during = random.below(2) === 0 ? pick(random, shown) : undefined
  const card = pick(
    random,
    model.cards.filter(({ host }) => host < trace.entityCount),
  )
  const isPossible = kind === 'reboot' || (kind === 'isolate' && model.setup.hosts.length > 1)
  return {
    time: during ? trace.time(during.at) : Math.round(picture.to.time),
    action: isPossible ? kind : 'crash',
    target: card ? trace.nameOf(card.host) : model.setup.hosts[0].name,
  }
}

/** The repair of a fault, or a further one. */
function drawSecond(
  random: RandomStream,
  place: Place,
  first: Intervention | undefined,
): Intervention {
  const left = Math.max(0, place.baseline.summary.simulatedNs - (first?.time ?? 0))
  const time = (first?.time ?? 0) + Math.ceil(left * pick(random, [0.01, 0.1, 0.5]))
  if (first?.action === 'crash' && random.below(3) > 0)
    return { time, action: 'reboot', target: first.target }
  if (first?.action === 'isolate' && random.below(3) > 0)
    return { time, action: 'heal', target: 'cable' }
  return drawFault(random, place, pick(random, FAULT_KINDS))
}

function withValue(
  document: ScenarioDocument,
  random: RandomStream,
  place: Place,
): Plan | undefined {
  const { inputs } = place.baseline
  const parameter = pick(random, drawableIn(document))
  if (!parameter) return undefined
  const current = valuesOf(document, inputs.parameters)[parameter.key]
  const value = pick(
    random,
    candidates(document, parameter).filter((each) => each !== current),
  )
  const parameters = { ...inputs.parameters, [parameter.key]: value }
  return value !== undefined && bindDocument(document, parameters).ok
    ? { ...place, inputs: { ...inputs, parameters } }
    : undefined
}

function byHand(
  document: ScenarioDocument,
  random: RandomStream,
  place: Place,
  hasFault: boolean,
): Plan | undefined {
  if (!document.switches.some(({ key }) => key === 'byHand')) return undefined
  const parameters = { byHand: 'on' }
  const { offers, hosts } = cachedTrial(document, { parameters }).setup
  const calls = drawCalls(offers, random.below(1e9)).slice(0, 1 + random.below(4))
  const fault = {
    time: pick(random, calls).time + 1000,
    action: pick(random, ['crash', 'reboot', 'isolate']),
    target: pick(random, hosts).name,
  }
  const interventions = [...calls, ...(hasFault ? [fault] : [])].sort((a, b) => a.time - b.time)
  return {
    ...place,
    page: undefined,
    inputs: { ...defaultInputs(document), parameters, interventions },
  }
}

/** A kind of change that a lesson does not offer, or has run out of, gives way to a fault. A review has only faults and values. */
export async function seededPlan(
  document: ScenarioDocument,
  seed: number,
  number: number,
  isForReview = false,
): Promise<Plan | undefined> {
  const random = new RandomStream(seed, `${document.id} ${number}`)
  const offset = new RandomStream(seed, document.id).below(1000)
  const kind = isForReview
    ? pick(random, [...FAULT_KINDS, 'value'])
    : KINDS[(offset + number) % KINDS.length]
  if (kind === 'suggestion') {
    const plans = await suggestedPlans(document)
    const turn = Math.floor(number / KINDS.length)
    if (turn < plans.length) return plans[(offset + turn) % plans.length]
  }
  const step = pick(random, activeSteps(document))
  const place = step && (await placeOf(document, step))
  if (!place) return undefined
  const hasSecond = random.below(4) === 0
  const special =
    kind === 'value'
      ? withValue(document, random, place)
      : kind === 'by hand'
        ? byHand(document, random, place, hasSecond)
        : undefined
  if (special) return special
  const first = drawFault(
    random,
    place,
    FAULT_KINDS.find((each) => each === kind) ?? pick(random, FAULT_KINDS),
  )
  const faults = hasSecond ? [first, drawSecond(random, place, first)] : [first]
  return { ...place, inputs: withFaults(place.baseline, faults) }
}
