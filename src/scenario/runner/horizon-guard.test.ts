import { expect, test } from 'vitest'
import { trial } from '../../testing/runs/trial.ts'
import { libraryDocument } from '../registry/catalogue.ts'

const runUntil = (horizonNs) =>
  trial(libraryDocument('primary-backup'), { parameters: { byHand: 'on' }, horizonNs }, 'nothing')

test('six hours of heartbeats are refused with the cause', () => {
  expect(() => runUntil(6 * 3600e9)).toThrow(/21600 s.*limit of 100000 handlers/)
})

test('a horizon that the run can reach is accepted', () => {
  const { endReason, events } = runUntil(30e9).summary
  expect(endReason).toBe('time')
  expect(events).toBeGreaterThan(4000)
})
