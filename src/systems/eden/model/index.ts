import { defineProgram, type ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { CHECKSITE_ARGS, CLIENT_ARGS, NODE_ARGS } from './arguments.ts'
import { checksite } from './checksite.ts'
import { client } from './client.ts'
import { node } from './node.ts'

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'eden-checksite', create: checksite, args: CHECKSITE_ARGS }),
  defineProgram({ name: 'eden-node', create: node, args: NODE_ARGS }),
  defineProgram({ name: 'eden-client', create: client, args: CLIENT_ARGS }),
]
