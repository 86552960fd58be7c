// Signals of whole runs: where the simulator has them, there the views have them, and both views alike.
import { describe, expect, test } from 'vitest'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { records, room, type Trial, trial } from '../../testing/runs/trial.ts'
import { buildLessonModel } from '../lesson/build.ts'
import { signalsAt } from '../lesson/cable.ts'
import { meetOf } from './meets.ts'
import { signalsOf, type WireSignal } from './signals.ts'
import { isAt, stripsOf } from './strips.ts'

type Host = Parameters<typeof room>[0]['hosts'][number]

/** Stations without a kernel on 1,000 m of Ethernet with repeaters at 300 m and 600 m. */
function stations(metres: readonly number[], traffic: Partial<Host['traffic']>): Trial {
  const hosts = metres.map((metre, i) => ({
    name: `S${i + 1}`,
    metre,
    role: 'station' as const,
    traffic: { arrivals: 'endless' as const, frameBytes: 64, frames: 3, ...traffic },
  }))
  const network = { preset: 'eth10' as const, metres: 1000, repeaters: [300, 600] }
  return trial(room({ network, hosts, processes: [], timeMs: 3 }))
}

describe('on a cable with repeaters', () => {
  const run = stations([0, 300, 500, 900], {})
  const { trace, setup } = run
  const { nsPerMetre } = setup.cable
  const waves = signalsOf(run, records(trace, Kind.transmitOpen))
  const metreOf = (host: number) => setup.hosts.find(({ entity }) => entity === host)?.metre ?? -1

  test('a signal leaves a tap when the simulator has all of its frame there', () => {
    const taken = records(trace, Kind.accepted)
    expect(taken.length).toBeGreaterThan(8)
    for (const record of taken) {
      const wave = waves.findLast(({ frame }) => frame === trace.entity(record)) as WireSignal
      const there = [-1, 1].map((by) =>
        isAt(wave.strips, nsPerMetre, trace.time(record) + by, metreOf(trace.a(record))),
      )
      expect(there).toEqual([true, false])
    }
  })

  test('a sender notices a collision when another signal comes to its tap', () => {
    const noticed = records(trace, Kind.collision)
    expect(noticed.length).toBeGreaterThan(8)
    for (const record of noticed) {
      const frame = trace.within(trace.entity(record), EntityType.frame)
      const time = trace.time(record)
      const own = waves.find(({ frame: its, to }) => its === frame && to > time) as WireSignal
      const hears = (time: number) =>
        waves.some((its) => its !== own && isAt(its.strips, nsPerMetre, time, own.host.metre))
      // Who has waited out the gap sends, whatever comes meanwhile, and notices at once.
      expect(hears(time + 1)).toBe(true)
      if (time > own.from) expect(hears(time - 1)).toBe(false)
    }
  })

  test('stage and wire have the same signals on the same stretches of cable', () => {
    const model = buildLessonModel(run, [])
    let most = 0
    for (let time = 1; time < 600_000; time += 1109) {
      const stage = signalsAt(model, trace.prefix({ time, ordinal: -1 }), time)
      for (let metre = 12.5; metre < 1000; metre += 125) {
        const here = stage.filter(({ stretches }) =>
          stretches.some(({ from, to }) => from < metre && metre < to),
        )
        const wire = waves.filter(({ strips }) => isAt(strips, nsPerMetre, time, metre))
        expect(here.map(({ frame }) => frame).sort()).toEqual(wire.map(({ frame }) => frame).sort())
        most = Math.max(most, here.length)
      }
    }
    expect(most).toBeGreaterThan(1)
  })
})

describe('two fronts', () => {
  const line = { metres: 1000, nsPerMetre: 5, repeaters: [500], partitions: [] }
  const sent = (
    source: number,
    from: number,
    partitions: { metre: number; from: number; to: number }[] = [],
  ) => {
    const signal = { source, from, to: from + 50_000, jamFrom: Number.POSITIVE_INFINITY }
    return { ...signal, strips: stripsOf({ ...signal, repeaterNs: 2000 }, { ...line, partitions }) }
  }
  const meet = (...[one, other]: ReturnType<typeof sent>[]) => {
    const its = one && other && meetOf(one, other, 5)
    return its && [Math.round(its.metre), Math.round(its.time)]
  }

  test('meet behind the repeater that one of them has come through', () => {
    // The first is out of the repeater at 4,500 ns, when the other has 250 m to go to it.
    expect(meet(sent(0, 0), sent(1000, 3250))).toEqual([625, 5125])
  })
  test('meet in the repeater where both are in it', () => {
    expect(meet(sent(0, 0), sent(1000, 500))).toEqual([500, 3000])
  })
  test('do not meet where a cut is between them, nor where one has heard the other', () => {
    const partitions = [{ metre: 250, from: 0, to: Number.POSITIVE_INFINITY }]
    expect(meet(sent(0, 0, partitions), sent(1000, 500, partitions))).toBeUndefined()
    expect(meet(sent(0, 0), sent(1000, 7001))).toBeUndefined()
    expect(meet(sent(0, 0), sent(1000, 6999))).toEqual([1000, 7000])
  })
})
