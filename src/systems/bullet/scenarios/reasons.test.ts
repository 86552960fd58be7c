// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'

testReasons('immutable-versions', [
  [
    { replyAfterDisk: 'off' },
    {},
    /Read time, without pauses:/,
    statedReason(/W completes its save/),
  ],
  [
    ['5s:isolate:R3'],
    {},
    /R3 cannot read the file/,
    /R3 abandons the read, because F2 does not answer/,
  ],
  [
    ['5s:lose:F1.copier/send19/SEND.1'],
    {},
    /F1 learns that F2 has a copy/,
    /no reply has come within 100 ms/,
    statedReason(/confirms that it has the new version/),
  ],
  [
    { files: 'in-place' },
    {},
    /R1 reads a mixture of two saves/,
    /a save can overwrite the file between two of its requests/,
  ],
  [['5s:crash:F2'], {}, /copy .* to F2 fails/, /gives up the copy/],
])

testReasons('swap-the-name', [
  [
    ['4117948415ns:isolate:D1'],
    { editors: 1, servers: 1 },
    'E1 save: failed, outcome unknown',
    /E1 cannot tell whether it has saved, because D1 does not answer/,
  ],
  [
    { comparison: 'off' },
    {},
    /E.’s save overwrites E.’s edit/,
    /two saves that began from the same version/,
  ],
  [
    ['3s:lose:E2.editor/send1/REPLY.1'],
    { comparison: 'off', servers: 1 },
    /E2’s save overwrites E1’s edit/,
    /two saves that began from the same version/,
  ],
  [
    { servers: 2 },
    { editors: 1, servers: 1 },
    /Directory block updates:/,
    statedReason(/D2 serves with its partner/),
  ],
  [
    { comparison: 'on' },
    { comparison: 'off' },
    /saves the file/,
    /refuses the swap.*saved a newer version first/s,
  ],
  [
    ['4119ms:reboot:R1'],
    { editors: 1, servers: 1 },
    /^R1’s next read does not take place$/,
    /^R1 crashes and restarts/m,
  ],
  [
    ['4119ms:isolate:D1'],
    { editors: 1, servers: 1 },
    /R1 cannot open the file/,
    /D1 does not answer/,
  ],
])

test('a repeated attempt to save does not count as another save', async () => {
  const { operations } = await readExperiment(libraryDocument('swap-the-name'), ['6s:reboot:F2'])
  expect(operations.join()).not.toContain('failed')
  expect(operations.at(-1)).toMatch(/done, reads (E1’s save 2|E2’s save 1)$/)
})

test('a server that is down confirms no save', async () => {
  const { model } = await explainedRun(libraryDocument('immutable-versions'), {
    parameters: { files: 'in-place' },
    interventions: [parseFault('3s:crash:F2')],
  })
  const save = model.work().decisions.findLast(({ act }) => act === 'completes its save')
  expect(save.reason).toMatch(/^F1 has overwritten every part/)
})

test('a read of a file that changes in place is whole only by chance', async () => {
  const { model } = await explainedRun(libraryDocument('immutable-versions'), {
    parameters: { files: 'in-place' },
  })
  const reasons = model
    .work()
    .decisions.map(({ reason }) => reason)
    .join('\n')
  expect(reasons).toMatch(/a save can overwrite the file/)
  expect(reasons).not.toMatch(/a version never changes/)
  const results = model.work().operations.map(({ result }) => result)
  expect(results).toEqual(
    expect.arrayContaining(['reads a mixture', expect.stringMatching(/^reads W’s save/)]),
  )
  expect(reasons).not.toMatch(/the name (denoted it|still denotes)/)
})

testReasons('swap-the-name', [
  [
    ['4.13s:crash:D1', '4.63s:reboot:D1'],
    { servers: 1 },
    /E1 saves the file/,
    /D1 redoes its last update/,
    statedReason(/D1 serves alone, because it is the only directory server/),
  ],
])
