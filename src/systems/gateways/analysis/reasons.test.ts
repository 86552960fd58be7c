// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'

testReasons('gateway-firewall', [
  [{ inward: 'off', stormMs: 300 }, {}, /private service 2/, /inbound filter is off/],
  [['350ms:reboot:G1'], {}, /A’s call of service 1 succeeds/, /opens a new circuit/],
  [
    ['0ms:lose:A.client/getpid1/GETPID-via-G1.1'],
    { outward: 'off' },
    stays(/^No operation’s result changes$/),
    /A’s call of service 1 succeeds/,
    statedReason(/G1 answers LOCATE itself/),
  ],
])

testReasons('protocol-conversion', [
  [
    ['200ms:reboot:G2'],
    {},
    /fails, although the server executes/,
    /its connection to the other gateway broke/,
  ],
  [
    ['200ms:reboot:G2'],
    { onReset: 'retry' },
    /executed twice/,
    /repeated call looks like a new request/,
    statedReason(/repeats the call/),
  ],
  [['200ms:crash:G2'], {}, /fails/, /forgets the connection.*G1 aborts/s],
  [
    ['0ms:lose:G1.proxy/link1/ACK.5'],
    { fileKB: 11, windowPackets: 4 },
    /succeeds/,
    statedReason(/^(?!.*resends #)/s),
  ],
])

test('a client’s LOCATE does not pass for the storm of an isolated machine', async () => {
  const { operations } = await readExperiment(
    libraryDocument('gateway-firewall'),
    ['301ms:isolate:N'],
    {
      parameters: { outward: 'off' },
    },
  )
  expect(operations).toContain('N broadcast storm: done, reaches no gateway')
})

test('a call that the firewall denies counts as refused', async () => {
  const { title } = await readExperiment(libraryDocument('gateway-firewall'), { published: 0 })
  expect(title).toMatch(/denie[sd]|refuse[sd]/)
  expect(title).not.toContain('fail')
})

testReasons('protocol-conversion', [
  [
    { windowPackets: 16 },
    { fileKB: 11, windowPackets: 4 },
    /Time for the whole call/,
    /^(?!.*published)/s,
    statedReason(/may send up to 16 packets/),
  ],
])
