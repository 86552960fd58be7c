import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { roomCaller, roomServer } from './calls.ts'
import { cacheWorkload } from './workload.ts'

export const programs: readonly ProgramDefinition[] = [cacheWorkload, roomCaller, roomServer]
