import { expect, test } from 'vitest'
import { LAYERS } from '../../src/testing/source/allowed-imports.ts'
import { outgrownFiles, runsFile, unitTestFiles } from './tiers.mjs'

const tests = unitTestFiles()

function filesOf(tier) {
  const { ONE_MACHINE_TIER = '' } = process.env
  process.env.ONE_MACHINE_TIER = tier
  const files = tests.filter(runsFile)
  Object.assign(process.env, { ONE_MACHINE_TIER })
  return files
}

const [fast, slow] = ['fast', 'slow'].map(filesOf)

test('every test is in exactly one tier', () => {
  expect([...fast, ...slow].sort()).toEqual(tests.toSorted())
})

test.each([...LAYERS, 'ui/store', 'ui/drawing', 'many-runs/search'])(
  'the fast tier has a test of src/%s',
  (folder) => {
    expect(fast.filter((file) => file.startsWith(`src/${folder}/`))).not.toEqual([])
  },
)

test('a file is named for the time of its tests, and not for that of its imports', () => {
  const times = [
    { file: 'first.test.ts', ms: 6000, testsMs: 100 },
    { file: 'grown.test.ts', ms: 4100, testsMs: 4000 },
    { file: 'e2e/page.spec.ts', ms: 9000 },
  ]
  expect(outgrownFiles(times)).toEqual([expect.stringMatching(/^grown.test.ts took .*@slow/)])
})
