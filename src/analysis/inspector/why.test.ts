import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { causeChain } from '../../testing/runs/causes.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { recordText } from '../wording/describe-record.ts'
import { recordToExplain } from './record-to-explain.ts'
import { askableRecord } from './why.ts'

const runOf = (id: string) => trial(libraryDocument(id) as ScenarioDocument)

test('who acts because its patience is over has waited, and for how long', () => {
  const parameters = { happens: 'deadlock' }
  const { trace, setup } = trial(libraryDocument('two-phase-commit') as ScenarioDocument, {
    parameters,
  })
  const [aborted] = records(trace, Kind.decided, /^P1\/T50$/) as [number]
  const told = causeChain(trace, aborted).map((record) => recordText({ trace, setup }, record))
  expect(told[0]).toMatch(/^P1 aborts T1/)
  expect(told).toContain('P1’s watcher has waited for 400 ms and is now ready.')
})

test('who acts because no datagram came in time has received nothing, and for how long', () => {
  const { trace, setup } = trial(libraryDocument('ordered-multicast') as ScenarioDocument, {
    interventions: [{ time: 100e6, action: 'crash', target: 'R1' }],
  })
  const [suspected] = records(trace, Kind.suspected) as [number]
  const told = causeChain(trace, suspected).map((record) => recordText({ trace, setup }, record))
  expect(told).toContain('R2’s member has received nothing for 50 ms and is now ready.')
})

test('packets of a move are sent again for want of the one that was lost', () => {
  const { trace, setup } = trial(libraryDocument('program-load') as ScenarioDocument, {
    interventions: [{ time: 0, action: 'lose', target: 'W.loader/send1/DATA.40' }],
  })
  const [resumed] = records(trace, Kind.resumed) as [number]
  const told = causeChain(trace, resumed).map((record) => recordText({ trace, setup }, record))
  expect(told[1]).toMatch(/packet 40 is \*?\*?lost/)
})

test('who waits for a lock waits for its holder: so a circle of two can be read', () => {
  const { trace, setup } = trial(libraryDocument('two-phase-commit') as ScenarioDocument, {
    parameters: { happens: 'deadlock' },
  })
  const [, second] = records(trace, Kind.lockAwaited) as [number, number]
  const why = (process: string) =>
    causeChain(trace, recordToExplain({ trace, prefix: second + 1 }, trace.find(process)))
      .slice(0, 2)
      .map((record) => recordText({ trace, setup }, record))
  expect(why('C.client')).toEqual([
    'C’s client waits for the lock on x of P3; 1 request in the queue.',
    'The lock on x of P3 is held for T2 on P3.',
  ])
  expect(why('C.other')).toEqual([
    'C’s other process waits for the lock on x of P2; 1 request in the queue.',
    'The lock on x of P2 is held for T1 on P2.',
  ])
})

test('what an observer has to know to read a block is no cause', () => {
  const { trace } = runOf('stable-storage')
  const named = records(trace, Kind.contentNamed).at(-1) as number
  const asked = askableRecord(trace, trace.find('S/disk1'), named + 1)
  expect(trace.kind(asked)).toBe(Kind.diskClose)
})

test('of a server’s machine one asks about what it did, though the messages are its clients’', () => {
  const { trace, setup } = runOf('message-exchange')
  const asked = askableRecord(trace, trace.find('S'), trace.length)
  expect(recordText({ trace, setup }, asked)).toMatch(/^S begins to transmit REPLY 3 to A’s client/)
})
