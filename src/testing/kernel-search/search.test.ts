// @slow
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { spreadSeeds } from '../harness/sweep-size.ts'
import { drawPlan, type Plan } from './plan.ts'
import { judge, shrink } from './search.ts'

const SUBJECTS = [
  ...['Send', 'Forward', 'chain'].flatMap((way) => [`${way} to a process`, `${way} to a group`]),
  ...['move', 'segment from a process', 'segment from a member', 'further reply', 'lookup'],
  ...['migration', 'thread', 'bridged', 'eth3', 'v', 'amoeba', 'birrell-nelson'],
  ...['crashed', 'destroyed', 'noAnswer', 'noSuchProcess', 'serverLost'].map(
    (it) => `result ${it}`,
  ),
  ...['no free alien', 'every alien in use', 'new logical hosts'],
]

test('numbered requests are never confused, and long use leaks nothing', () => {
  const reached = new Set()
  for (const seed of spreadSeeds({ tiers: 150, full: 5000 })) {
    const judgement = judge(drawPlan(seed))
    expect([seed, judgement.problems]).toEqual([seed, []])
    for (const subject of judgement.reached) reached.add(subject)
  }
  expect(SUBJECTS.filter((subject) => !reached.has(subject))).toEqual([])
}, 600_000)

/** Shrunk plans with which the search has found faults. */
const FOUND = readFileSync('src/testing/kernel-search/found.jsonl', 'utf8').trim().split('\n')

test.each(FOUND.map((line) => JSON.parse(line)))('$says', ({ plan }) => {
  expect(judge(plan).problems).toEqual([])
})

const withOptions = (options) => (plan: Plan) => ({
  ...plan,
  options: { ...plan.options, ...options },
})
const kindsOf = (plan: Plan) => judge(plan).problems.map(({ kind }) => kind)

function firstFailing(kind: string, change: (plan: Plan) => Plan): Plan | undefined {
  return Array.from({ length: 200 }, (_, i) => change(drawPlan(i + 1))).find((plan) =>
    kindsOf(plan).includes(kind),
  )
}

test.each([
  ['received-twice', { duplicateTable: 'off' }],
  ['wrong-reply', { lateReplies: 'accepted' }],
  ['old-grant', { grantCheck: 'off' }],
  ['wrong-data', { grantCheck: 'off' }],
  ['fails-without-cause', { liveness: 'bare-timeout' }],
  ['alien-leaked', { alienRetentionMs: 10_000_000 }],
  ['never-ends', { alienRetentionMs: 10_000_000 }],
])('the oracle reports %s in a kernel with %j', (kind, options) => {
  expect(firstFailing(kind, withOptions(options))).toBeDefined()
})

test('a plan that fails shrinks to a few requests', () => {
  const plan = firstFailing('received-twice', withOptions({ duplicateTable: 'off' }))
  const smallest = shrink(plan, 'received-twice')
  expect(kindsOf(smallest)).toContain('received-twice')
  expect(smallest.requests.length).toBeLessThan(plan.requests.length / 2)
})
