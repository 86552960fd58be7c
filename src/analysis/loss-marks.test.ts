import { expect, test } from 'vitest'
import { machinesInDetails } from '../testing/details-picture.ts'
import { exchange, records, trial } from '../testing/trial.ts'
import { DamageReason, Kind } from '../trace/kinds.ts'
import { TimelineIndex } from './timeline/index.ts'
import { PointKind } from './timeline/points.ts'

test('a frame under which the cable is cut is marked as lost, on the stage and in the timeline', async () => {
  const whole = trial(exchange(1)).trace
  const time = whole.time(records(whole, Kind.transmitOpen)[0] as number) + 30_000
  const interventions = [{ time, action: 'cut', target: 'cable', amount: 120 }]
  const { trace, setup } = trial(exchange(1), { interventions })
  const [damaged] = records(trace, Kind.damaged) as [number]
  expect(trace.b(damaged)).toBe(DamageReason.cutShort)

  const { texts } = await machinesInDetails({ trace, setup }, trace.cursorAfter(damaged))
  expect(texts).toContainEqual(expect.stringMatching(/^\|\| .* cut off$/))
  const timeline = new TimelineIndex(trace, setup.hosts)
  timeline.update()
  const { kinds, record } = timeline.overview
  expect(kinds.get(PointKind.loss)?.map((at) => record[at])).toContain(damaged)
})
