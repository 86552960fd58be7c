// @slow
import { expect, test } from 'vitest'
import { instantWords } from '../../../../analysis/lesson/lane-events.ts'
import { signLink } from '../../../../sharing/links/signed.ts'
import { pausedSandbox } from '../../../../testing/library/sandbox-tests.ts'
import { pageUser } from '../../../../testing/page/page-user.ts'
import { columnAfter, columnOf } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { stableStorage } from './document.ts'

const WRITE = '200ms:call:S:write 70'

test.each([
  [210, {}, 'reads 0', []],
  [224.5, {}, 'reads 0', []],
  [250, {}, 'reads 70', []],
  [224.5, { copies: 'concurrent' }, 'lost', ['old-or-new', 'pair-equal']],
])('recovers from a crash at %s ms with %j', async (ms, values, result, violated) => {
  const run = await sandboxRun(stableStorage, [WRITE, `${ms}ms:reboot:S`], values)
  expect(run.operations()).toEqual(['write 70: interrupted', `recovery: ${result}`])
  expect([...new Set(run.violations)]).toEqual(violated)
})

test('a read that goes back to the old balance is wrong', async () => {
  const actions = [WRITE, '250ms:reboot:S', '1s:decay:S/disk1=1', '1s:call:S:read']
  const { model, violations } = await sandboxRun(stableStorage, actions, { cleanupCompares: 'off' })
  expect(model.work().operations.at(-1)).toMatchObject({ result: 'reads 0', isWrong: true })
  expect(violations).toContain('never-back')
})

test('Cleanup restores the copy on a failed disk only once that is replaced', async () => {
  const actions = [
    WRITE,
    '1s:wreck:S/disk2',
    '1s:call:S:cleanup',
    '2s:replace:S/disk2',
    '2s:call:S:cleanup',
  ]
  const { operations } = await sandboxRun(stableStorage, actions)
  expect(operations().slice(1)).toEqual([
    'cleanup: disk 2 must be replaced',
    'cleanup: disk 2 is rewritten',
  ])
})

test.each(['read', 'cleanup'])(
  'a %s finds both copies bad, and a write repairs them',
  async (call) => {
    const lost = `decay:S/disk1=1; decay:S/disk2=1; S:${call}`
    expect(await columnAfter(stableStorage, [lost])).toContain('[Write a new balance]')
    const column = await columnAfter(stableStorage, [lost, 'S:write 70', 'S:read'])
    expect(column).not.toContain('[Write a new balance]')
    expect(column).toContain('S: Read the balance: reads 70')
  },
)

test.each([
  [216, 'seek'],
  [224.5, 'write 70'],
])('a crash at %s ms ends the bar “%s”', async (ms, label) => {
  const { model } = await sandboxRun(stableStorage, [WRITE, `${ms}ms:crash:S`])
  const bars = model.unfolded.all.filter(({ type, power }) => type === 'span' && !power)
  expect(bars.at(-1)).toMatchObject({ label, end: model.outages[0].at })
})

test.each([
  [1, {}, 'reads 0'],
  [2, {}, 'reads 70'],
  [1, { copies: 'concurrent' }, 'lost'],
  [1, { diskMs: 5 }, 'reads 0'],
])('a crash in the next write of disk %i tears it, with %j', async (disk, values, result) => {
  const actions = [`1ms:interrupt:S/disk${disk}`, WRITE, '1s:reboot:S']
  const { model, operations } = await sandboxRun(stableStorage, actions, values)
  expect(operations()).toEqual(['write 70: interrupted', `recovery: ${result}`])
  expect(model.work().decisions.map(({ act }) => act)).toContain(
    `leaves the block on disk ${disk} half written`,
  )
  expect(model.outages).toHaveLength(1)
})

test('a new disk is not blamed on a write that tore on the old one', async () => {
  const steps = ['tear:S/disk1; S:write 100', 'replace:S/disk1; S:cleanup']
  const column = await columnAfter(stableStorage, steps)
  expect(column.filter((line) => line.startsWith('S cannot read'))).toEqual([
    'S cannot read the block on disk 1, because a write to that block was torn, so its checksum is wrong.',
    'S cannot read the block on disk 1, because that disk is new, and the block is still blank.',
  ])
})

test('decay is told as decay, and no write is offered while S is down', async () => {
  const lost = 'decay:S/disk1=1; decay:S/disk2=1; S:read'
  const column = await columnAfter(stableStorage, [lost, 'crash:S'])
  expect(column.join()).toMatch(/You let block 1 of [^.]* decay/)
  expect(column).not.toContain('[Write a new balance]')
})

test.each([
  ['tear', 'You tear the next write of S’s disk 1.'],
  ['interrupt', 'You arrange a crash in the middle of the next write of S’s disk 1.'],
])('“%s” waits for the next write, and is not said to have no effect', async (action, line) => {
  const { state, act } = await pausedSandbox(stableStorage.id)
  await act(() => state().intervene({ time: state().cursor.time, action, target: 'S/disk1' }))
  expect(state().notice).toBeNull()
  expect(columnOf(state())).toContain(line)
})

test('an instant on a lane without named events is given as a time', async () => {
  const { model } = await sandboxRun(stableStorage, [WRITE])
  expect(instantWords(model, 'S', 400e6)).toMatch(/^at 400\sms$/)
})

test('a write can tear the only good copy, so the rules promise no more than their order', async () => {
  const actions = ['190ms:decay:S/disk2=1', '190ms:interrupt:S/disk1', WRITE, '1s:reboot:S']
  const { operations } = await sandboxRun(stableStorage, actions)
  expect(operations()).toEqual(['write 70: interrupted', 'recovery: lost'])
  expect(stableStorage.story.find(({ id }) => id === 'rules').text).not.toMatch(/never|next write/)
})

test('the column calls a block a block, and never a page', async () => {
  const column = await columnAfter(stableStorage, ['decay:S/disk1=1; decay:S/disk2=1; S:cleanup'])
  expect(column.join()).toMatch(/cannot repair the block.*Both copies of block 1/)
  expect(column.join()).not.toContain('page')
})

test('a later request that is refused is named by its time', async () => {
  const { state, act } = await pausedSandbox(stableStorage.id)
  await act((s) => s.intervene({ time: 700e6, action: 'call', target: 'S', text: 'write 130' }))
  await act((s) => s.intervene({ time: 600e6, action: 'crash', target: 'S' }))
  expect(state().notice.sentence).toMatch(/^At 700\sms: S has crashed.*“write 130”/)
})

test('Explain tells a loss that a new write has made good as past, and its cause once', async () => {
  const user = pageUser()
  const actions = [
    ...['200ms:decay:S/disk1=1', '200ms:decay:S/disk2=1', '200ms:crash:S', '210ms:reboot:S'],
    ...['600ms:call:S:write$2010', '750ms:call:S:read'],
  ]
  const done = actions.map((each) => `!do=${each}`).join('')
  const place = '!t=810000000!step=first-safe!experiment=8!account=shown'
  await user.follow(signLink(`p.stable-storage@2~byHand=on${done}${place}`))
  expect(user.column()).toContain('A read returns the balance 10')
  expect(user.column()).toContain('Earlier: The balance is lost.')
  expect(user.column().match(/^!At .*Both copies of block 1 are bad/gm)).toHaveLength(1)
})
