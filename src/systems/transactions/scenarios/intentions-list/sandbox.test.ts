import { expect, test } from 'vitest'
import { textsAfter } from '../../../../testing/library/sandbox-frames.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { intentionsList } from './document.ts'

const TRANSFER = 'call:A:transfer A B 5'

test.each([
  ['F', 'aborted'],
  ['A', 'interrupted'],
])(
  'a transfer that a reboot of %s cuts short moves nothing, and the next one commits',
  async (host, result) => {
    const { operations, model } = await sandboxRun(intentionsList, [
      `1200ms:${TRANSFER}`,
      `1250ms:reboot:${host}`,
      `4s:${TRANSFER}`,
    ])
    expect(operations().filter((each) => each.startsWith('transfer'))).toEqual([
      `transfer A B 5: ${result}`,
      'transfer A B 5: committed',
    ])
    expect(model.work().operations.at(-1).sentence).toBe(
      'The transaction commits: A = 5 and B = 20',
    )
  },
)

test('a transfer whose flag is set when F crashes says what it waits for', async () => {
  const { operations } = await sandboxRun(intentionsList, [
    '1.2s:call:A:transfer A B 5',
    '1.61s:crash:F',
  ])
  expect(operations()).toEqual(['transfer A B 5: committed, and waits for F to recover'])
})

test('a page that is bad on both disks is a dead end', async () => {
  const steps = ['decay:F/disk1=1; decay:F/disk2=1', 'reboot:F']
  expect(await columnAfter(intentionsList, steps)).toContain('[Start again]')
})

test('the Diagram shows a flag that has reached only one disk before a crash', async () => {
  const [, diagram] = await textsAfter(intentionsList, [
    'A:transfer A B 5',
    { after: 'F receives COMMIT' },
    { after: 'F writes disk1', do: 'crash:F' },
    { afterMs: 1, do: 'reboot:F' },
  ])
  expect(diagram.join(' ')).toContain('set flag')
})

test.each([0, 676, 9000])(
  'a discarded list stays under its own transfer if another is asked for %i ms after the crash',
  async (afterMs) => {
    const column = await columnAfter(intentionsList, [
      'A:transfer A B 5',
      { afterMs: 104.5, do: 'crash:F' },
      { afterMs, do: 'A:transfer B A 5' },
      { afterMs: 525, do: 'reboot:F' },
    ])
    expect(column.slice(0, 3).join('\n')).toMatch(
      /\$5 from A to B.*\n↳ F discards.*\n.*\$5 from B to A/,
    )
  },
)

test('a transfer no longer waits for F once that has recovered', async () => {
  const { waitsOf } = await sandboxRun(intentionsList, [`1.2s:${TRANSFER}`, '1.44s:reboot:F'])
  expect(waitsOf(0).map((words) => words.includes('to recover'))).toEqual([false, true, false])
})

test('a flag that is set just before a crash begins the commit, and the crash ends it', async () => {
  const { model } = await sandboxRun(intentionsList, [
    '1.2s:call:A:transfer A B 5',
    '1.435s:crash:F',
  ])
  expect(model.phases.slice(-3).map(({ text }) => text)).toEqual([
    'Write the list',
    'Commit and apply',
    '',
  ])
})

test('a server that sets the flag first is not said to write the list before that', async () => {
  const { model } = await sandboxRun(intentionsList, [`1.2s:${TRANSFER}`], { flag: 'before' })
  expect(model.phases.map(({ text }) => text).filter(Boolean)).toEqual(['Commit and apply'])
})
