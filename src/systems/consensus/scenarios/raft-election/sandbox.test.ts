// @slow
import { expect, test } from 'vitest'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { document } from './document.ts'

test('the result of an election is told once, however many servers were asked', async () => {
  const { rows, events } = await playSandbox(document, ['0ms:call:S1:elect', '1ms:call:S3:elect'])
  expect(rows).toEqual(['S1 leads term 1', 'S1 leads term 1'])
  expect(events.match(/is elected/g)).toHaveLength(1)
})

test('a crash ends a candidate’s operation, and its rival’s goes on', async () => {
  const { rows } = await playSandbox(document, [
    '0ms:call:S1:elect',
    '1ms:call:S3:elect',
    '2ms:crash:S3',
  ])
  expect(rows).toEqual(['S1 leads term 1', 'interrupted'])
})
