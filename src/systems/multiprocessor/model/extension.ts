import type { KernelExtension } from '../../../simulation/kernel/extension.ts'
import { portFormat } from '../../../simulation/kernel/network/frame-port.ts'

export const FORMAT = portFormat('room-call', ['REQUEST', 'RESPONSE'])
export const extension: KernelExtension = { formats: [FORMAT] }
