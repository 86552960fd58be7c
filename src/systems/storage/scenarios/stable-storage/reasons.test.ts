// @slow
import { expect, test } from 'vitest'
import { faultMapOf, runWith } from '../../../../many-runs/what-if/fault-map.ts'
import { namedInputs } from '../../../../scenario/document/story/pictures.ts'
import { decides, testReasons } from '../../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../../testing/experiments/screen-text.ts'
import { stableStorage } from './document.ts'

testReasons(
  'stable-storage',
  [
    [['325ms:reboot:S'], {}, 'S balance: done, reads 100', /only disk 2, with 100, is readable/],
    [
      ['340ms:reboot:S'],
      {},
      /StablePut 70 is cut short, but takes effect/,
      /differ \(70 and 100\), and recovery takes disk 1’s as the newer/,
    ],
    [
      ['325ms:reboot:S'],
      { copies: 'concurrent' },
      'S balance: failed, lost',
      /both copies are bad/,
    ],
    [
      ['325ms:reboot:S'],
      { checksums: 'off' },
      'S balance: done, reads garbage',
      /without a checksum/,
    ],
    [
      ['325ms:crash:S'],
      {},
      'S balance: waiting, Cleanup',
      decides('S', 'keeps only what is on its disks'),
    ],
    [['200ms:wreck:S/disk2'], {}, 'S StablePut 70: done, confirmed', /the one disk that works/],
    [{ diskMs: 45 }, {}, 'S balance: done, reads 70', /must write the block on two disks/],
    [
      { decayPerDay: 0.2 },
      {},
      'S balance: done, reads 70 despite a bad copy',
      /repairs disk \d from disk/,
    ],
  ],
  { cutAfter: 0 },
)

test('blocks without checksums are drawn without them', async () => {
  const { row, figure } = await readScreen('stable-storage', [], { checksums: 'off' })
  expect(row('S', 'Disk 1 checksum')).toEqual(['none'])
  expect(figure('accesses').title).toBe(
    'Disk accesses (writes are solid, and numbers are values read)',
  )
})

test('a copy of a torn block is drawn with the same bytes', async () => {
  const { row } = await readScreen('stable-storage', [], { checksums: 'off' })
  expect(row('S', 'Disk 1 block').at(-1)).toBe('new, new, old, old')
  expect(row('S', 'Disk 2 block').at(-1)).toBe('new, new, old, old')
})

test('the restart map finds the instants at which one crash tears both copies', async () => {
  const inputs = namedInputs(stableStorage, 'no-crash')
  const parameters = { ...inputs.parameters, copies: 'concurrent' }
  const map = await faultMapOf(stableStorage, { ...inputs, parameters }, 'reboot')
  const states = new Set()
  for (const { fault } of map.points.filter(({ fromNs }) => fromNs > 300e6))
    states.add((await runWith(map, fault)).summary.metrics.recoveredState)
  expect([...states]).toEqual(['old', 'lost', 'new'])
})
