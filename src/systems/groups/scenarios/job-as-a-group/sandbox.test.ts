// @slow
import { expect, test } from 'vitest'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { jobAsAGroup } from './document.ts'

const play = (...actions: string[]) => sandboxRun(jobAsAGroup, ['0ms:call:O:create 3', ...actions])
const ORPHAN = ['100ms:isolate:W2', '100ms:call:O:destroy', '5s:heal:cable']

test('the workers of a second job are no orphans', async () => {
  const { stageAt } = await play('100ms:call:O:destroy', '200ms:call:O:create 3')
  expect(stageAt(199, 'W2')).toEqual(['worker destroyed'])
  expect(stageAt(1000, 'W2')).toEqual(['worker running'])
  expect(stageAt(1000, 'O')).toEqual(['operator'])
})

test.each([
  [['6s:call:O:destroy'], 'worker destroyed'],
  [['6s:call:O:suspend 100'], 'worker orphan'],
  [['6s:call:O:suspend 0'], 'suspended orphan'],
  [['6s:reboot:O', '7s:call:O:create 3'], 'worker running'],
])('a worker that misses DESTROY is an orphan, and %j leaves “%s”', async (actions, state) => {
  const { stageAt } = await play(...ORPHAN, ...actions)
  expect(stageAt(5000, 'W2')).toEqual(['worker orphan'])
  expect(stageAt(5000, 'W4')).toEqual(['worker not in the job'])
  expect(stageAt(9000, 'W2')).toEqual([state])
})

test.each([
  [
    'Destroy the group again',
    ['isolate:W3; O:destroy', 'heal:cable'],
    'O destroys the job’s processes on W3.',
  ],
  [
    'Suspend and resume the job',
    ['O:suspend 1000', { afterMs: 500, do: 'reboot:O' }],
    'O resumes the job’s processes on W1, W2 and W3.',
  ],
  [
    'Suspend and resume the job',
    ['O:suspend 1000', { afterMs: 500, do: 'isolate:W3' }, 'heal:cable'],
    'O resumes the job’s processes on W1, W2 and W3.',
  ],
])('“%s” is offered after %j, and helps', async (label, steps, result) => {
  const { remedy } = jobAsAGroup.byHand.deadEnds.find((each) => each.remedy.label === label)
  expect(await columnAfter(jobAsAGroup, ['O:create 3', ...steps])).toContain(`[${label}]`)
  const after = await columnAfter(jobAsAGroup, ['O:create 3', ...steps, remedy.do])
  expect(after).toContain(result)
  expect(after).not.toContain(`[${label}]`)
})

test('a new job says that it has taken an orphan in', async () => {
  const steps = ['O:create 3', 'isolate:W2; O:destroy', 'heal:cable; reboot:O', 'O:create 3']
  const column = await columnAfter(jobAsAGroup, steps)
  expect(column.filter((line) => /^↳.*orphan/.test(line))).toEqual([
    expect.stringContaining('W2 gives its orphan to the new job'),
  ])
})

test.each([
  [['O:suspend 1000', { afterMs: 100, do: 'O:destroy' }], '↳ O still sends RESUME'],
  [['reboot:O', 'O:suspend 1'], 'it has no list of the members'],
  [['O:suspend 1'], 'Suspend all (1 ms)'],
  [['isolate:W2; O:destroy', 'heal:cable; O:suspend 0'], '[Destroy the group again]'],
])('after %j, the column says “%s”', async (steps, words) => {
  expect((await columnAfter(jobAsAGroup, ['O:create 3', ...steps])).join('\n')).toContain(words)
})

test('a worker outside the group stays outside when it is resumed by mistake', async () => {
  const { stageAt, model } = await play(
    '50ms:crash:W2',
    '100ms:call:O:suspend 1000',
    '110ms:reboot:W2',
  )
  expect(stageAt(900, 'W2')).toEqual(['worker suspended'])
  expect(stageAt(3000, 'W2')).toEqual(['worker not in the job'])
  expect(stageAt(3000, 'W1')).toEqual(['worker running'])
  expect(model.work().operations.at(-1)).toMatchObject({
    result: 'also reaches a non-member on W2',
    isWrong: true,
  })
})

test('a suspended worker outside the group is no orphan of the job', async () => {
  const { stageAt } = await play(
    '50ms:crash:W2',
    '100ms:call:O:suspend 0',
    '110ms:reboot:W2',
    '1s:isolate:W2',
    '1s:call:O:destroy',
  )
  expect(stageAt(30_000, 'W2')).toEqual(['worker suspended'])
})
