import { expect, test } from 'vitest'
import { DamageReason, Kind } from '../simulation/trace/kinds.ts'
import { machinesInDetails } from '../testing/pictures/details-picture.ts'
import { exchange, records, trial } from '../testing/runs/trial.ts'
import { tapEventsOf } from './wire/tap-events.ts'

test('a frame under which the cable is cut is marked as lost, among the machines and on the wire', async () => {
  const whole = trial(exchange(1)).trace
  const time = whole.time(records(whole, Kind.transmitOpen)[0] as number) + 30_000
  const interventions = [{ time, action: 'cut', target: 'cable', amount: 120 }]
  const { trace, setup } = trial(exchange(1), { interventions })
  const [damaged] = records(trace, Kind.damaged) as [number]
  expect(trace.b(damaged)).toBe(DamageReason.cutShort)

  const { texts } = await machinesInDetails({ trace, setup }, trace.cursorAfter(damaged))
  expect(texts).toContainEqual(expect.stringMatching(/^\|\| .* cut off$/))
  expect(tapEventsOf({ trace, setup })).toContainEqual(
    expect.objectContaining({ at: damaged, label: 'truncated' }),
  )
})
