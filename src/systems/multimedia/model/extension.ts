import type { KernelExtension } from '../../../simulation/kernel/extension.ts'
import { portFormat } from '../../../simulation/kernel/network/frame-port.ts'

export const VIDEO = portFormat('video', ['DATA', 'ACK'])
export const FILM = portFormat('film', ['OPEN', 'ADMIT', 'REFUSE', 'READ', 'DATA'])
export const extension: KernelExtension = { formats: [VIDEO, FILM] }
