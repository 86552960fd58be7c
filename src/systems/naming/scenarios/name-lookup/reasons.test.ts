import { testReasons } from '../../../../testing/told.ts'

testReasons('name-lookup', [
  [
    ['1.104996918s:isolate:O'],
    { clients: 1, dies: 'nobody' },
    /F2’s names do not move/,
    /abandons the move, because F2 does not answer/,
  ],
  [
    ['500ms:crash:F2'],
    { clients: 1, dies: 'nobody' },
    /F1’s names are left without a server/,
    /has released its names, but F2 does not answer/,
  ],
  [
    ['1.5s:isolate:N'],
    { clients: 1, dies: 'nobody', scheme: 'central' },
    /cannot open n0/,
    /only the name server knows/,
  ],
  [
    ['100ms:crash:F1'],
    {},
    /^F1’s names do not move$/,
    /cannot open n0, because no server answers its multicast for n0/,
  ],
])
