import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { broadcastStorm, siteBridge } from './bridge.ts'
import { gatewayAgent, gatewayProxy } from './proxy.ts'
import { siteClient, siteServer } from './service.ts'

export const programs: readonly ProgramDefinition[] = [
  siteClient,
  siteServer,
  gatewayProxy,
  gatewayAgent,
  siteBridge,
  broadcastStorm,
]
