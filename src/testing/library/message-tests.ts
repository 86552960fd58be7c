/** Looks inside a scenario's messages, with and without faults that strike in the middle of one. */
import { expect, test } from 'vitest'
import type { Level } from '../../analysis/inside/level.ts'
import { levelNamed } from '../../analysis/inside/levels.ts'
import { messageOf } from '../../analysis/inside/message.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { appliedFaults } from '../runs/applied-faults.ts'
import type { Trial } from '../runs/trial.ts'
import { cachedBeginning, cachedTrial } from './cached-runs.ts'

const FAULTY_RUNS = sweepSize({ tiers: 1, full: 8 })
const EVENTS = sweepSize({ tiers: 1500, full: 4000 })

export function messageLevels(model: LessonModel): Level[] {
  const records = recordsOf(model.trace, ['sendOpen', 'replied', 'forwarded', 'packetOut'])
  const names = records.flatMap(({ entity, index }) => messageOf(model, entity, index) ?? [])
  return [...new Set(names)].map((name) => levelNamed(model, name) as Level)
}

export const shareOf = ({ shares }: Level, label: string): number =>
  shares?.find((share) => share.label === label)?.ns ?? 0

/** The rules that a level breaks. */
export function flawsOf({ trace }: LessonModel, level: Level): string[] {
  const { name, from, to, shares = [], events, hasEnded } = level
  const { lanes, unfolded } = level.chart()
  const seconds = level.pace().secondsAt(to)
  const rules = {
    'the parts add up': shares.reduce((sum, { ns }) => sum + ns, 0) === to - from,
    'little is unexplained': !hasEnded || shareOf(level, 'Other') <= (to - from) / 100,
    'it takes 6 to 10 s': from === to || (seconds >= 6 && seconds <= 10),
    'its events lie within it': events.every(
      ({ at }) => from <= trace.time(at) && trace.time(at) <= to,
    ),
    'every item has a lane': unfolded.all.every(
      ({ node, at, end }) => lanes.includes(node) && at <= end,
    ),
  }
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : `${name}: ${rule}`))
}

/** One message loses its frame, and another is struck on one of its machines. */
function faultsIn(
  { trace }: LessonModel,
  levels: readonly Level[],
  random: RandomStream,
): Intervention[] {
  const pick = <T>(all: readonly T[]): T => all[random.below(all.length)] as T
  const frame = pick(levels).inner(0)?.slice('frame:'.length)
  const { from, to, hosts } = pick(levels)
  const time = from + Math.round(((to - from) * random.below(100)) / 100)
  const onFrame = pick([
    { action: 'lose' },
    { action: 'corrupt' },
    { action: 'duplicate' },
    { action: 'delay', amount: 5000 },
  ])
  const onHost = pick([{ action: 'crash' }, { action: 'reboot' }, { action: 'slow', amount: 20 }])
  return [
    ...(frame ? [{ ...onFrame, time: 0, target: frame }] : []),
    { ...onHost, time, target: trace.nameOf(pick(hosts)) },
  ]
}

export function testMessages(document: ScenarioDocument): void {
  if (document.protocol) return
  test('the time of each message is accounted for, also under random faults', async () => {
    const runWith = (interventions: Intervention[]): Trial =>
      cachedBeginning(document, { interventions }, EVENTS)
    const plain = await loadLessonModel(runWith([]))
    const levels = messageLevels(plain)
    if (levels.length === 0) {
      // Some lessons exchange only bare frames, or have their own transport, and so have no message to look inside.
      const sends = recordsOf(cachedTrial(document).trace, ['sendOpen'])
      return expect(sends.length, 'the Sends of a run without a message level').toBe(0)
    }
    expect(levels.flatMap((level) => flawsOf(plain, level))).toEqual([])
    const data = recordsOf(plain.trace, ['moveOpen', 'placed'])
    expect(
      data.filter(({ entity }) => !messageOf(plain, entity)),
      'data of no message',
    ).toEqual([])
    const applied: Intervention[] = []
    for (let seed = 1; seed <= FAULTY_RUNS; seed++) {
      const faults = faultsIn(plain, levels, new RandomStream(seed, document.id))
      const run = runWith(faults)
      const model = await loadLessonModel(run)
      const flaws = messageLevels(model).flatMap((level) => flawsOf(model, level))
      expect(flaws, JSON.stringify(faults)).toEqual([])
      applied.push(...appliedFaults(faults, run.summary))
    }
    expect(applied, 'the faults that took effect').not.toEqual([])
  })
}
