import { expect, test } from 'vitest'
import { namedInputs } from '../scenario/document/story/pictures.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { faultsIn } from '../testing/experiments/experiment-text.ts'
import { explainedRun } from '../testing/experiments/experiments.ts'
import { explain } from './explain.ts'

async function explained(id, name, faults) {
  const document = libraryDocument(id)
  const inputs = namedInputs(document, name)
  const interventions = [...inputs.interventions, ...faultsIn(faults)].sort(
    (a, b) => a.time - b.time,
  )
  const baseline = await explainedRun(document, inputs)
  const run = await explainedRun(document, { ...inputs, interventions })
  return explain({ document, run, baseline })
}

test('a violation that the change makes worse has the headline’s count, and the baseline’s', async () => {
  const { title, harms } = await explained(
    'lost-reply',
    'unfiltered',
    '3.754899ms:crash:S 110ms:reboot:S',
  )
  expect(title).toContain('executed 3 times')
  expect(harms).toMatchObject([
    { sentence: 'S executed ADD 5 (#1) 3 times.', usual: 'S executed ADD 5 (#1) 2 times.' },
  ])
})

test('a fault that changes no fate says so, and names the violation that follows it', async () => {
  const { title, verdict, steps, harms } = await explained('paxos', 'minority', '4.5ms:crash:A1')
  expect(steps.at(-1).text).toBe(
    'P1 learns that X is chosen. A3 **accepts Y**, because it has made no promise for a higher ballot.',
  )
  expect(title).toBe('No operation’s result changes')
  expect(harms).toMatchObject([{ kind: 'violation', sentence: 'Both X and Y are chosen.' }])
  expect(verdict).not.toBe('violation')
})
