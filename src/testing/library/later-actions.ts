/** Plays a sandbox with seeded actions, and finds what a later action changes in the picture of an earlier instant. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { pick } from '../../many-runs/search/random/sampling.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { type SandboxRun, sandboxStep } from '../../ui/store/pictures/sandbox-focus.ts'
import { sandboxScene } from '../../ui/views/timeline/sandbox/scene.ts'
import { explainedOnce } from '../experiments/experiments.ts'
import { trial } from '../runs/trial.ts'
import { drawCalls } from './random-calls.ts'

const PICTURE = { width: 1000, height: 620 }
const TIMELINE = { width: 1000, height: 300 }

/** Each shape of the stage, the Diagram and the Timeline at an instant, as text. */
export function shapesAt(document: ScenarioDocument, run: SandboxRun, time: number): string[] {
  const cursor = { time, ordinal: -1 }
  const runs = [{ model: run.model, cursor, step: sandboxStep(document, run, cursor) }]
  const timeline = sandboxScene(runs, TIMELINE, { timeRange: null, unfolded: [] })
  // The id of a shape is invisible, and so is an error of rounding.
  const textOf = (value: unknown): string =>
    JSON.stringify(value, (key, each) => (key === 'id' ? undefined : each)).replace(
      /\d+\.\d{4,}/g,
      (digits) => `${Number(Number(digits).toFixed(3))}`,
    )
  return [...sceneOf(runs, undefined, PICTURE), ...timeline.panels].flatMap(
    ({ name, x, y, scale, sketch }) =>
      sketch.shapes.map((shape) => `${name}: ${textOf([x, y, scale, shape])}`),
  )
}

/** An instant at which a message is on its way, so that a fault can decide its fate, the message's receiver and its name. */
function inFlight(
  model: LessonModel,
  random: RandomStream,
  fromNs: number,
): [number, string, string?] {
  const { trace, traffic, setup } = model
  const messages = traffic.all.filter(
    ({ at, end }) => trace.time(at) >= fromNs && end < trace.length,
  )
  const message = pick(random, messages.slice(0, 24))
  const arrival = message && pick(random, message.arrivals)
  if (!message || !arrival) return [fromNs + NS_PER_MS, setup.hosts[0].name]
  const [sent, arrives] = [trace.time(message.at), trace.time(arrival.at)]
  const time = sent + Math.ceil(((1 + random.below(9)) / 10) * (arrives - sent))
  return [time, trace.nameOf(arrival.to.host), trace.nameOf(message.entity)]
}

export async function changesByLaterActions(
  document: ScenarioDocument,
  seed: number,
): Promise<string[]> {
  const parameters = { ...document.byHand?.values, byHand: 'on' }
  const { offers } = trial(document, { parameters }, 'nothing').setup
  const readyNs = (document.byHand?.readyMs ?? 0) * NS_PER_MS
  const calls = drawCalls(offers, seed).map((each) => ({ ...each, time: readyNs + each.time }))
  const runOf = async (interventions: readonly Intervention[]): Promise<SandboxRun> =>
    explainedOnce(document, { parameters, interventions })
  const random = new RandomStream(seed, document.id)
  const whole = await runOf(calls)
  const [time, target, message] = inFlight(whole.model, random, readyNs)
  const earlier = calls.filter((call) => call.time < time)
  const canIsolate = whole.model.setup.hosts.length > 1
  const action = canIsolate ? pick(random, ['crash', 'isolate'] as const) : 'crash'
  // A kernel's frame can be struck only before it is sent.
  const onMessage: Intervention[] =
    whole.model.setup.protocol && message
      ? [
          { time, action: 'hold', target: `${message}@${target}` },
          { time, action: pick(random, ['delay', 'lose'] as const), target: message, amount: 5000 },
          { time, action: 'pause', target, amount: 5000 },
        ]
      : []
  const futures = [
    ...[{ time, action, target }, ...onMessage].map((fault) => [...earlier, fault]),
    ...(earlier.length < calls.length ? [earlier] : []),
  ]
  const instants = [Math.floor((readyNs + time) / 2), time - 1]
  const changes: string[] = []
  let otherRuns = 0
  for (const entries of futures) {
    const run = await runOf(entries)
    if (run.summary.fingerprint !== whole.summary.fingerprint) otherRuns++
    for (const instant of instants) {
      const [usual, other] = [whole, run].map((each) => shapesAt(document, each, instant))
      if (usual.length === 0) changes.push(`At ${instant} ns, nothing is drawn.`)
      const gone = usual.find((shape) => !other.includes(shape))
      const added = other.find((shape) => !usual.includes(shape))
      const [before, after] = [calls, entries].map((all) => all.map(formatIntervention).join(', '))
      if (gone || added)
        changes.push(`At ${instant} ns, [${before}] draws ${gone}, but [${after}] draws ${added}.`)
    }
  }
  return otherRuns > 0 ? changes : ['No later action changes the run.']
}
