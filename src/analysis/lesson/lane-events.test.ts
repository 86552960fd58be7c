import { expect, test } from 'vitest'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { instantWords, laneEventsOf } from './lane-events.ts'

async function modelOf(id) {
  const document = libraryDocument(id)
  return (await recordRun(document, defaultInputs(document))).model
}

test('an instant is named by the last labelled event, which is complete only when its frame has left', async () => {
  const model = await modelOf('two-phase-commit')
  const own = laneEventsOf(model).filter(({ host }) => host === model.trace.find('P1'))
  const vote = own.find(({ event, label }) => event === 'sends' && label === 'YES')
  expect(instantWords(model, 'P1', vote.done - 1)).toBe('in the middle of sending YES')
  expect(instantWords(model, 'P1', vote.done)).toBe('after sending YES')
  expect(own.find(({ event }) => event === 'writes').words).toBe('')
})

test('the events on a disk’s lane belong to its machine, but name none of its instants', async () => {
  const model = await modelOf('stable-storage')
  const writes = laneEventsOf(model).filter(({ label }) => label === 'write 100')
  expect(new Set(writes.map(({ host }) => host))).toEqual(new Set([model.setup.hosts[0].entity]))
  expect(new Set(writes.map(({ words }) => words))).toEqual(new Set(['']))
})
