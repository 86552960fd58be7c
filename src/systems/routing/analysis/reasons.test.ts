import { stated, stays, testReasons } from '../../../testing/told.ts'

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
    stated(/only from its own next hop/),
  ],
  [
    ['4190ms:isolate:G5'],
    {},
    /G5 and G7 miss/,
    /cannot notice a loss/,
    stated(/G7 discards .* which is G5/),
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
  [['2600ms:reboot:G1'], {}, /receives message 2/, /loses its routes.*G1 learns a route via G2/s],
  [
    ['0ms:lose:G2.router/update2/ROUTES.3'],
    {},
    stays(/B receives message 1/),
    stated(/whole table every second/),
  ],
])
