import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../analysis/lesson/build.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { faultsIn } from '../../../testing/experiments/experiment-text.ts'
import { cardHistories, finalFigure } from '../../../testing/pictures/lesson-labels.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { orderedMulticast } from '../scenarios/ordered-multicast/document.ts'
import { tokenSite } from '../scenarios/token-site/document.ts'
import { describeLesson } from './diagram.ts'

test('after an election only the winner is called the sequencer', () => {
  const run = trial(orderedMulticast, { parameters: { happens: 'sequencer-crashes' } })
  const roles = Object.values(cardHistories(run, describeLesson)).map(({ roles }) => roles.at(-1))
  expect(roles[0]).toBe('ex-sequencer')
  expect(roles.filter((role) => role === 'sequencer')).toHaveLength(1)
})

test.each(['23.4ms:isolate:R4', '35ms:isolate:R4', '35ms:crash:R4'])(
  'after %s, R4 is no longer called a member',
  (fault) => {
    const inputs = namedInputs(orderedMulticast, 'gap')
    const run = trial(orderedMulticast, {
      ...inputs,
      interventions: [...inputs.interventions, ...faultsIn(fault)],
    })
    const roles = Object.values(cardHistories(run, describeLesson)).map(({ roles }) => roles.at(-1))
    expect(roles).toEqual(['sequencer', 'member', 'member', 'ex-member'])
  },
)

test('a site passes the token until the next one has it', () => {
  const { R1 } = cardHistories(trial(tokenSite), describeLesson)
  expect(R1.statuses.slice(0, 3)).toEqual(['has the token', 'passes the token', ''])
})

test('the crashed sequencer’s log is the odd one out', () => {
  const run = trial(orderedMulticast, namedInputs(orderedMulticast, 'crash'))
  const { rows } = finalFigure(run, describeLesson, 'delivery-logs')
  const odd = rows.filter(({ cells }) => cells.some(({ tone }) => tone === 'loss'))
  expect(odd.map(({ label }) => label)).toEqual(['R1 crashed'])
})

test('the new ring leaves out the crashed site', () => {
  const run = trial(tokenSite, namedInputs(tokenSite, 'crash'))
  const { edges } = finalFigure(run, describeLesson, 'token-ring')
  expect(edges.map(({ from, to }) => `${from} ${to}`)).toEqual(['R2 R3', 'R3 R4', 'R4 R2'])
})

test('a new token is not drawn as a retransmission, but a repeated ACK is', () => {
  const run = trial(tokenSite, namedInputs(tokenSite, 'two-copies'))
  const { all } = buildLessonModel(run, [describeLesson]).unfolded
  expect(all.find(({ label }) => label === 'TOKEN #2').dashed).toBe(false)
  expect(all.findLast(({ label }) => label === 'ACK #1 B1').dashed).toBe(true)
})
