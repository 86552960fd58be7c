/** Every lesson's run, with and without random faults, and pictures of it, for the tests of the renderer's rules. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { cursorAt } from '../../analysis/lesson/position.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import type { PictureStep } from '../../ui/drawing/picture/moment.ts'
import { type Panel, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import type { Trial } from '../runs/trial.ts'
import { cachedBeginning } from './cached-runs.ts'

export interface SampledPicture {
  /** Enough to draw it again. */
  readonly name: string
  readonly model: LessonModel
  readonly cursor: Cursor
  readonly step: PictureStep
  readonly panels: readonly Panel[]
}

export interface SampledRun {
  readonly run: Trial
  readonly model: LessonModel
  readonly faults: readonly Intervention[]
  readonly pictures: readonly SampledPicture[]
}

export const PICTURE_SIZE = { width: 930, height: 610 }
export const FAULTY_RUNS = sweepSize({ tiers: 1, full: 5 })
export const EVENTS = sweepSize({ tiers: 1500, full: 200_000 })
const CURSORS = sweepSize({ tiers: 3, full: 12 })

type Pick = <T>(choices: readonly T[]) => T | undefined

function pickerOf(name: string): Pick {
  const random = new RandomStream(1, name)
  return (choices) => choices[random.below(Math.max(1, choices.length))]
}

/** A lost or delayed frame, and a crash or a partition, each just before something that is drawn. */
function faultsFor({ trace, setup, unfolded }: LessonModel, pick: Pick): Intervention[] {
  const early = unfolded.all.slice(0, 60)
  const frames = early.filter(({ entity }) => trace.typeOf(entity) === EntityType.frame)
  const [frame, item] = [pick(frames), pick(early)]
  const time = trace.time(item?.at ?? 0)
  const target = pick(setup.hosts)?.name ?? ''
  const metre = Math.floor(item?.node.metre ?? 0) + 1
  const isBus = !setup.networks && setup.hosts.some((host) => host.metre > metre)
  const onFrame = pick([{ action: 'lose' }, { action: 'delay', amount: 5000 }])
  return [
    ...(frame && onFrame ? [{ ...onFrame, time: 0, target: trace.nameOf(frame.entity) }] : []),
    isBus && pick([true, false])
      ? { time, action: 'cut', target: 'cable', amount: metre }
      : { time, action: pick(['crash', 'reboot']) ?? 'crash', target },
  ]
}

/** At each sampled cursor: no step, a step with a highlight, and a range. */
function picturesOf(name: string, model: LessonModel, pick: Pick): SampledPicture[] {
  const positions = model.events.map((_, i) => i + 1)
  return Array.from({ length: CURSORS }).flatMap((_, i) => {
    const position = pick(i % 2 === 0 ? positions.slice(0, 90) : positions) ?? 0
    const cursor = cursorAt(model, position)
    const from = cursorAt(model, position - (pick([4, 10, 24]) ?? 0))
    const [first, last] = [model.trace.prefix(from), model.trace.prefix(cursor)]
    const label = pick(model.items.all.filter(({ at }) => first <= at && at < last))?.label
    const highlight = label ? [label] : []
    const steps = { free: {}, step: { from, highlight }, range: { first: from, highlight } }
    return Object.entries(steps).map(([kind, fields]) => {
      const step = { to: cursor, figures: ['sequence'], ...fields }
      const panels = sceneOf([{ model, cursor }], step, PICTURE_SIZE)
      return { name: `${name}, ${kind} at event ${position}`, model, cursor, step, panels }
    })
  })
}

/** The same on every call. Long runs are cut short, except in `npm run test:full`. */
export async function sampledRuns(document: ScenarioDocument): Promise<SampledRun[]> {
  const runs: SampledRun[] = []
  for (let i = 0; i <= FAULTY_RUNS; i++) {
    const pick = pickerOf(`${document.id} ${i}`)
    const faults = runs[0] ? faultsFor(runs[0].model, pick) : []
    const run = cachedBeginning(document, { interventions: faults }, EVENTS)
    const model = await loadLessonModel(run)
    const written = faults.map(({ time, action, target }) => `${time}ns:${action}:${target}`)
    const pictures = picturesOf([document.id, ...written].join(' '), model, pick)
    runs.push({ run, model, faults, pictures })
  }
  return runs
}
