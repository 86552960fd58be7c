import { expect, test } from 'vitest'
import { library } from '../../registry/catalogue.ts'
import { sliderWarnings } from './slider-warnings.ts'

const AMOUNT = { key: 'amount', kind: 'number', min: 0, max: 100, step: 30, default: 10 }

test('an end and a default that the slider cannot reach are both named', () => {
  expect(sliderWarnings({ switches: [AMOUNT] }).map(({ place }) => place)).toEqual([
    'switches "amount": max',
    'switches "amount": default',
  ])
})

test('fractional steps, typed numbers and the library get no warning', () => {
  const switches = [
    { ...AMOUNT, max: 0.7, step: 0.1, default: 0.3 },
    { ...AMOUNT, typed: true },
  ]
  expect([{ switches }, ...library].flatMap(sliderWarnings)).toEqual([])
})
