// The map and Watch it on a script that has both a goal and requests.
import { expect, test } from 'vitest'
import { parseFault } from '../many-runs/search/mutants.ts'
import { faultMapOf, outcomeOf, runWith } from '../many-runs/what-if/fault-map.ts'
import { linesOf, lineText } from '../many-runs/what-if/results/window-list.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import { usersDocument } from '../testing/users-work/users-work.ts'
import { textOf } from '../ui/experimenting/what-if/case-words.ts'
import { explain } from './explain.ts'

const document = usersDocument('tickets.scenario.json')
const map = await faultMapOf(document, defaultInputs(document), 'crash')

async function watch(fault: string) {
  const run = await runWith(map, parseFault(fault))
  const last = explain({ document, run, baseline: map.baseline })?.steps.at(-1)
  const { unfolded, trace } = run.model
  const arrived = unfolded.all
    .filter(
      ({ type, end }) => type === 'message' && trace.time(end) <= (last?.picture.to.time ?? 0),
    )
    .map(({ label }) => label)
  return { outcome: outcomeOf(map, run), last, arrived }
}

test.each([
  ['155ms:crash:F', 'W2’s request “BEGIN” gets no reply'],
  ['316ms:reboot:F', 'W2’s request “B +1” gets the reply REFUSED'],
])('after %s, a met goal does not hide that a request fails', async (fault, evidence) => {
  const { outcome, last } = await watch(fault)
  const text = 'The goal “Boards agree” is met'
  expect(outcome).toMatchObject({ result: 'failed', evidence, text })
  expect(last?.title).toBe(evidence)
})

test('a crashed machine’s own request leaves a met goal OK', async () => {
  expect((await watch('316ms:crash:W2')).outcome.result).toBe('ok')
})

test.each([
  ['316ms:reboot:F', 'REFUSED'],
  ['135ms:reboot:F', 'COMMITTED'],
])('Watch it plays %s until the reply %s has arrived', async (fault, reply) => {
  expect((await watch(fault)).arrived).toContain(reply)
})

test('a transaction that never began is not said to be forgotten, and the goal’s time is told once', async () => {
  const { last } = await watch('114.4ms:crash:W1')
  expect(last?.causes?.at(-1)?.sentence).toContain('F does not know the transaction')
  expect(last?.text).toMatch(/^False when the run ends/)
})

const printRoom = usersDocument('print-room.scenario.json')
const printMap = await faultMapOf(printRoom, defaultInputs(printRoom), 'crash')

test.each([
  ['10ms:crash:W', 'PRINTED from S does not reach W'],
  ['10ms:isolate:W', 'PRINTED from S does not reach W'],
  ['0.5ms:crash:S', 'JOB from W does not reach S'],
  ['10ms:isolate:P', 'OK from P does not reach S'],
])('after %s, an unmet goal names the first loss, and is not called blocked', async (at, loss) => {
  const outcome = outcomeOf(printMap, await runWith(printMap, parseFault(at)))
  const progress = { points: printMap.points, expected: null, failure: null }
  const lines = linesOf([], { ...progress, outcomes: new Map([[0, outcome]]) })
  expect(lines.map(lineText)).toEqual([
    `1. The goal “The user is told” is not met; ${loss} (goal not met)`,
  ])
  expect(lines.map((line) => textOf(line))).toEqual([''])
})

test.each([
  ['10ms:crash:W', 'W.user had done = 0 when it stopped.'],
  ['0.5ms:crash:S', 'W.user has done = 0.'],
])('after %s, only a script that has not crashed still has its values', async (fault, words) => {
  const { summary } = await runWith(printMap, parseFault(fault))
  expect(summary.violations[0]?.says).toContain(words)
})

const quotes = usersDocument('quotes.scenario.json')
const quotesMap = await faultMapOf(quotes, defaultInputs(quotes), 'crash')

test('a goal that a restart undoes is told with the value that the restart has erased', async () => {
  const { summary } = await runWith(quotesMap, parseFault('150ms:reboot:S1'))
  expect(summary.violations[0]?.says).toBe(
    'False when the run ends: S1.shop has shipped = 0 (it was 1 before the restart); S2.shop has shipped = 0.',
  )
})
