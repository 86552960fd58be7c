// @slow
import { expect, test } from 'vitest'
import { statedReason, testReasons } from '../../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../../testing/experiments/screen-text.ts'

testReasons('remote-disk-beats-local', [
  [['800ms:isolate:D'], {}, /D’s read fails/, /abandons the read, because F does not answer/],
  [['800ms:crash:D'], {}, /D’s read is cut short by a crash/, /D crashes/],
  [
    { clients: 10 },
    {},
    /Time per remote page, whole file:/,
    statedReason(/has waited for the disk, because the server must read/),
  ],
  [{ localDiskMs: 25 }, {}, /Time per local page:/, /must read the block from its disk/],
])

test('the stage gives the time per page of each pass separately', async () => {
  const { row } = await readScreen('remote-disk-beats-local', [], { cache: 'warm' })
  expect(row('D', 'Pace').at(-1)).toBe('pass 2: 5 ms')
  expect(row('W', 'Pace').at(-1)).toBe('pass 2: 1 ms')
})
