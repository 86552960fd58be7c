// The map of a protocol that has only goals by which to judge it.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { defaultInputs } from '../document/default-inputs.ts'
import { documentFrom } from '../testing/protocols/planted.ts'
import { usersDocument } from '../testing/users-work/users-work.ts'
import { faultMapOf, outcomeOf, runWith, tryPoint } from './fault-map.ts'
import { linesOf } from './results/window-list.ts'

const [, PING] = /## A complete file\s+```python\n(.*?)```/s.exec(
  readFileSync('docs/protocols.md', 'utf8'),
)

const mapOf = (document, kind = 'crash') => faultMapOf(document, defaultInputs(document), kind)

async function crashOf(document, target, ms) {
  const map = await mapOf(document)
  const run = await runWith(map, { time: ms * 1e6, action: 'crash', target })
  return { ...outcomeOf(map, run), violations: run.summary.violations }
}

async function linesOfMap(map) {
  const outcomes = new Map()
  for (const index of map.points.keys()) outcomes.set(index, await tryPoint(map, index))
  return linesOf([], { points: map.points, outcomes, expected: null, failure: null })
}

test('the manual’s goal is not met if its client crashes', async () => {
  expect((await crashOf(documentFrom(PING), 'C', 1)).result).toBe('blocked')
})

test('a goal that has no node left to read is not OK, although it is not violated', async () => {
  expect(await crashOf(documentFrom(PING.replace(', crashed=True', '')), 'C', 1)).toMatchObject({
    result: 'failed',
    evidence:
      'The goal “The client gets an answer” holds only because it leaves out C, which has crashed',
    text: 'Write states(Client, crashed=True) to include it.',
    violations: [],
  })
})

test('a node that crashes after it has reached the goal is OK', async () => {
  expect(await crashOf(usersDocument('termination.py'), 'R', 19)).toMatchObject({
    result: 'ok',
    evidence: 'The goal “The root announces termination” is met',
  })
})

test('a goal that only the survivors meet says so', async () => {
  expect(await crashOf(usersDocument('paxos.py'), 'P1', 0.5)).toMatchObject({
    result: 'ok',
    evidence: 'The goal “Every proposer decides” is met, but only by the machines that still run',
  })
})

test('a protocol that halts and one that retries in vain are blocked on different lines', async () => {
  const lines = await linesOfMap(await mapOf(usersDocument('saga.py')))
  const blocked = lines.filter(({ result }) => result === 'blocked')
  expect(blocked.map(({ windows }) => windows.map(({ point }) => point.machine).join())).toEqual([
    'O',
    'B,S',
  ])
  expect(blocked.map(({ heading }) => heading.split('; ')[1])).toEqual([
    'no message or timer is left',
    'O sends REFUND to B again and again, in vain, or similar',
  ])
})

test('a timer that only changes a variable ends a window', async () => {
  const silent = PING.replace('self.answered = True', 'pass')
    .replace('def start(self):', 'def start(self):\n        self.set_timer("assume", 0.5)')
    .replace(
      'def on_retry',
      'def on_assume(self):\n        self.answered = True\n\n    def on_retry',
    )
  const lines = await linesOfMap(await mapOf(documentFrom(silent)))
  const blocked = lines.find(({ result }) => result === 'blocked')
  expect(blocked.windows.map(({ fromNs, toNs }) => [fromNs, toNs])).toEqual([[0, 0.5e6]])
})
