import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { testPage } from '../../testing/page.ts'
import { experimentStep, isAtResult } from './experiment.ts'
import { readLink } from './link.ts'

test('a released link to a result opens it at its instant, although the picture now goes on', async () => {
  const link =
    '#s=1p.lamport-clocks@1!do=11ms:lose:P3/message.1!seed=2134!t=14131000!step=rules!experiment=2!print=eec3.0503.k1z92y'
  const { act, state } = testPage()
  await act((s) => s.openRun(readLink(link, libraryDocument).opening))
  expect(state().cursor.time).toBe(14131000)
  expect(experimentStep(state()).title).toBe('P2 never receives P3’s message')
  expect(experimentStep(state()).picture.to.time).toBeGreaterThan(14131000)
  expect(isAtResult(state())).toBe(true)
})
