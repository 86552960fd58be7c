import { expect, test } from 'vitest'
import { testReasons } from '../../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../../testing/experiments/screen-text.ts'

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

test('a name server that has lost its process holds no binding', async () => {
  const { row, warnings } = await readScreen('name-lookup', ['500ms:crash:N', '800ms:reboot:N'], {
    clients: 1,
    dies: 'nobody',
    scheme: 'central',
  })
  expect(row('N', 'Bindings').at(-1)).toBe('not serving')
  expect(row('N', 'Bindings')).not.toContain('n0→F2')
  expect(warnings).toContain('C1 could not open n0')
})
