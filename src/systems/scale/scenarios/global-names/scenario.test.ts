// @slow
import { expect, test } from 'vitest'
import { figureOf, outcomeTitle } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

/** The receivers of the messages of the last lookup before this time. */
async function pathBefore(ms, parameters = {}) {
  const run = trial(document, { parameters }, 'everything', { untilNs: ms * 1e6 })
  const { edges } = (await figureOf(run, 'resolution'))()
  return edges.flatMap(({ to, undirected }) => (undirected ? [] : to)).join(' ')
}

test('with an empty cache, a name three zones deep takes 2 × 3 + 2 messages either way', async () => {
  expect(await pathBefore(19)).toBe('resolver root resolver edu resolver uni resolver client')
  expect(await pathBefore(19, { resolution: 'recursive' })).toBe(
    'resolver root edu uni edu root resolver client',
  )
})

test('a cached referral saves two messages, and a cached address all but two', async () => {
  expect(await pathBefore(39)).toBe('resolver edu resolver tech resolver client')
  expect(await pathBefore(59)).toBe('resolver client')
})

test('after one lookup, only recursive resolution still needs the root', () => {
  const faults = ['19ms:crash:root']
  expect(outcomeTitle(document, faults)).toBe('The next lookup does not need the root')
  expect(outcomeTitle(document, faults, { resolution: 'recursive' })).toBe(
    'A name cannot be resolved',
  )
})
