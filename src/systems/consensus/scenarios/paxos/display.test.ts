import { expect, test } from 'vitest'
import { Highlights } from '../../../../analysis/lesson/highlights.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'

test('a proposer’s last bar says what it has learned, and answers to its former label', async () => {
  const { model } = await explainedRun(libraryDocument('paxos'), { seed: 6 })
  const highlights = new Highlights(['P1: X is chosen'], model)
  const found = model.unfolded.all.filter((item) => highlights.ofLabel(item).length > 0)
  expect(found.map(({ label }) => label)).toEqual(['has learned X'])
})

test('by hand, a value that two ballots choose has one outline', async () => {
  const { figure } = await playSandbox(libraryDocument('paxos'), [
    '0ms:call:P1:propose X',
    '50ms:call:P2:propose Y',
  ])
  expect(figure('majorities').sets.map(({ label }) => label)).toEqual(['Accepted 12: X is chosen'])
})
