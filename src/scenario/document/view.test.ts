import { expect, test } from 'vitest'
import { sample } from '../../testing/samples/sample.ts'
import { HOST_LIMITS, loadDocument } from './loading/load.ts'

test('the first lanes are those of machines that there are', () => {
  const load = (lanesFirst: readonly string[]) =>
    loadDocument({ ...sample, view: { lanesFirst } }, { hosts: HOST_LIMITS.link })
  expect(load(['F'])).toMatchObject({ ok: true, document: { view: { lanesFirst: ['F'] } } })
  expect(load(['F', 'Z'])).toMatchObject({ ok: false, sentence: 'view: there is no host "Z"' })
})
