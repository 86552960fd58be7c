/** Compares the levels of a run's frames, and their pictures, with its trace. */
import { expect } from 'vitest'
import type { Level } from '../../analysis/inside/level.ts'
import { levelNamed } from '../../analysis/inside/levels.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { indexesOf } from '../../analysis/lesson/records.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { networkOfFrame } from '../../simulation/trace/networks.ts'
import type { Settings } from '../../ui/views/timeline/arrange.ts'
import { type TimelineScene, timelineScenes } from '../../ui/views/timeline/scene.ts'

export function drawnLevel(
  model: LessonModel,
  inside: string | undefined,
  time: number,
  { grows = false, tab = 'timeline' }: { grows?: boolean; tab?: Settings['tab'] } = {},
): TimelineScene {
  const cursor = { time, ordinal: -1 }
  const step = { to: cursor, show: inside ? { inside, endsAtCursor: grows } : {} }
  return timelineScenes()(
    [{ model, cursor, step }],
    { width: 950, height: 340 },
    { tab, timeRange: null, unfolded: [] },
  )
}

/** What holds for every level: its events lie within it, its neighbours exist, and its axis has the cursor. */
export function checkLevel(model: LessonModel, name: string): Level {
  const level = levelNamed(model, name) as Level
  const { from, to, events, outer } = level
  const times = [from, ...events.map(({ at }) => model.trace.time(at)), to]
  expect(times, name).toEqual(times.toSorted((a, b) => a - b))
  for (const other of [outer, level.inner(0)]) expect(levelNamed(model, other)?.name).toBe(other)
  const time = Math.round((from + to) / 2)
  const { x, left, right, panels } = drawnLevel(model, name, time, { grows: true })
  expect(left <= x(time) && x(time) <= right, name).toBe(true)
  expect(JSON.stringify([events, panels[0]?.sketch.shapes]), name).not.toMatch(/NaN|undefined/)
  return level
}

/** Opens the last frame of the run, and the last to which each unusual thing happens. */
export function checkFrames(model: LessonModel): void {
  const { trace, setup } = model
  const kinds = ['frameQueued', 'collision', 'lost', 'overrun', 'onNetwork'] as const
  for (const record of kinds.flatMap((kind) => indexesOf(trace, kind).slice(-1))) {
    const frame = trace.within(trace.entity(record), EntityType.frame)
    const name = `frame:${trace.nameOf(frame)}`
    const isOnEthernet = !setup.protocol && networkOfFrame(trace, setup, frame).kind === 'bus'
    expect(levelNamed(model, name) !== undefined, name).toBe(isOnEthernet)
    if (!isOnEthernet) continue
    const { events, hosts, to } = checkLevel(model, name)
    const attempts = trace.childrenOf(frame).flatMap((each) => trace.recordsOf(each))
    expect(
      events.filter(({ text }) => text.includes('detects a collision')).map(({ at }) => at),
    ).toEqual(attempts.filter((at) => trace.kind(at) === Kind.collision))
    const open = attempts.findLast(
      (at) => trace.kind(at) === Kind.transmitOpen && trace.time(at) < to,
    )
    if (open === undefined) continue
    expect(hosts).toContain(trace.field(open, 'transmitOpen', 'sender'))
    const targets = drawnLevel(model, name, to).panels[0]?.sketch.targets
    expect(
      targets?.map((target) => target.record),
      name,
    ).toContain(open)
  }
}
