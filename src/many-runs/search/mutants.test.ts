import { expect, test } from 'vitest'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { exchange } from '../../testing/runs/trial.ts'
import { applyMutation, catchMutant } from './mutants.ts'

const check = 'executed-at-most-once'
const kernel = { duplicateTable: 'off' }
const mutant = { check, kernel, faults: ['0ns:lose:A.client/send1/REPLY.1'] }
const document = exchange(1, { checks: [check] })

test('a mutant is caught only if its override causes the violation', () => {
  expect(catchMutant(document, mutant, 1, 1).seeds).toBe(1)
  expect(catchMutant(document, { ...mutant, faults: [] }, 1, 1)).toBeNull()
  const alreadyFaulty = exchange(1, { checks: [check], options: kernel })
  expect(catchMutant(alreadyFaulty, mutant, 1, 1)).toBeNull()
})

test('arguments are overridden by program or by process, and an unknown name is an error', () => {
  const { bound } = bindDocument(document)
  const exchanges = (name) =>
    applyMutation(bound, { args: { [name]: { exchanges: 5 } } }).processes.map(
      ({ args }) => args.exchanges,
    )
  expect(exchanges('client')).toEqual([undefined, 5])
  expect(exchanges('A.client')).toEqual([undefined, 5])
  expect(() => exchanges('typo')).toThrow(/typo/)
})
