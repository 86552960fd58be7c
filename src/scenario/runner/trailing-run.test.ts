// @slow
// A run that has waited at an instant must give exactly the chunks and the summary of a run from the start.
import { expect, test } from 'vitest'
import { HELD_US } from '../../simulation/trace/calls.ts'
import { libraryDocument } from '../registry/catalogue.ts'
import { scenarios } from '../registry/generated/scenarios.ts'
import { WHOLE } from '../registry/simulation.ts'
import { defaultInputs } from './run.ts'
import { runInParts } from './run-in-parts.ts'
import { TrailingRun } from './trailing-run.ts'

const OPTIONS = { level: 'everything' } as const
const MS = 1e6

const PROTOCOLS = Object.values(scenarios)
  .flat()
  .map(({ document }) => document)
  .filter(({ protocol, switches }) => protocol && switches.some(({ key }) => key === 'byHand'))
  .map(({ id }) => id)

function resultOf(start) {
  const result = { setup: null, chunks: [], summary: null }
  const parts = start({
    setup: (setup) => Object.assign(result, { setup }),
    chunk: (chunk) => result.chunks.push(chunk),
  })
  do result.summary = parts.next().value
  while (!result.summary)
  return result
}

const replay = (document, inputs) =>
  resultOf((sink) => runInParts(WHOLE, document, inputs, OPTIONS, sink))

/** A deep comparison of typed arrays and maps would take much longer than the runs. */
const textOf = (result) =>
  JSON.stringify(result, (_, value) =>
    value instanceof Map || value instanceof Set || ArrayBuffer.isView(value) ? [...value] : value,
  )

const inputsOf = (document, interventions, horizonNs = interventions.at(-1)?.time ?? 0) => ({
  ...defaultInputs(document),
  parameters: { byHand: 'on', ...document.byHand?.values },
  interventions,
  horizonNs,
})

function trailed(document, inputs, ...stops) {
  const run = new TrailingRun(WHOLE, document, inputs, OPTIONS)
  for (const ns of stops) while (run.advance(inputs, ns));
  return run
}

function expectSameAsReplay(run, document, inputs) {
  expect(run.leadsTo(document, inputs)).toBe(true)
  const continued = resultOf((sink) => run.finish(inputs, sink))
  const replayed = replay(document, inputs)
  expect(continued.summary).toEqual(replayed.summary)
  expect(textOf(continued) === textOf(replayed)).toBe(true)
  return continued
}

const call = (ms, target, text) => ({ time: ms * MS, action: 'call', target, text })

test.each(PROTOCOLS)('%s continues with a call and with faults', (id) => {
  const document = libraryDocument(id)
  const [target, text] = document.byHand.buttons[0].calls[0].replaceAll('{n}', '1').split(/:(.*)/)
  const ready = document.byHand.readyMs ?? 0
  const past = [call(ready, target, text), { time: (ready + 1) * MS, action: 'crash', target }]
  const future = [
    { time: (ready + 2) * MS + 1, action: 'reboot', target },
    { time: (ready + 3) * MS, action: 'hold', target: '*/*', amount: HELD_US },
    call(ready + 4, target, text),
  ]
  const run = trailed(document, inputsOf(document, past), ready * MS, (ready + 2) * MS)
  const { summary } = expectSameAsReplay(run, document, inputsOf(document, [...past, ...future]))
  expect(summary.refusedCalls).toBeUndefined()
})

const raft = libraryDocument('raft-log')
const writes = [310, 400, 900].map((ms, i) => call(ms, 'C1', `write ${i + 1}`))

test('a run of several chunks continues to a later horizon, also from the middle of its way', () => {
  const run = trailed(raft, inputsOf(raft, writes, 5000 * MS), 5000 * MS)
  run.advance(inputsOf(raft, writes), 9000 * MS)
  const { chunks } = expectSameAsReplay(run, raft, inputsOf(raft, writes, 7000 * MS))
  expect(chunks.length).toBeGreaterThan(1)
})

test('a run is continued only by inputs with the same past', () => {
  const inputs = inputsOf(raft, writes)
  const run = trailed(raft, inputs, 500 * MS)
  const [first, second, third] = writes
  const leadsTo = (change) => run.leadsTo(raft, { ...inputs, ...change })
  expect(leadsTo({ interventions: [first, second] })).toBe(true)
  expect(leadsTo({ interventions: [first, third] })).toBe(false)
  expect(leadsTo({ interventions: [first, second, call(500, 'C2', 'read')] })).toBe(false)
  expect(leadsTo({ interventions: [...writes, call(4e6, 'C2', 'read')] })).toBe(false)
  expect(leadsTo({ seed: inputs.seed + 1 })).toBe(false)
  expect(leadsTo({ parameters: { ...inputs.parameters, servers: '3' } })).toBe(false)
  expect(leadsTo({ horizonNs: 9e15 })).toBe(false)
  expect(run.leadsTo({ ...raft, protocolDisplay: '' }, inputs)).toBe(false)
  expect(run.leadsTo(raft, inputs, 499 * MS)).toBe(false)
})

test('a run that an error has ended is not continued', () => {
  const broken = { ...raft, protocol: raft.protocol.replaceAll('record("asked", value)', '1 / 0') }
  const inputs = inputsOf(broken, writes)
  expect(trailed(broken, inputs, 300 * MS).leadsTo(broken, inputs)).toBe(true)
  expect(trailed(broken, inputs, 500 * MS).leadsTo(broken, inputs)).toBe(false)
})
