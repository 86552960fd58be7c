import { expect, test } from 'vitest'
import { QUICK, runsFile, SLOW, unitTestFiles } from './tiers.mjs'

const tests = unitTestFiles()

function filesOf(tier) {
  const { ONE_MACHINE_TIER = '' } = process.env
  process.env.ONE_MACHINE_TIER = tier
  const files = tests.filter(runsFile)
  Object.assign(process.env, { ONE_MACHINE_TIER })
  return files
}

test('every listed path leads to a test', () => {
  expect(
    [...SLOW, ...QUICK].filter((start) => !tests.some((file) => file.startsWith(start))),
  ).toEqual([])
})

test('every test is in exactly one tier', () => {
  expect([...filesOf('fast'), ...filesOf('slow')].sort()).toEqual(tests.toSorted())
})

test.each(['src/explanation/', 'src/many-runs/search/', 'src/ui/store/'])(
  'the fast tier has a test of %s',
  (folder) => {
    expect(filesOf('fast').filter((file) => file.startsWith(folder))).not.toEqual([])
  },
)
