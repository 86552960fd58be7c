// @slow
// A check must not stay green merely because nothing looked at the damage, nor excuse a run without evidence.
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { trial } from '../runs/trial.ts'
import { runVariant } from './variant.ts'

test.each([
  ['immutable-versions', {}, '5s:wreck:F1/disk', 'saved-survives', 'disk-data-lost'],
  ['swap-the-name', {}, '6s:wreck:D1/disk 6s:wreck:D2/disk', 'no-lost-update', 'disk-data-lost'],
  [
    'file-server-cache',
    { clients: 2, writes: 'through' },
    '3s:wreck:F/disk',
    'answered-survives',
    'only-copy-lost',
  ],
])('%s names a lost disk', (id, parameters, faults, check, limit) => {
  const interventions = faults.split(' ').map(parseFault)
  const { summary } = trial(libraryDocument(id), { parameters, interventions })
  expect(summary.violations).toEqual([])
  expect(summary.limits).toContainEqual(expect.objectContaining({ check, limit }))
})

test.each([
  [
    'process-migration',
    { addressSpaceKB: 64 },
    '100ms:pause:Old=2000000',
    'host-paused',
    'Old was paused',
  ],
  [
    'process-migration',
    { addressSpaceKB: 64 },
    '100ms:hold:C.client*/SEND.*=2000000',
    'host-paused',
    'C.client/send4/SEND.6 was delayed',
  ],
  [
    'job-as-a-group',
    { workers: 2 },
    '50ms:destroy:W1.worker 50ms:crash:W2',
    'no-workers',
    'W2 crashed',
  ],
  ['program-load', {}, '0ns:lose:W.loader/send1/DATA.40', 'recovery-traffic', 'DATA.40 was lost'],
  ['half-done-work', { failure: 'disk' }, '', 'media-failure', 'F/disk failed'],
  [
    'half-done-work',
    { filesOnDisk: 100, writesPerJob: 3 },
    '1500ms:decay:F/disk=17 1600ms:reboot:F',
    'media-failure',
    'block 17',
  ],
])('%s with %j and “%s” names the event behind %s', (id, parameters, faults, limit, event) => {
  const { violations, limits } = runVariant(
    id,
    { parameters, faults: faults.split(' ').filter(Boolean) },
    false,
  )
  expect(violations).toEqual([])
  expect(limits.find((each) => each.limit === limit).says).toContain(event)
})

test.each([
  [
    'process-migration',
    { replyPending: 'off', method: 'freeze-and-copy', addressSpaceKB: 256 },
    '1ms:delay:Old.mover/send1/SEND.1=5000',
    'counted-in-order',
  ],
  [
    'process-migration',
    { replyPending: 'off', method: 'freeze-and-copy', addressSpaceKB: 256 },
    '1ms:delay:nothing=5000000',
    'counted-in-order',
  ],
  ['half-done-work', { atomic: 'off' }, '1ms:decay:F/disk=900', 'atomic-outcome'],
  // Recovery reads this inode, which belongs to another file.
  ['half-done-work', { atomic: 'off', recovery: 'scan' }, '1ms:decay:F/disk=3', 'atomic-outcome'],
])('%s with %j is not excused by the unrelated fault %s', (id, parameters, fault, check) => {
  const { violations, limits } = runVariant(id, { parameters, faults: [fault] }, false)
  expect([violations[0].check, limits]).toEqual([check, undefined])
})

test('a name gets two owners if a server restarts with the names that it has given away', () => {
  const lesson = libraryDocument('name-lookup')
  const processes = lesson.processes.map(({ restartsWhen: _, ...process }) => process)
  const { violations, limits } = runVariant(
    { ...lesson, processes },
    { faults: ['2s:reboot:F1'] },
    false,
  )
  expect(violations).toEqual([])
  expect(limits.find(({ limit }) => limit === 'two-owners').says).toContain('F1 restarted')
})

test('an unrecorded run counts violations if its document measures them', () => {
  const metrics = [{ name: 'invariantViolations', kind: 'run', label: 'Violations' }]
  const document = { ...libraryDocument('price-of-consistency'), metrics }
  const { summary } = trial(document, { parameters: { w: 2 } }, 'nothing')
  expect(summary.metrics.invariantViolations).toBeGreaterThan(0)
})
