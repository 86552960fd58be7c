// @slow
import { expect, test } from 'vitest'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { document } from './document.ts'

test('each item of a merge has its own reason, also after an earlier conflict', async () => {
  const { events } = await playSandbox(document, [
    '0ms:call:A:add milk',
    '100ms:isolate:A',
    '101ms:call:B:remove milk',
    '102ms:call:A:add milk',
    '200ms:heal:cable',
    '300ms:call:C:add eggs',
  ])
  expect(events.match(/. (keeps|puts) the milk/g).sort()).toEqual([
    'A keeps the milk',
    'B puts the milk',
    'C puts the milk',
  ])
  expect(events.match(/copies eggs/g)).toHaveLength(2)
})

test('the stage tells a removed addition from a later one', async () => {
  const actions = ['0ms:call:A:add milk', '1ms:call:A:remove milk', '2ms:call:A:add milk']
  const { stageAt } = await sandboxRun(document, actions)
  expect(stageAt(1, 'A')).toEqual(['empty', 'tombstone for milk A1'])
  expect(stageAt(2, 'A')).toEqual(['milk', 'milk A2; tombstone A1'])
})
