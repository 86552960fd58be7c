import { expect, test } from 'vitest'
import { loadDocument } from '../../scenario/document/loading/load.ts'
import { twoMachines } from '../../scenario/document/templates/two-machines.ts'
import { ownOpening } from './own-opening.ts'

const CHALLENGE = {
  id: 'stop',
  goal: 'Keep the client from finishing.',
  budget: { faults: 1, actions: ['crash'] },
  violates: ['finishes'],
  seed: 7,
}

function openingWith(fields: object): object {
  const assertions = [{ id: 'finishes', eventually: 'client.answer == 42' }]
  const load = loadDocument({ ...JSON.parse(twoMachines), assertions, ...fields }, { hosts: 2 })
  if (!load.ok) throw new Error(load.sentence)
  return ownOpening(load.document)
}

test('a file without steps opens at its challenge, with the challenge’s inputs', () => {
  expect(openingWith({ challenges: [CHALLENGE] })).toMatchObject({
    challenge: 'stop',
    inputs: { seed: 7 },
  })
})

test('a lesson that also has a challenge opens at its story', () => {
  const story = [{ id: 'one', at: { ms: 0 }, title: 'One', text: 'A sends.' }]
  expect(openingWith({ challenges: [CHALLENGE], story })).not.toHaveProperty('challenge')
})
