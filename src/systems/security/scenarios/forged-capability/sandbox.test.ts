import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { sandboxStep } from '../../../../ui/store/pictures/sandbox-focus.ts'
import { forgedCapability } from './document.ts'

const runOf = (actions: string[], values = {}): ReturnType<typeof sandboxRun> =>
  sandboxRun(
    forgedCapability,
    actions.map((action, i) => `${i + 1}s:${action}`),
    values,
  )

test.each([
  ['on', 'refused', 42, []],
  ['off', 'overwrites the file', 0, ['rights-shrink']],
])('judges a forgery with the check field %s', async (checkField, result, value, violated) => {
  const run = await runOf(['call:Mallory:forge', 'call:Mallory:read'], { checkField })
  expect(run.operations()).toEqual([`forge: ${result}`, `read: reads ${value}`])
  expect(run.violations).toEqual(violated)
  expect(run.stageAt(1900, 'Mallory')).toContain('forged right: write')
  expect(run.stageAt(2900, 'Mallory')).not.toContain('forged right: write')
})

test('a restarted user receives a capability, and keeps it through a crash', async () => {
  const run = await runOf([
    'reboot:B',
    'call:B:read',
    'call:A:give B read-write',
    'reboot:B',
    'call:B:write 5',
    'call:B:give Mallory',
  ])
  expect(run.operations()).toEqual([
    'read: no capability',
    'give B read-write: B may read and write',
    'write 5: written',
    'give Mallory: Mallory may only read',
  ])
  expect(run.stageAt(7000, 'B')).toContain('rights: read, write')
  expect(run.stageAt(7000, 'S')).toContain('file 1 holds 5')
})

test('a queued operation does not take the reason of the one before it', async () => {
  const column = await columnAfter(forgedCapability, ['Mallory:read; Mallory:forge'])
  expect(column.slice(0, 4).join()).toMatch(/reads 42,↳ S accepts.*refused,↳ S refuses/)
})

test('the file and its capabilities survive a crash of the server', async () => {
  const run = await runOf(['call:A:write 5', 'crash:S', 'reboot:S', 'call:Mallory:read'])
  expect(run.operations()).toEqual(['write 5: written', 'read: reads 5'])
  expect(run.stageAt(2500, 'S')).toContain('file 1 holds 5')
  expect(run.violations).toEqual([])
})

test('a call that is repeated after a restart is not said to be given up', async () => {
  const column = await columnAfter(forgedCapability, ['Mallory:read', 'reboot:S', 'Mallory:read'])
  expect(column.join()).toContain('↳ Mallory calls again')
  expect(column.join()).not.toContain('gives up')
})

test('a call that is not carried out does not move the marks of later calls', async () => {
  const actions = [
    '1s:call:A:shout',
    '2s:call:A:give Mallory read-only',
    '3s:call:A:give B read-only',
  ]
  const run = await explainedRun(forgedCapability, {
    parameters: { byHand: 'on' },
    interventions: actions.map(parseFault),
  })
  const { additions } = sandboxStep(forgedCapability, run, { time: 4e9, ordinal: -1 }).show
  expect(additions.slice(-2).map(({ at, label }) => [run.model.trace.time(at), label])).toEqual([
    [2e9, 'give Mallory read-only'],
    [3e9, 'give B read-only'],
  ])
})

test('a lookup is drawn whether or not its request later arrives', async () => {
  for (const later of [[], ['52.389ms:isolate:S']]) {
    const { model } = await sandboxRun(forgedCapability, ['51ms:call:Mallory:write 7', ...later])
    const sent = model.unfolded.all.filter(({ at }) => model.trace.time(at) > 51e6)
    expect(sent.slice(0, 3).map(({ label }) => label)).toEqual(['LOCATE', 'HEREIS', 'WRITE'])
  }
})

test('a new secret revokes every capability but the owner’s new one, also after a restart', async () => {
  const { operations, stageAt, violations } = await runOf([
    'call:A:revoke',
    'reboot:S',
    'call:Mallory:read',
    'call:A:give Mallory read-only',
    'call:Mallory:read',
  ])
  expect(operations()).toEqual([
    'revoke: R is changed',
    'read: refused',
    'give Mallory read-only: Mallory may only read',
    'read: reads 42',
  ])
  const secretAt = (ms: number) => stageAt(ms, 'S').find((text) => text.startsWith('secret'))
  expect(secretAt(1900)).not.toBe(secretAt(900))
  expect(stageAt(1900, 'Mallory')).toEqual(stageAt(900, 'Mallory'))
  expect(violations).toEqual([])
})
