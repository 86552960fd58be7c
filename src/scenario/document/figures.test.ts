import { expect, test } from 'vitest'
import { sample } from '../../testing/samples/sample.ts'
import { HOST_LIMITS, loadDocument } from './loading/load.ts'

test('a range of published figures begins below its end', () => {
  const figure = { metric: 'exchangeMs', value: 6, unit: 'ms', source: 'a paper', tag: 'F' }
  const load = (to: number) =>
    loadDocument({ ...sample, figures: [{ ...figure, to }] }, { hosts: HOST_LIMITS.link })
  expect(load(8)).toMatchObject({ ok: true })
  expect(load(3)).toMatchObject({
    ok: false,
    sentence: 'figures[0] "exchangeMs": is published from 6 to 3, which is empty',
  })
})
