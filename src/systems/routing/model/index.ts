import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { broadcastGateway } from './broadcast.ts'
import { pupGateway } from './gateway.ts'
import { pupReceiver, pupSender } from './hosts.ts'

export const programs: readonly ProgramDefinition[] = [
  pupGateway,
  broadcastGateway,
  pupSender,
  pupReceiver,
]
