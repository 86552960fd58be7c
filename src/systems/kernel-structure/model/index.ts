import { defineProgram, type ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { panic } from './extension.ts'
import { BUILD, CLIENT_ARGS, client, DAEMON_ARGS, daemon, otherService, service } from './layers.ts'

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'layered-client', create: client, args: CLIENT_ARGS }),
  defineProgram({ name: 'relay-daemon', create: daemon, args: DAEMON_ARGS }),
  defineProgram({
    name: 'layered-service',
    create: service,
    args: BUILD,
    onExit({ build }, kernel) {
      if (build === 'monolithic') panic(kernel)
    },
  }),
  defineProgram({ name: 'other-service', create: otherService, args: {} }),
]
