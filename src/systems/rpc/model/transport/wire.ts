import type { Kernel } from '../../../../simulation/kernel/kernel.ts'
import { sendFrame } from '../../../../simulation/kernel/network/frames.ts'
import {
  type CallId,
  type Dialect,
  NO_BYTES,
  type PacketContent,
  type RpcPacket,
} from './dialect.ts'

export type Transmit = (
  id: CallId,
  station: number,
  content: PacketContent,
  handedOver?: () => void,
) => void

export function transmitter(kernel: Kernel, dialect: Dialect, toServer: boolean): Transmit {
  return (id, to, content, handedOver = () => {}) => {
    const { role, offset = 0, fragment } = content
    const type = dialect.types[role]
    const header = {
      ...id,
      'to server': Number(toServer),
      boot: id.clientBoot,
      offset,
      operation: fragment?.message.code ?? 0,
      value: fragment?.message.value ?? 0,
      unused: 0,
    }
    const packet: RpcPacket = { ...content, type, exchange: id.exchange, id, toServer }
    sendFrame(kernel, {
      ...dialect.format.content(type, header, fragment?.data ?? NO_BYTES),
      to,
      packet,
      handedOver,
    })
  }
}
