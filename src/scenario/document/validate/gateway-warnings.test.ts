import { expect, test } from 'vitest'
import { library } from '../../registry/catalogue.ts'
import { loadDocument } from '../loading/load.ts'
import { gatewayWarnings } from './gateway-warnings.ts'

const scenario = (...processes) =>
  loadDocument(
    {
      title: 'Two Ethernets',
      networks: [{ name: 'lab', preset: 'eth10', attach: [{ host: 'G' }] }],
      hosts: [{ name: 'A' }, { name: 'G', role: 'gateway' }, { name: 'B', network: 'lab' }],
      processes: [{ name: 'server', host: 'B', args: { do: [{ receive: {} }] } }, ...processes],
    },
    { hosts: 8 },
  ).document

test('the warning about a gateway without a process names the program that it lacks', () => {
  expect(gatewayWarnings(scenario())).toEqual([
    { place: 'hosts "G"', says: expect.stringContaining('"program": "learning-bridge"') },
  ])
  expect(
    gatewayWarnings(scenario({ name: 'bridge', host: 'G', program: 'learning-bridge' })),
  ).toEqual([])
})

test('no lesson of the library gets that warning', () => {
  expect(library.flatMap((document) => gatewayWarnings(document))).toEqual([])
})
