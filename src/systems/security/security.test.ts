import { expect, test } from 'vitest'
import { Kind } from '../../simulation/trace/kinds.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { decode, encode } from './model/capabilities/capability.ts'
import { seal, unseal } from './model/toy-cipher.ts'
import { forgedCapability } from './scenarios/forged-capability/document.ts'
import { secureRpc } from './scenarios/secure-rpc/document.ts'

test('the toy cipher detects any single wrong bit in the key or the message', () => {
  const sealed = seal(77, [1, 0xffffffff])
  expect(unseal(77, sealed)).toEqual([1, 0xffffffff])
  for (let bit = 0; bit < 32; bit++) {
    expect(unseal(77 ^ (1 << bit), sealed)).toBeNull()
    for (const [i, word] of sealed.entries())
      expect(unseal(77, sealed.with(i, (word ^ (1 << bit)) >>> 0))).toBeNull()
  }
})

test('a capability keeps all 128 bits', () => {
  const capability = { port: 2 ** 48 - 2, object: 2 ** 24 - 3, rights: 254, check: 2 ** 48 - 5 }
  expect(decode(encode(capability, 9), 9)).toEqual(capability)
})

test('a retransmission to a rebooted server is not paid again, and the next call recovers', () => {
  const interventions = [
    { time: 0, action: 'lose', target: 'A.client/call2/RESULT.1' },
    { time: 60e6, action: 'reboot', target: 'S' },
  ]
  const { trace, summary } = trial(secureRpc, { interventions })
  expect(records(trace, Kind.rpcEnded).map((i) => trace.string(trace.b(i)))).toEqual([
    'ok',
    'server restarted',
    'ok',
  ])
  expect(summary.violations).toEqual([])
})

test('a copied capability is reported as a failed assumption', () => {
  const { summary } = trial(forgedCapability, { parameters: { attack: 'copy' } })
  expect(summary.limits).toMatchObject([{ limit: 'capability-copied' }])
})
