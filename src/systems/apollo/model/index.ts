import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { objectMapper } from './client.ts'
import { objectHome } from './home.ts'

export const programs: readonly ProgramDefinition[] = [objectHome, objectMapper]
