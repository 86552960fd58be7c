import type { KernelExtension } from '../../../simulation/kernel/extension.ts'
import { portFormat } from '../../../simulation/kernel/network/frame-port.ts'

export const FORMAT = portFormat('bulk-transfer', ['DATA', 'ACK'])
export const extension: KernelExtension = { formats: [FORMAT] }
