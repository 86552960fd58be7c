import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { orderedMemberProgram } from './ordered-group.ts'
import { tokenSiteProgram } from './token-site.ts'

export const programs: readonly ProgramDefinition[] = [orderedMemberProgram, tokenSiteProgram]
