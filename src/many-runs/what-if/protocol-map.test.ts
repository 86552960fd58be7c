// @slow
// The map of a protocol that has only goals by which to judge it.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { explain } from '../../explanation/explain.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { HALF_SENT } from '../../testing/fixtures/half-sent.ts'
import { documentFrom } from '../../testing/protocols/planted.ts'
import { usersDocument } from '../../testing/users-work/users-work.ts'
import { parseFault } from '../search/mutants.ts'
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

test('Watch it gives the same caveat as the map', async () => {
  const map = await mapOf(usersDocument('leases.py'))
  const run = await runWith(map, parseFault('4ms:crash:W'))
  const { evidence, text } = outcomeOf(map, run)
  expect(evidence).toContain('holds only because it leaves out W')
  expect(explain({ ...map, run }).steps.at(-1).text).toBe(`${evidence}. ${text}`)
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

test('windows that miss a goal by a lost message share a line, and each names its own', async () => {
  const lines = await linesOfMap(await mapOf(usersDocument('saga.py')))
  const blocked = lines.filter(({ result }) => result === 'blocked')
  expect(
    blocked.map(({ windows }) => windows.map(({ outcome }) => outcome.evidence.split('; ')[1])),
  ).toEqual([
    [
      'CHARGED from B does not reach O',
      'RESERVED from S does not reach O',
      'CHARGE from O does not reach B',
      'CHARGE from O no longer reaches B',
      'RESERVE from O does not reach S',
      'RESERVE from O no longer reaches S',
    ],
    // A crash before a send loses no message.
    [undefined],
  ])
})

test.each([
  ['quotes.scenario.json', '134ms:crash:F', 'the resent COMMIT from C does not reach F'],
  ['quotes.scenario.json', '129ms:isolate:F', 'COMMIT from C does not reach F'],
  ['quotes.scenario.json', '105ms:isolate:F', 'A −10 from C does not reach F'],
  ['quotes.scenario.json', '114ms:isolate:F', 'OK from F no longer reaches C'],
  ['quotes.scenario.json', '102.4ms:crash:C', undefined],
  ['quotes.scenario.json', '102.4ms:reboot:C', undefined],
  ['quotes.scenario.json', '102.4ms:isolate:C', 'BEGIN from C does not reach F'],
  ['leases.py', '1ms:crash:H', 'PUT(value=7) from W does not reach H'],
  ['leases.py', '3.83ms:isolate:H', 'PUT(value=7) from W does not reach H'],
  ['echo-wave.py', '1ms:crash:P2', 'WAVE from P1 does not reach P2'],
])('in %s, the goal that %s defeats has the clause %s', async (name, fault, clause) => {
  const map = await mapOf(usersDocument(name))
  const { evidence } = outcomeOf(map, await runWith(map, parseFault(fault)))
  expect(evidence.split('; ')).toEqual(
    [expect.stringMatching(/is not met$/), clause].filter(Boolean),
  )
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

const unsentIn = async (code, kind) =>
  (await mapOf(documentFrom(code), kind)).points.flatMap(({ unsent }) => unsent ?? [])

test.each(Object.entries(HALF_SENT))('the map fails where Check does: %s', async (_name, code) => {
  const kind = code.includes('reboot=') ? 'reboot' : 'crash'
  const lines = await linesOfMap(await mapOf(documentFrom(code), kind))
  const windows = lines.flatMap((line) => (line.result === 'blocked' ? line.windows : []))
  expect(windows.some(({ point }) => point.unsent)).toBe(true)
})

test('the map crashes a node between its sends only where Check may', async () => {
  const code = HALF_SENT['a timer’s test']
  const all = ['PURGE to C1', 'PURGE to C2', 'PURGE to C3']
  expect(await unsentIn(code, 'reboot')).toEqual(all)
  expect(await unsentIn(code, 'crash')).toEqual(all.slice(1))
  expect(await unsentIn(code.replace('states(Cache', '$&, crashed=True'), 'crash')).toEqual(all)
  expect(await unsentIn(code, 'isolate')).toEqual([])
  for (const claims of ['reboot=[Cache]', 'crash={Origin: 1}', '$&, atomic_handlers=True'])
    expect(await unsentIn(code.replace('reboot=[Origin]', claims), 'reboot')).toEqual([])
})

test('a message that nobody receives singles out no receiver', async () => {
  const { title } = await crashOf(documentFrom(HALF_SENT['no second attempt']), 'O', 2)
  expect(title).toMatch(/^C1, C2 and C3 never receive PURGE/)
})
