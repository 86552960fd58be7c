import { defineProgram, type ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { CLIENT_ARGS, NUCLEUS_ARGS, OPERATOR_ARGS } from './arguments.ts'
import { client } from './client.ts'
import { nucleus, operator } from './nucleus.ts'

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'chorus-nucleus', create: nucleus, args: NUCLEUS_ARGS }),
  defineProgram({ name: 'chorus-operator', create: operator, args: OPERATOR_ARGS }),
  defineProgram({ name: 'chorus-client', create: client, args: CLIENT_ARGS }),
]
