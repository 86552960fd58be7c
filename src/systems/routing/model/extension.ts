import type { KernelExtension } from '../../../simulation/kernel/extension.ts'
import { CALL_FORMAT } from './encapsulation.ts'
import { PUP_FORMAT } from './pup.ts'

export const extension: KernelExtension = { formats: [PUP_FORMAT, CALL_FORMAT] }
