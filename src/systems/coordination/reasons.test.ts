// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { faultsIn, readExperiment } from '../../testing/experiments/experiment-text.ts'
import { testStated } from '../../testing/protocols/stated.ts'

const OVERTAKE = '0ns:delay:B1/marker.1@B2=4000'
const UNORDERED = { seed: 268, parameters: { channels: 'unordered', transfers: '1' } }
const BANKS = { seed: 217, parameters: { transfers: '1' } }
const locks = (values) => ({ seed: 63, parameters: { entries: '1', ...values } })

testStated('leader-election', [
  [
    '60ms:isolate:P1,P2 105ms:isolate:P1',
    { seed: 44 },
    /P1, P2 and P5 are leaders at the same time/,
    /P1 wins, because no higher process has answered/,
  ],
  [
    '32ms:crash:P3',
    { parameters: { algorithm: 'ring' } },
    /The ring elects no leader/,
    /cannot get past P3/,
  ],
])

testStated('snapshots', [
  [`${OVERTAKE} 12.352ms:crash:B1`, UNORDERED, /^B1’s crash erases its part of the snapshot$/],
  [`${OVERTAKE} 16.342ms:lose:B2/marker.1`, UNORDERED, /B1 and B3 .* without a marker from B2/],
  [OVERTAKE, UNORDERED, /\$310, not \$300, because it counts the \$10 from B1 to B2 twice/],
  [`${OVERTAKE} 14ms:reboot:B2`, UNORDERED, /^The snapshot holds \$290, not \$300$/m],
  ['1ms:lose:B3/transfer.1', BANKS, /\$270, not \$300, because it misses the \$30 from B3/],
  ['8.533ms:reboot:B2', BANKS, /B2’s crash erases/, /B2 waits again for a marker from B1/],
  ['13.75ms:reboot:B1', BANKS, /B1’s crash erases its part/],
])

testStated('mutual-exclusion', [
  ['5ms:crash:P2', locks({ algorithm: 'ring' }), /The token is lost, so P\d cannot enter/],
  ['0ns:hold:P1/token.1=10s', locks({ algorithm: 'ring' }), /^(P\d waits for the token\n?)+$/],
  ['500us:crash:S', locks({ algorithm: 'central' }), /P1 cannot enter without a GRANT from S/],
  [
    '500us:crash:P3 2ms:lose:P2/request.1',
    locks(),
    /P2 cannot enter without a REPLY from P1 and P3/,
  ],
  [
    '',
    locks({ bug: 'no-deferral' }),
    /are both in the critical section/,
    /this variant never defers/,
  ],
  [
    '1ms:call:P1:request 1ms:call:P3:request',
    { parameters: { byHand: 'on' } },
    /P1 enters/,
    /P1 defers its REPLY to P3, because stamp 1.1 comes before 1.3/,
  ],
])

test('a marker is lost before its sender is said not to resend it', async () => {
  const { causes } = await readExperiment(
    libraryDocument('snapshots'),
    ['8.5ms:lose:B3/marker.1'],
    BANKS,
  )
  expect(causes).toMatch(/MARKER from B3 .* is lost.*B3 does not resend the marker/s)
})

test('an election with two winners is one election', async () => {
  const before = { seed: 44, interventions: faultsIn('60ms:crash:P5') }
  const { operations } = await readExperiment(
    libraryDocument('leader-election'),
    ['28ms:lose:P5/ok.4'],
    before,
  )
  expect(operations).toEqual(['P1 election: done, P4 and P5 win', 'P1 election: done, P4 wins'])
})

test('five processes that win at once make no further elections', async () => {
  const before = { seed: 44, interventions: faultsIn('60ms:crash:P5') }
  const { operations } = await readExperiment(
    libraryDocument('leader-election'),
    { bug: 'no-ok' },
    before,
  )
  expect(operations[0]).toBe('P1 election: done, P1 and P2 win')
  expect(operations.join()).not.toMatch(/P1, P2 and P3 win/)
})
