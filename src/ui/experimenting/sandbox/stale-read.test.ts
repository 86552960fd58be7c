// An exercise must stay quick to set up while the clock is paused.
import { expect, test } from 'vitest'
import { askedIn, rowOf } from '../../../analysis/sandbox/operation-rows.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { skipToResult } from '../../store/playback/sandbox-clock.ts'
import { press, pressesHere } from './pressing.ts'

/** Presses buttons by their labels, and returns the rows of the user's operations. */
async function rowsAfter(...labels) {
  const { store, state, act, open } = testPage(libraryDocument, { plays: false })
  await open(libraryDocument('stale-cache'), { entersSandbox: true })
  for (const label of labels)
    await act((s) => {
      if (label === 'Pause') s.play(false)
      else if (label === 'Skip ahead') skipToResult(store)
      else
        press(
          store,
          pressesHere(s).findIndex((each) => each.label.startsWith(label)),
        )
    })
  const { run, cursor } = state()
  const model = lessonModelOf(run)
  return askedIn(model, run.inputs.interventions, [])
    .map((each) =>
      rowOf(model, each, { prefix: run.trace.prefix(cursor), isSettled: false }, false),
    )
    .map(({ label, words }) => `${label}: ${words}`)
}

test('six presses make W2 read an old version after W1 has stored a new one', async () => {
  const asked = ['Pause', 'W2 opens', 'W1 writes', 'Skip ahead']
  const stored = ['W2: open: v0', 'W1: write x1: x1', 'W1: close: x1']
  expect(await rowsAfter(...asked)).toEqual(stored)
  expect(await rowsAfter(...asked, 'W2 reads', 'Skip ahead')).toEqual([...stored, 'W2: read: v0'])
})

test('a call behind another waits its turn', async () => {
  expect((await rowsAfter('Pause', 'W1 writes')).at(-1)).toBe('W1: close: waits its turn')
})
