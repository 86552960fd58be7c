// Faults that meet one another, or a collision, or a kernel that has forgotten.
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { Kind, SendResult } from '../../simulation/trace/kinds.ts'
import { exchange, records, trial } from '../runs/trial.ts'

const of = (id: string) => libraryDocument(id) as ScenarioDocument
const target = 'A.client/send1/SEND.1'
const DELAY = { time: 0, action: 'delay', target, amount: 5000 }

test.each([{ duplicateTable: 'off' }, { alienRetentionMs: 20 }])(
  'a nack from a kernel that may have forgotten the first copy proves nothing: %o',
  (parameters) => {
    const interventions = [{ time: 12e6, action: 'destroy', target: 'S.server' }]
    const { trace } = trial(of('lost-reply'), { parameters, interventions })
    expect(records(trace, Kind.executed)).toHaveLength(1)
    expect(trace.a(records(trace, Kind.sendClose, /send1/)[0] as number)).toBe(
      SendResult.serverLost,
    )
  },
)

test('a nack from one that would remember it proves that nothing was done', () => {
  const interventions = [
    { time: 0, action: 'lose', target },
    { time: 12e6, action: 'destroy', target: 'S.server' },
  ]
  const { trace } = trial(exchange(1), { interventions })
  expect(trace.a(records(trace, Kind.sendClose, /send1/)[0] as number)).toBe(
    SendResult.noSuchProcess,
  )
})

test('a frame that is to be lost while it is on the cable is not saved by a collision', () => {
  const interventions = [{ time: 1000, action: 'lose', target: 'S1/frame1' }]
  const { trace } = trial(of('ethernet-collision'), { interventions })
  expect(records(trace, Kind.collision, /^S1/)).not.toEqual([])
  expect(records(trace, Kind.lost, /^S1\/frame1$/)).toHaveLength(1)
})

test('a delayed frame can be lost, doubled and delayed again', () => {
  const arrivals = (...more: string[]): number[] => {
    const interventions = [DELAY, ...more.map((action) => ({ ...DELAY, time: 1, action }))]
    const { trace } = trial(exchange(1), { interventions })
    return records(trace, Kind.accepted, /SEND\.1$/).map((i) => trace.time(i))
  }
  const [late = 0] = arrivals()
  expect(arrivals('lose')).toEqual([])
  expect(arrivals('delay')).toEqual([late + 5e6])
  expect(arrivals('duplicate').filter((time) => time >= late)).toHaveLength(2)
})

test('a frame comes late because somebody delayed it', () => {
  const { trace } = trial(exchange(1), { interventions: [DELAY] })
  const [came] = records(trace, Kind.accepted) as [number]
  expect(trace.kind(trace.because(came))).toBe(Kind.intervention)
})

test('a reboot starts no process before its time', () => {
  const document = exchange(1)
  const processes = document.processes.map((each) => ({ ...each, startMs: 50 }))
  const interventions = [{ time: 10e6, action: 'reboot', target: 'S' }]
  const { trace } = trial({ ...document, processes }, { interventions })
  expect(records(trace, Kind.processCreated, /^S/).map((i) => trace.time(i))).toEqual([50e6])
})
