import type { KernelExtension } from '../../../simulation/kernel/extension.ts'
import type { Transport } from '../../../simulation/kernel/network/transport.ts'
import { ClientSide } from './transport/client-side.ts'
import { PROCESSORS } from './transport/costs.ts'
import {
  AMOEBA_DIALECT,
  BIRRELL_NELSON_DIALECT,
  type Dialect,
  type RpcPacket,
} from './transport/dialect.ts'
import { MOVE_CALL } from './transport/moves.ts'
import { PORT_CALLS } from './transport/ports.ts'
import { ServerSide } from './transport/server-side.ts'

function transport(dialect: Dialect): Transport {
  return {
    dialect: dialect.format.name,
    options: ['callTimer', 'replyTimer', ...(dialect.locates ? ['portCache', 'fBox'] : [])],
    systemCalls: [MOVE_CALL, ...(dialect.locates ? PORT_CALLS : [])],
    start(kernel) {
      const client = new ClientSide(kernel, dialect)
      const server = new ServerSide(kernel, dialect)
      return {
        request: (process, awaiting) => client.request(process, awaiting),
        frameArrived(frame) {
          const packet = frame.packet as RpcPacket
          const { role, toServer, id } = packet
          if (role === 'locate') server.locate(packet, frame)
          else if (!kernel.isLocal(toServer ? id.server : id.client))
            kernel.sim.record('ignored', frame.entity, { receiver: kernel.host, reason: 'notMine' })
          else if (toServer) server.receive(packet, frame)
          else client.receive(packet, frame.from)
        },
      }
    },
  }
}

const DIALECTS = [AMOEBA_DIALECT, BIRRELL_NELSON_DIALECT]

export const extension: KernelExtension = {
  transports: DIALECTS.map(transport),
  processors: PROCESSORS,
  formats: DIALECTS.map(({ format }) => format),
}
