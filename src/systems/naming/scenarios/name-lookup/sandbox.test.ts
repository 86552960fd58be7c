// @slow
import { expect, test } from 'vitest'
import { signLink } from '../../../../sharing/links/signed.ts'
import { pageUser } from '../../../../testing/page/page-user.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { nameLookup } from './document.ts'

const MOVED = ['200ms:call:C1:open n0', '300ms:call:O:move F1']

test('moved files stay with their new server through restarts', async () => {
  const { operations, stageAt, violations } = await sandboxRun(nameLookup, [
    ...MOVED,
    '400ms:reboot:F1',
    '400ms:crash:F2',
    '500ms:reboot:F2',
    '600ms:call:C1:open n0',
  ])
  expect(['C1', 'F1', 'F2'].map((machine) => stageAt(450, machine))).toEqual([
    ['n0→F1'],
    [],
    ['n0', 'n1'],
  ])
  expect(operations().at(-1)).toBe('open n0: succeeds')
  expect(stageAt(700, 'C1')).toEqual(['n0→F2'])
  expect(violations).toEqual([])
})

test('the checks judge the user’s opens', async () => {
  const { violations } = await sandboxRun(nameLookup, [...MOVED, '400ms:call:C1:open n0'], {
    hintCheck: 'trusted',
  })
  expect(violations).toEqual(['hint-checked'])
})

test.each([
  ['[Finish the move]', 'multicast', ['crash:F2; O:move F1', 'reboot:F2'], 'O:finish'],
  ['[Register all names again]', 'central', ['reboot:N', 'C1:open n0'], 'O:register'],
])('the remedy %s lets the file be opened again', async (button, scheme, steps, remedy) => {
  expect(await columnAfter(nameLookup, steps, { scheme })).toContain(button)
  const repaired = await columnAfter(nameLookup, [...steps, remedy, 'C1:open n0'], { scheme })
  expect(repaired).toContain('C1: Open n0: succeeds')
  expect(repaired).not.toContain(button)
})

test('names whose release the operator never hears of can be given back', async () => {
  const lost = ['O:move F1', { after: 'F1 sends NAMES', do: 'crash:O' }, 'reboot:O']
  const button = '[Give the lost files back to F1]'
  expect(await columnAfter(nameLookup, lost)).toContain(button)
  const repaired = await columnAfter(nameLookup, [...lost, 'O:recover F1', 'C1:open n0'])
  expect(repaired).toContain('↳ C1 opens n0 at F1, because that server answered its multicast.')
  expect(repaired).not.toContain(button)
})

test('no file is given away while a server that may have it is silent', async () => {
  const actions = ['1s:call:O:recover F1', '2s:crash:F2', '2s:call:O:recover F1']
  const { operations, stageAt } = await sandboxRun(nameLookup, actions)
  expect(operations()).toEqual(['recover F1: none is lost', 'recover F1: abandoned'])
  expect(stageAt(9000, 'F1')).toEqual(['n0'])
})

test('a file that no server has is drawn where it is, and the unused name server is not', async () => {
  const move = '200ms:call:O:move F1'
  const repair = ['2s:reboot:O', '2s:reboot:F2', '3s:call:O:finish']
  const { stageAt, model } = await sandboxRun(nameLookup, ['200ms:crash:F2', move, ...repair])
  const filesAt = (ms: number) => ['F1', 'O', 'F2'].map((machine) => stageAt(ms, machine))
  expect(filesAt(2500)).toEqual([[], ['moving n0'], ['n1']])
  expect(filesAt(3500)).toEqual([[], [], ['n0', 'n1']])
  expect(model.cards.map(({ name }) => name)).not.toContain('N')
  const lost = await sandboxRun(nameLookup, [move, '201ms:crash:O'])
  expect(lost.stageAt(1000, 'F1')).toEqual(['n0 released'])
})

test('a stored link’s “relocate” follows n0, also after a move that has failed', async () => {
  const { operations } = await sandboxRun(nameLookup, [
    '1s:crash:F1',
    '2s:call:O:relocate',
    '5s:reboot:F1',
    '6s:call:O:relocate',
    '7s:call:O:move F3',
    '8s:reboot:O',
    '9s:call:O:relocate',
  ])
  expect(operations()).toEqual([
    'relocate: abandoned',
    'relocate: moved to F2',
    'move F3: moved to F1',
    'relocate: moved to F3',
  ])
})

test('a crash of O interrupts the move only while O waits for the answer to TAKE', async () => {
  const interruptions = async (crash: string): Promise<number> => {
    const { model } = await sandboxRun(nameLookup, [
      '200ms:crash:F2',
      '200ms:call:O:move F1',
      crash,
    ])
    return model.work().decisions.filter(({ reason }) => reason.includes('stops before')).length
  }
  expect(await interruptions('300ms:crash:O')).toBe(1)
  expect(await interruptions('5s:crash:O')).toBe(0)
})

test('the second question has its answer after the first has been tried', async () => {
  const [first, second] = nameLookup.byHand.questions
  const column = await columnAfter(nameLookup, [...first.steps, ...second.steps])
  const opens = column.filter((line) => line.startsWith('C1: Open'))
  expect(opens.slice(-2).map((line) => line.split(': ')[2])).toEqual(['succeeds', 'fails'])
})

test('Explain dates an assumption that failed before the repair', async () => {
  const user = pageUser()
  const actions = [
    '200ms:crash:F2',
    '200ms:call:O:move$20F1',
    '805ms:call:C1:open$20n0',
    '2.7s:reboot:F2',
    '2.7s:call:O:finish',
    '2.8s:call:C1:open$20n0',
  ]
  const done = actions.map((each) => `!do=${each}`).join('')
  const place = '!t=2806000000!step=problem!experiment=8!account=shown'
  await user.follow(signLink(`p.name-lookup@3~byHand=on~clients=1${done}${place}`))
  expect(user.column()).toContain('C1 opens n0 at F2')
  expect(user.column()).toMatch(/At 2\.\d+ s: C1 could not open n0: F1 had released it/)
})
