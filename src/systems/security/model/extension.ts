import type { KernelExtension } from '../../../simulation/kernel/extension.ts'
import { SECURE_FORMAT } from './secure-rpc/packets.ts'

export const extension: KernelExtension = { formats: [SECURE_FORMAT] }
