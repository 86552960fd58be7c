// @slow
// The pictures and results of questions that students stage by hand.
import { expect, test } from 'vitest'
import { nowAt } from '../../analysis/lesson/figure.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { explainedOnce } from '../../testing/experiments/experiments.ts'
import { readyNs } from '../document/by-hand.ts'
import { libraryDocument } from '../registry/catalogue.ts'

const inputsOf = (entries: string, values = {}) => ({
  parameters: { byHand: 'on', ...values },
  interventions: entries.split(', ').map((each) => parseFault(each)),
})
const staged = (id: string, entries: string, values = {}) =>
  explainedOnce(libraryDocument(id), inputsOf(entries, values))
const lastFigure = ({ figures, trace }, name: string) =>
  figures.get(name)(nowAt(trace.length, trace.time(trace.length - 1)))
const operationsOf = ({ model }) => model.work().operations.filter(({ isShared }) => !isShared)

test('the user starts when the system is ready, unless a link has an earlier entry', () => {
  const document = libraryDocument('stale-cache')
  expect(readyNs(document, inputsOf('1s:call:W1:open'))).toBe(400e6)
  expect(readyNs(document, inputsOf('0ns:call:W1:open'))).toBe(0)
  expect(readyNs(document, inputsOf('1s:call:W1:open', { byHand: 'off' }))).toBe(0)
})

test.each([
  ['paxos', 'P1', 'propose X', 'call:P1:propose X'],
  ['raft-log', 'C1', 'write 1', 'fire:C1/retry'],
  ['primary-backup', 'C1', 'write 1', 'fire:C1/timeout'],
])('without automatic retries, %s tries again only when asked', async (id, who, call, again) => {
  const lost = `310ms:isolate:${who}, 311ms:call:${who}:${call}, 320ms:heal:cable`
  expect(operationsOf(await staged(id, lost)).at(-1).state).toBe('done')
  const stopped = await staged(id, lost, { retry: 'off' })
  expect(operationsOf(stopped).at(-1).state).toBe('waiting')
  expect(stopped.summary.violations).toEqual([])
  const asked = await staged(id, `${lost}, 400ms:${again}`, { retry: 'off' })
  expect(operationsOf(asked).at(-1).state).toBe('done')
})

test('an account starts with the opening balance that was set', async () => {
  const server = await staged('lost-reply', '1ms:call:A:add 5', { opening: 37 })
  expect(operationsOf(server)[0].result).toBe('42')
  const entries = '2s:call:A:write A 8, 3s:call:A:commit, 4s:reboot:F'
  const { model, summary } = await staged('intentions-list', entries, { openingB: 2000 })
  expect(JSON.stringify(lastFigure(model, 'pages'))).toContain('B = 2000')
  expect(summary.violations).toEqual([])
})

test('a participant whose question is lost is not said to learn the outcome by asking', async () => {
  const run = await staged(
    'two-phase-commit',
    '0ns:call:C:write T a 1, 18.653912ms:call:C:write T b 1, 21.153258ms:call:C:write T c 1, 23.653036ms:call:C:commit T, 128.10513ms:crash:C, 2.025832877s:reboot:C',
  )
  expect(operationsOf(run).at(-1).sentence).toBe('T commits, but P3 learns the outcome late')
})

test.each([
  ['nested-transactions', '1s:call:W:write T1 A, 1.1s:call:W:commit T1, 2s:call:W:abort T'],
  ['two-phase-commit', '1s:call:C:write T a, 2s:call:C:abort T'],
  ['two-phase-commit', '1s:call:C:write T a, 2s:crash:C'],
  ['intentions-list', '1.5s:call:A:write A 8, 2s:call:A:commit'],
  ['intentions-list', '1.5s:call:A:write A 8, 2s:reboot:F'],
])('in %s, the band of phases ends with the transaction: %s', async (id, entries) => {
  const { phases, trace } = (await staged(id, entries)).model
  expect(phases.findLast(({ at }) => trace.time(at) < 2e9).text).toMatch(/active|Write the list/)
  expect(phases.at(-1).text).toBe('')
})

test('the client of a migrating program is drawn as served only during its calls', async () => {
  const barsOf = async (entries: string) =>
    lastFigure((await staged('process-migration', entries)).model, 'timeline').rows[0].bars
  expect(await barsOf('50ms:call:Old:migrate, 100ms:crash:Old')).toEqual([])
  const bars = await barsOf('50ms:call:C:call, 100ms:crash:Old')
  expect(bars).toMatchObject([{ label: 'served' }])
  expect(bars[0].to).toBeLessThan(60e6)
})

test('Raft marks a committed entry that the surviving servers have not applied', async () => {
  const { model } = await staged('raft-log', '310ms:call:C1:write 1, 319ms:crash:S2')
  const marked = lastFigure(model, 'terms').rows.map(({ captions }) => captions?.[0]?.label)
  expect(marked).toEqual(['not yet applied', undefined, 'not yet applied', undefined])
})
