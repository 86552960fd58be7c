import { expect, test } from 'vitest'
import { defaultInputs } from '../../../document/default-inputs.ts'
import { libraryDocument } from '../../../registry/catalogue.ts'
import { limitRecordsTo } from '../../../testing/harness/record-limit.ts'
import { testPage } from '../../../testing/page/page.ts'

const document = libraryDocument('ethernet-under-load')
const LIMIT = 100_000
const LONG = { runMs: 2500 }

test('a change that makes the run too long is refused, and a smaller one is then made', async () => {
  limitRecordsTo(LIMIT)
  const { state, act, open } = testPage()
  await open(document)
  const { run } = state()
  await act((s) => s.change({ parameters: LONG }))
  expect(state().notice.sentence).toMatch(/^The run is too long: .* Nothing was changed\.$/)
  expect(state().run.trace).toBe(run.trace)
  await act((s) => s.change({ parameters: { runMs: 500 } }))
  expect(state().run.summary.simulatedNs).toBe(500e6)
})

test('a link to a longer run still opens whole', async () => {
  limitRecordsTo(LIMIT)
  const { state, open } = testPage()
  await open(document, { inputs: { ...defaultInputs(document), parameters: LONG } })
  expect(state().run.trace.length).toBeGreaterThan(LIMIT)
  expect(state().run.summary.endReason).toBe('time')
  expect(state().refused).toBeNull()
})
