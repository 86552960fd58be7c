// @slow
// Whichever run is on screen, the scenario that Share saves of it must open again.
import { expect, test } from 'vitest'
import { startOf } from '../../many-runs/search/results/challenge.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { withSession } from '../../scenario/document/with-session.ts'
import { documents } from '../../scenario/registry/catalogue.ts'

test('every run of the library can be saved as a scenario that loads', () => {
  const refusals = documents.flatMap((document) => {
    const usual = defaultInputs(document)
    const { byHand, runs = [], challenges = [] } = document
    const offersOperations = document.switches.some(({ key }) => key === 'byHand')
    return [
      usual,
      ...(offersOperations ? [{ ...usual, parameters: { ...byHand?.values, byHand: 'on' } }] : []),
      ...runs.map(({ id }) => namedInputs(document, id)),
      ...challenges.map((challenge) => startOf(document, challenge)),
    ].flatMap((inputs) => {
      const text = JSON.stringify(withSession(document, inputs))
      const load = loadDocument(text, { hosts: HOST_LIMITS.file })
      return load.ok ? [] : `${document.id}: ${load.sentence}`
    })
  })
  expect([...new Set(refusals)]).toEqual([])
}, 120_000)
