import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { SERVICE_PROGRAMS } from './service.ts'
import { STUB_PROGRAMS } from './stubs/swap-add.ts'

export const programs: readonly ProgramDefinition[] = [...SERVICE_PROGRAMS, ...STUB_PROGRAMS]
