// @slow
import { expect, test } from 'vitest'
import { indexesOf } from '../../../analysis/lesson/records.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { overloadHere } from './warnings.tsx'

const document = libraryDocument('two-phase-commit')
const calls = (count) => Array(count).fill('100ms:call:C:run')

async function sandboxWith(actions) {
  const { state, open } = testPage(libraryDocument, { plays: false })
  const parameters = { byHand: 'on', fanOut: 'parallel' }
  const interventions = actions.map(parseFault)
  await open(document, { inputs: { ...defaultInputs(document), parameters, interventions } })
  const noteAt = (time) => overloadHere({ ...state(), cursor: { time, ordinal: -1 } })
  return { noteAt, trace: state().run.trace }
}

test('a sandbox says that it is overloaded only while it is, with the counts of its run', async () => {
  const { noteAt, trace } = await sandboxWith(calls(20))
  const repeats = indexesOf(trace, 'duplicate').filter((at) => trace.time(at) <= 300e6)
  expect(noteAt(150e6)).toBe('')
  expect(noteAt(300e6)).toMatch(
    new RegExp(
      `: 1\\d operations are waiting, and ${repeats.length} repeated requests .* second\\.$`,
    ),
  )
  expect(noteAt(trace.simulatedNs)).toBe('')
})

test('it names the machine that drops requests', async () => {
  const { noteAt } = await sandboxWith(calls(36))
  expect(noteAt(500e6)).toContain('second. P1 had no room for further requests.')
})

test('a few operations that wait for a lock are no overload', async () => {
  const { noteAt, trace } = await sandboxWith(calls(8))
  const notes = indexesOf(trace, 'duplicate').map((at) => noteAt(trace.time(at)))
  expect(new Set(notes)).toEqual(new Set(['']))
})
