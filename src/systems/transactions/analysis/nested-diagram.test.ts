import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'

/** What the hotel B shows as booked just before the top level's abort reaches it. */
async function bookedBeforeAbort(values) {
  const parameters = { end: 'abort', failure: 'none', ...values }
  const { model } = await explainedRun(libraryDocument('nested-transactions'), { parameters })
  const { rows, statuses } = model.cards.find(({ name }) => name === 'B')
  const abort = statuses.find(({ text }) => text === 'aborted')
  const { history } = rows.find(({ label }) => label === 'Booked')
  return history.findLast(({ at }) => at < abort.at).chips
}

test('a booking is drawn as tentative only until it is durable', async () => {
  expect(await bookedBeforeAbort({})).toMatchObject([{ text: '1, tentative' }])
  expect(await bookedBeforeAbort({ childCommit: 'at-once' })).toEqual(['1'])
})
