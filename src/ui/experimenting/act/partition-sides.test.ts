import { expect, test } from 'vitest'
import { sidesOfPartition } from './partition-sides.ts'

const hosts = [...'ABCDEFG'].map((name, i) => ({ entity: i, name, metre: 10 * (i + 1) }))
const run = { setup: { hosts: hosts.toReversed(), cable: {} } }

test('names the machines nearest the cut, on both sides', () => {
  expect(sidesOfPartition(run, 25)).toBe(
    'Separates A (10 m), B (20 m) from C (30 m), D (40 m), E (50 m), F (60 m) and 1 more.',
  )
  expect(sidesOfPartition(run, 20)).toMatch(/^Separates A \(10 m\) from B \(20 m\) from C/)
  expect(sidesOfPartition(run, 5)).toMatch(/^All machines are on one side: A \(10 m\)/)
})
