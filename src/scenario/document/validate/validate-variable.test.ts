import { expect, test } from 'vitest'
import { variableNames } from '../../../analysis/story/observed.ts'
import { lamportClocks } from '../../../testing/fixtures/templates.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { HOST_LIMITS, loadDocument } from '../loading/load.ts'
import { variableProblem } from './validate-variable.ts'

const load = (plain) => loadDocument(plain, { hosts: HOST_LIMITS.file })
const scripts = load(lamportClocks).document
const paxos = libraryDocument('paxos')

test('every variable of a run can be asked about', () => {
  for (const document of [scripts, paxos, libraryDocument('two-phase-commit')]) {
    const names = variableNames(trial(document))
    expect(names).not.toEqual([])
    expect(names.flatMap((name) => variableProblem(document, name) ?? [])).toEqual([])
  }
})

test('a misspelt variable is refused', () => {
  const choices = [5, 6].map((value) => ({ text: `${value}`, test: { is: '=', value } }))
  const question = { id: 'q', question: '?', variable: 'P2.node/clok', choices, because: 'So.' }
  expect(load({ ...scripts, story: [], predictions: [question] }).sentence).toMatch(
    /P2.node has no variable "clok"; the nearest is clock/,
  )
  expect(variableProblem(paxos, 'A1/promissed')).toMatch(/the nearest .*promised/)
  expect(variableProblem(scripts, 'P2/clock')).toMatch(/machine.process\/variable/)
  expect(variableProblem(paxos, 'A1.promised')).toMatch(/machine\/variable/)
})
