import { defineProgram, type ProgramDefinition } from '../../../simulation/kernel/api.ts'
import {
  CAPABILITY_FRIEND_ARGS,
  CAPABILITY_INTRUDER_ARGS,
  CAPABILITY_OWNER_ARGS,
  CAPABILITY_SERVER_ARGS,
  EAVESDROPPER_ARGS,
  KEY_AUTHORITY_ARGS,
  SECURE_CLIENT_ARGS,
  SECURE_SERVER_ARGS,
} from './arguments.ts'
import { intruderOperations, ownerOperations, userOperations } from './capabilities/by-hand.ts'
import { fileServer } from './capabilities/server.ts'
import { friend, intruder, owner } from './capabilities/users.ts'
import { client } from './secure-rpc/client.ts'
import { eavesdropper } from './secure-rpc/eavesdropper.ts'
import { authority, server } from './secure-rpc/servers.ts'

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'secure-client', args: SECURE_CLIENT_ARGS, create: client }),
  defineProgram({ name: 'secure-server', args: SECURE_SERVER_ARGS, create: server }),
  defineProgram({ name: 'key-authority', args: KEY_AUTHORITY_ARGS, create: authority }),
  defineProgram({ name: 'eavesdropper', args: EAVESDROPPER_ARGS, create: eavesdropper }),
  defineProgram({ name: 'capability-server', args: CAPABILITY_SERVER_ARGS, create: fileServer }),
  defineProgram({
    name: 'capability-owner',
    args: CAPABILITY_OWNER_ARGS,
    create: owner,
    operations: ownerOperations,
  }),
  defineProgram({
    name: 'capability-friend',
    args: CAPABILITY_FRIEND_ARGS,
    create: friend,
    operations: userOperations,
  }),
  defineProgram({
    name: 'capability-intruder',
    args: CAPABILITY_INTRUDER_ARGS,
    create: intruder,
    operations: intruderOperations,
  }),
]
