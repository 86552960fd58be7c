import { describe, expect, test } from 'vitest'
import { recordText } from '../../../../analysis/wording/describe-record.ts'
import { EntityType } from '../../../../simulation/trace/entities.ts'
import { DamageReason, FrameOutcome, Kind } from '../../../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import type { ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../../../simulation/trace/trace.ts'
import { causeChain } from '../../../../testing/runs/causes.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { ethernetCollision } from './document.ts'

/** The chain in words behind the first record that is asked for. */
function why(
  parameters: Readonly<Record<string, ParameterValue>>,
  wanted: (kind: number, a: number, b: number, name: string) => boolean,
): string[] {
  const { trace, setup } = trial(ethernetCollision, { parameters })
  for (let i = 0; i < trace.length; i++)
    if (wanted(trace.kind(i), trace.a(i), trace.b(i), trace.nameOf(trace.entity(i))))
      return causeChain(trace, i).map((record) => recordText({ trace, setup }, record))
  return []
}

/** Stations whose doings stand in the recorded causes of a record. */
function stationsBehind(trace: Trace, index: RecordIndex): ReadonlySet<string> {
  const stations = new Set<string>()
  for (let at = index; at !== NONE; at = trace.cause(at)) {
    const host = trace.within(trace.entity(at), EntityType.host)
    if (host !== NONE) stations.add(trace.nameOf(host))
  }
  return stations
}

describe('why?', () => {
  test.each([{}, { backoff: 'off' }, { stations: 3 }] as const)(
    'with %o a frame that waited or collided has its own history, not that of the one in its way',
    (parameters) => {
      const { trace } = trial(ethernetCollision, { parameters })
      const sent = records(trace, Kind.transmitOpen)
      expect(sent.length).toBeGreaterThan(2)
      for (const record of sent) expect(stationsBehind(trace, record).size).toBe(1)
    },
  )
  test('a collision is caused by the other station’s transmission', () => {
    const [first, second] = why(
      {},
      (kind, _a, _b, name) => kind === Kind.collision && name.startsWith('S1/'),
    )
    expect(first).toBe('S1’s frame collides on attempt 1: another signal is on the cable.')
    expect(second).toMatch(/^S2 begins to transmit its frame/)
  })
  test('the causes of a successful retry exclude the other station', () => {
    const chain = why({}, (kind, _a, _b, name) => kind === Kind.accepted && name.startsWith('S2/'))
    expect(chain.some((words) => /^S2’s frame collides/.test(words))).toBe(true)
    expect(chain.filter((words) => /^S1 begins/.test(words))).toEqual([])
  })
  test('a frame was given up because its sixteenth attempt met another’s', () => {
    const chain = why(
      { backoff: 'off' },
      (kind, a) => kind === Kind.frameDone && a === FrameOutcome.abandoned,
    )
    expect(chain[0]).toMatch(/is abandoned after 16 attempts/)
    const collision = chain.findIndex((words) => /collides on attempt 16/.test(words))
    expect(collision).toBeGreaterThan(0)
    expect(chain[collision + 1]).toMatch(/begins to transmit its frame, 576 bits, attempt 16/)
  })
  test('a frame was lost in silence because another began before it had passed', () => {
    const chain = why(
      { cableMetres: 7000 },
      (kind, _a, b, name) =>
        kind === Kind.damaged &&
        b !== DamageReason.bitError &&
        b !== DamageReason.cutShort &&
        name.startsWith('S1/'),
    )
    expect(chain[0]).toMatch(/^S1’s frame is damaged at S2/)
    expect(chain[1]).toMatch(/^S2 begins to transmit its frame/)
  })
})
