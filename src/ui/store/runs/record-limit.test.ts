// @slow
import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { limitRecordsTo } from '../../../testing/harness/record-limit.ts'
import { testPage } from '../../../testing/page/page.ts'
import { mapRefusal } from '../changes/what-if.ts'
import { linkOf, readLink } from '../links/link.ts'
import { valuesNotice } from '../story/page-notices.ts'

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

test('a step whose run is too long with the user’s value is shown without it, and says why', async () => {
  limitRecordsTo(LIMIT)
  const { state, act, open } = testPage()
  await open(document)
  await act((s) => s.storyStep(1))
  await act((s) => s.setParameter('runMs', 1000))
  expect(state().run.summary.simulatedNs).toBe(1e9)
  await act((s) => s.storyStep(-1))
  expect(state().run.summary.simulatedNs).toBe(20e6)
  expect(valuesNotice(state())).toMatch(
    /^Shown without .* This step cannot be simulated with it\.$/,
  )
  const recipient = testPage()
  await recipient.act((s) => s.openRun(readLink(linkOf(state()), libraryDocument).opening))
  expect(recipient.state().run.summary.fingerprint).toBe(state().run.summary.fingerprint)
  expect(valuesNotice(recipient.state())).toBe('')
})

test('a link to a longer run still opens whole', async () => {
  limitRecordsTo(LIMIT)
  const { state, open } = testPage()
  await open(document, { inputs: { ...defaultInputs(document), parameters: LONG } })
  expect(state().run.trace.length).toBeGreaterThan(LIMIT)
  expect(state().run.summary.endReason).toBe('time')
  expect(state().refused).toBeNull()
})

test.each([
  [LONG, 'The map failed.'],
  [{}, null],
])('a map’s failure is final only if its run is too long: %j', async (parameters, refusal) => {
  limitRecordsTo(LIMIT)
  const { state, open } = testPage()
  await open(document, { inputs: { ...defaultInputs(document), parameters } })
  const faultMap = { points: null, outcomes: new Map(), expected: null, failure: 'The map failed.' }
  expect(mapRefusal({ ...state(), faultMap })).toBe(refusal)
})
