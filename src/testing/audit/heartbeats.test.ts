// @slow
import { beforeAll, expect, test } from 'vitest'
import type { Item } from '../../analysis/lesson/model.ts'
import { stage } from '../experiments/staged.ts'
import { audit, REQUIREMENTS } from './audit.ts'
import type { Evidence } from './evidence.ts'

const requirements = REQUIREMENTS.filter(({ name }) => name === 'message-is-drawn')
let truth: Evidence
let drawn: Item[]

beforeAll(async () => {
  truth = await stage('primary-backup', 60, 'C1:read, C1:read, C1:read')
  drawn = truth.drawing().views.flatMap((view) => view.drawn.flatMap(({ standsFor }) => standsFor))
})

const labelled = (pattern) =>
  truth
    .drawing()
    .items.filter(
      ({ type, label, at }) =>
        type === 'message' && pattern.test(label) && at < truth.screen.prefix,
    )

function without({ at }) {
  const views = truth.drawing().views.map((view) => ({
    ...view,
    drawn: view.drawn.map((each) => ({
      ...each,
      standsFor: each.standsFor.filter((item) => item.at !== at),
    })),
  }))
  return { ...truth, drawing: () => ({ ...truth.drawing(), views }) }
}

test('an account may leave out idle heartbeats and their answers', () => {
  for (const pattern of [/^PING/, /^VIEW/])
    expect(labelled(pattern).some(({ at }) => !drawn.some((item) => item.at === at))).toBe(true)
  expect(audit(truth, requirements)).toEqual([])
})

test('leaving out the first heartbeat of a kind is rejected', () => {
  expect(audit(without(labelled(/^PING\(1\)/)[0]), requirements)).toHaveLength(1)
})

test('leaving out any other message is rejected, even a repeat on which nothing is decided', () => {
  const others = labelled(/^(?!PING|VIEW)/)
  expect(new Set(others.map(({ label }) => label)).size).toBeLessThan(others.length)
  const { model } = truth.run
  const run = {
    ...truth.run,
    model: { ...model, work: () => ({ ...model.work(), decisions: [] }) },
  }
  for (const item of others)
    expect(audit({ ...without(item), run }, requirements), item.label).toHaveLength(1)
})

test('an account has the answers to a request, although they look like those to a heartbeat', async () => {
  const queued = await stage('raft-log', 1, '+300:C1:read, C1:read, C1:read, C1:read')
  expect(audit(queued, requirements)).toEqual([])
})
