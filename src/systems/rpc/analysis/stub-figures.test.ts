import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'

const runWith = (inputs) => trial(libraryDocument('rpc-stubs'), inputs)
const onCable = ({ arrows }) =>
  arrows.filter(({ live }) => live).map(({ label, live }) => `${label}: ${live.state}`)

test('a lost RESULT is drawn as lost, until it is sent again', async () => {
  const run = runWith({ interventions: [parseFault('0ms:lose:A.caller/send2/RESULT.1')] })
  const stubs = await figureOf(run, 'stubs')
  expect(onCable(stubs(run.trace.firstAt(60e6)))).toContain('8. RESULT(255, 1, 256): lost')
  expect(onCable(stubs())[0]).toBe('3. CALL(1, 255) again: delivered')
})

test('a refused BIND is drawn', async () => {
  const stubs = await figureOf(runWith({ parameters: { exported: 'changed' } }), 'stubs')
  expect(stubs().arrows.filter(({ live }) => live)).toMatchObject([
    { label: 'BIND' },
    { tone: 'loss' },
  ])
})

test('the server swaps its own copies of arguments that are passed by value', async () => {
  const { columns } = (await figureOf(runWith({ parameters: { passing: 'copy' } }), 'stubs'))()
  expect(columns.map(({ boxes }) => boxes[0].note)).toEqual(['x = 1, y = 255', 'a = 255, b = 1'])
})
