import { packetFormat } from '../../../simulation/kernel/api.ts'
import type { KernelExtension } from '../../../simulation/kernel/extension.ts'
import { PACKET_TYPES } from './link.ts'

export const CIRCUIT_FORMAT = packetFormat('circuit', PACKET_TYPES, {
  port: 4,
  source: 4,
  destination: 4,
  sequence: 4,
  expected: 4,
  credit: 4,
  last: 1,
})

export const extension: KernelExtension = { formats: [CIRCUIT_FORMAT] }
