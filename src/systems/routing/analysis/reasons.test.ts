// @slow
import { expect, test } from 'vitest'
import { statedReason, stays, testReasons } from '../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'

testReasons('reverse-path', [
  [
    { lineKbps: 30.4 },
    {},
    /Time to reach all gateways:/,
    /must receive the whole packet before forwarding/,
  ],
  [
    ['4210ms:crash:G4'],
    {},
    /G4, G6 and G8 miss/,
    /cannot notice a loss/,
    statedReason(/only from its own next hop/),
  ],
  [
    ['4190ms:isolate:G5'],
    {},
    /G5 and G7 miss/,
    /cannot notice a loss/,
    statedReason(/G7 discards .* which is G5/),
  ],
])

testReasons('store-and-forward', [
  [
    ['0ms:lose:A.sender/circuit1/SETUP.2'],
    { service: 'circuit' },
    /A gets no circuit/,
    /its request for a circuit gets no answer/,
  ],
  [['2900ms:reboot:G2'], { service: 'circuit' }, /is lost/, /no circuit with that label/],
  [{ routes: 'loop' }, {}, /Message 1 is lost/, /has reached the hop limit/],
  [['2900ms:reboot:G1'], { service: 'circuit' }, /is lost/, /loses its circuit labels/],
  [
    ['2600ms:reboot:G1'],
    {},
    stays(/receives message 2/),
    /loses its routes.*G1 learns a route via G2/s,
  ],
  [
    ['0ms:lose:G2.router/update2/ROUTES.3'],
    {},
    stays(/B receives message 1/),
    statedReason(/whole table every second/),
  ],
])

testReasons('reverse-path', [
  [
    ['3s:crash:G2'],
    { algorithm: 'extended' },
    /4 gateways miss/,
    /G4 gets no copy, because its next hop towards the source, G2, has none/,
  ],
])

test('the map keeps the route by which a gateway judged the broadcast', async () => {
  const { figure, warnings } = await readScreen('reverse-path', ['4.15s:crash:G4'])
  expect(figure('broadcast').nodes.find(({ id }) => id === 'G6').note).toBe('was via G4')
  expect(warnings).toContain('G1’s broadcast 1 has not reached G4.')
})

test('a lost packet is named as in the picture', async () => {
  const { warnings } = await readScreen(
    'store-and-forward',
    ['2.285186232s:lose:A.sender/data1/DATA.3'],
    { messagesPerCall: 1 },
  )
  expect(warnings).toContain('A’s packet 1 has not reached B. It was lost')
})
