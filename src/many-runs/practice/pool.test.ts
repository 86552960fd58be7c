// @slow
/** The mistakes that an author can make in a lesson's practice are found. */
import { expect, test } from 'vitest'
import { fault } from '../../scenario/document/authoring/shorthand.ts'
import { entries } from '../../scenario/registry/catalogue.ts'
import {
  choiceProblems,
  faultProblems,
  runProblems,
  wordingProblems,
} from '../../testing/library/practice-problems.ts'
import { poolOf } from './pool.ts'

const [PAXOS, COMMIT] = ['paxos', 'two-phase-commit'].map((id) =>
  entries.find(({ document }) => document.id === id),
)
const promise = (id, machine, run = { seed: 6 }) => ({
  id,
  machine,
  at: { receives: 'PREPARE' },
  ...run,
})
const asking = (entry, question) => ({
  ...entry,
  practice: [{ ...entry.practice[0], ...question }],
})
const pool = ({ document, practice }) => poolOf(document, practice)

test.each([
  [{ choices: [] }, 'No choice holds.'],
  [
    { choices: ['A', 'B'].map((text) => ({ text, when: [] })) },
    'Several choices hold: “A” and “B”.',
  ],
  [{ situations: [promise('its', 'A9')] }, 'The run has no machine A9.'],
  [{ situations: [promise('its', 'A1', { rule: 'gone' })] }, 'Its run has no rule “gone”.'],
  [{ situations: [promise('its', 'P1')] }, 'Its event does not occur.'],
])(
  'a situation without exactly one answer is refused with its place: %#',
  async (change, error) => {
    const entry = asking(PAXOS, { situations: [promise('its', 'A1')], ...change })
    await expect(pool(entry)).rejects.toThrow(`paxos, situation “its”: ${error}`)
  },
)

test('a fault that the map does not try is refused', async () => {
  const entry = asking(COMMIT, { situations: [{ id: 'its', fault: fault(71, 'crash', 'C') }] })
  await expect(pool(entry)).rejects.toThrow('The map does not try')
})

test('a repeat under another name, a run of the lesson and an unvarying answer are found', async () => {
  const alike = [promise('one', 'A2', { seed: 6 }), promise('other', 'A2', { seed: 12 })]
  const entry = asking(PAXOS, { situations: alike })
  expect(await runProblems(entry)).toEqual(['one,other: They are the same.'])
  expect(await wordingProblems(entry)).toEqual(['other: A step of the lesson shows its run.'])
  expect(await choiceProblems(entry)).toEqual([
    '“What does {machine} do?” has too few different answers: 1.',
  ])
})

test('an answer that depends on the exact instant of its fault is found', async () => {
  const asks = { kind: 'logForced', entity: 'P1*' }
  const choices = [
    { text: 'P1 logs', when: [{ occurs: asks }] },
    { text: 'It does not', when: [{ never: asks }] },
  ]
  const situations = [{ id: 'its', fault: fault(80, 'crash', 'P3') }]
  expect(await faultProblems(asking(COMMIT, { choices, situations }))).toEqual([])
  const voted = { kind: 'voted', after: { kind: 'crash' }, entity: 'P1*' }
  const timed = [
    { text: 'P1 votes later', when: [{ occurs: voted }] },
    { text: 'It does not', when: [{ never: voted }] },
  ]
  expect(await faultProblems(asking(COMMIT, { choices: timed, situations }))).toEqual([
    'its: Its answer changes between two drawn events.',
  ])
})
