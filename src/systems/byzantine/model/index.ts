import { defineProgram, type ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { GENERAL_ARGS, General } from './general.ts'

export const programs: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'general',
    args: GENERAL_ARGS,
    create: (args, self) => new General(args, self).run(),
  }),
]
