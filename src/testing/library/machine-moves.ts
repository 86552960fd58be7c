/** Makes seeded faults and operations as a user would, and finds the machines that they move on the screen. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { explain } from '../../explanation/explain.ts'
import type { ExplainedRun, StartingPicture } from '../../explanation/explanation.ts'
import { pick } from '../../many-runs/search/random/sampling.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { stepPicture } from '../../scenario/document/story/pictures.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { atStepEnd, legibleSize, sizeBeforeZoom } from '../../ui/drawing/picture/legible-height.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { type Size, scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { startingPicture } from '../../ui/drawing/picture/stage/seating.ts'
import { sandboxStep } from '../../ui/store/pictures/sandbox-focus.ts'
import { withFaults } from '../experiment-sweep/plans.ts'
import { explainedOnce, explainedRun } from '../experiments/experiments.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { drawCalls } from './random-calls.ts'
import { inputsOf, SLIDE_SIZES } from './slides.ts'

const PHONE = { width: 390, height: 340 }
export const SIZES: readonly Size[] = [SLIDE_SIZES[0], PHONE]

export interface Frame {
  readonly name: string
  readonly run: PictureRun
}

/**
 * The left, top, width and height of each machine on the stage or among the cards, in px on the screen. A figure that stands
 * for them fits itself to its labels, so there it is the figure's own box.
 */
function placesOf(run: PictureRun, box: Size): Map<string, string> {
  const size = legibleSize(atStepEnd([run]), box)
  const zoom = scaleFor(size)
  const panels = sceneOf([run], undefined, sizeBeforeZoom(size, zoom))
  const staged = panels.filter(({ sketch }) => sketch.isStage)
  return new Map(
    (staged[0] ? staged : panels.slice(0, 1)).flatMap(({ x, y, scale, sketch }) =>
      sketch.targets
        .filter(({ type }) => type === 'machine')
        .map(({ entity, box: shape }) => {
          const own = staged[0] ? shape : { x: 0, y: 0, width: sketch.width, height: sketch.height }
          const place = [
            x + own.x * scale,
            y + own.y * scale,
            own.width * scale,
            own.height * scale,
          ]
          return [entity, place.map((each) => Math.round(each * zoom)).join()]
        }),
    ),
  )
}

/** Compares each frame with the first. Machines may make room for one that is added. */
export function movesIn([first, ...others]: readonly Frame[], sizes = SIZES): string[] {
  return sizes.flatMap((size) => {
    const usual = placesOf(first.run, size)
    if (usual.size === 0) return [`At ${size.width} px, ${first.name} has no machines.`]
    return others
      .flatMap(({ name, run }) => {
        const places = placesOf(run, size)
        const isAdded = places.size > usual.size
        return [...usual]
          .filter(
            ([machine, old]) => !places.has(machine) || !(isAdded || places.get(machine) === old),
          )
          .map(
            ([machine, box]) =>
              `At ${size.width} px, ${machine} moves from ${box} (${first.name}) to ${places.get(machine)} (${name}).`,
          )
      })
      .slice(0, 1)
  })
}

const nameOf = (actions: readonly Intervention[]): string =>
  actions
    .map(({ time, action, target, text = '' }) => `${time}ns:${action}:${target} ${text}`.trim())
    .join(', ') || 'the empty run'

/** The first and the last step of an experiment. All its steps have the picture of one of them. */
async function framesOf(
  document: ScenarioDocument,
  baseline: ExplainedRun,
  picture: StartingPicture,
  actions: readonly Intervention[],
): Promise<Frame[]> {
  const run = await explainedOnce(document, withFaults(baseline, actions))
  const { steps } = explain({ document, run, baseline, picture, showsCode: false })
  return [...new Set([steps[0], steps.at(-1)])].map(({ kind, picture: step }) => ({
    name: `${kind} of ${nameOf(actions)}: ${step.figures}`,
    run: { model: run.model, cursor: step.to, step },
  }))
}

function drawFault(random: RandomStream, machines: readonly string[], time: number): Intervention {
  // A single machine has nothing to be cut off from.
  const action = pick(random, ['crash', 'reboot', ...(machines[1] ? ['isolate', 'lose'] : [])])
  return { time, action, target: action === 'lose' ? '*' : pick(random, machines) }
}

const hostsOf = ({ setup }: LessonModel): string[] => setup.hosts.map(({ name }) => name)

/** The pictures of the steps that draw the machines of a single run. */
export const machinePictures = (document: ScenarioDocument) =>
  activeSteps(document)
    .map((step) => ({ id: step.id, ...stepPicture(document, step) }))
    .filter(({ show, compare }) => show?.cards !== false && !compare)

/** A fault at a step, and then a second one. Undo returns to a picture that has been compared already. */
export async function movesFromSteps(
  document: ScenarioDocument,
  pictures = machinePictures(document),
): Promise<string[]> {
  const random = new RandomStream(1, document.id)
  const moves: string[] = []
  for (let i = 0; i < sweepSize({ tiers: 1, full: 5 }) && pictures.length > 0; i++) {
    const [page] = pictures.splice(random.below(pictures.length), 1)
    const baseline = await explainedRun(document, inputsOf(document, page.run))
    const { model } = baseline
    const [to] = stepCursors(model.trace, [page])
    const step = startingPicture(document, page, model, to)
    const start = { name: `${page.id}: ${step.figures}`, run: { model, cursor: to, step } }
    const drawn = placesOf(start.run, SIZES[0])
    const machines = hostsOf(model).filter((name) => drawn.has(name))
    const faults = [0, NS_PER_MS].map((ns) => drawFault(random, machines, Math.round(to.time) + ns))
    const frames = [
      ...(await framesOf(document, baseline, step, faults.slice(0, 1))),
      ...(await framesOf(document, baseline, step, faults)),
    ]
    moves.push(...movesIn([start, ...frames]))
  }
  return moves
}

/** The Sandbox just after its latest action, and at the end of its run. */
async function sandboxFrames(
  document: ScenarioDocument,
  empty: ExplainedRun,
  actions: readonly Intervention[],
): Promise<Frame[]> {
  const run = actions.length > 0 ? await explainedOnce(document, withFaults(empty, actions)) : empty
  const actedNs = actions.at(-1)?.time ?? (document.byHand?.readyMs ?? 0) * NS_PER_MS
  return [actedNs + 1, run.summary.simulatedNs].map((time) => {
    const cursor = { time, ordinal: -1 }
    const step = sandboxStep(document, run, cursor)
    return { name: `${nameOf(actions)} at ${time} ns`, run: { model: run.model, cursor, step } }
  })
}

/** The empty run, one operation, several, and then a fault among them. */
export async function movesInSandbox(document: ScenarioDocument): Promise<string[]> {
  const baseline = await explainedRun(document, {
    parameters: { ...document.byHand?.values, byHand: 'on' },
  })
  const { model } = baseline
  const readyNs = (document.byHand?.readyMs ?? 0) * NS_PER_MS
  const moves: string[] = []
  for (let seed = 1; seed <= sweepSize({ tiers: 1, full: 5 }); seed++) {
    const calls = drawCalls(model.setup.offers, seed).map((each) => ({
      ...each,
      time: readyNs + each.time,
    }))
    const fault = drawFault(
      new RandomStream(seed, document.id),
      hostsOf(model),
      calls.at(-1).time + NS_PER_MS,
    )
    const frames: Frame[] = []
    for (const actions of [[], calls.slice(0, 1), calls, [...calls, fault]])
      frames.push(...(await sandboxFrames(document, baseline, actions)))
    moves.push(...movesIn(frames))
  }
  return moves
}
