import { expect, test } from 'vitest'
import { DISK_PRESETS } from '../../simulation/hardware/disk/disk-presets.ts'
import { NETWORK_PRESETS } from '../../simulation/hardware/ethernet/network-presets.ts'
import { LINK_PRESETS } from '../../simulation/hardware/network/presets.ts'
import { loadDocument } from '../document/loading/load.ts'

test.each([
  ['disk', { hosts: [{ name: 'F', disk: {} }] }, DISK_PRESETS],
  ['network', { networks: [{ name: 'lab' }] }, { ...NETWORK_PRESETS, ...LINK_PRESETS }],
])('the error for a %s without a preset lists those that exist', (_, fields, presets) => {
  const scenario = { hosts: [{ name: 'F' }], processes: [], ...fields }
  const { sentence } = loadDocument(scenario, { hosts: 1 })
  expect(sentence.split('must be one of ')[1]).toBe(Object.keys(presets).join(', '))
})
