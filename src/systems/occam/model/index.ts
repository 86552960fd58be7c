import { defineProgram, type ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { NODE_ARGS, runNode } from './node.ts'

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'occam-node', create: runNode, args: NODE_ARGS }),
]
