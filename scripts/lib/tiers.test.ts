import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { QUICK, runsFile, SLOW } from '../scripts/lib/tiers.mjs'

const tests = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => /\.test\.tsx?$/.test(file))

function filesOf(tier) {
  const { ONE_MACHINE_TIER = '' } = process.env
  process.env.ONE_MACHINE_TIER = tier
  const files = tests.filter((file) => runsFile(`src/${file}`))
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

test.each(['experiment/', 'search/', 'ui/store/'])('the fast tier has a test of %s', (folder) => {
  expect(filesOf('fast').filter((file) => file.startsWith(folder))).not.toEqual([])
})
