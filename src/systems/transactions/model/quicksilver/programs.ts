/** The programs of QuickSilver's recovery management. */

import type { Pid, ProcessLookup, ProgramDefinition } from '../../../../simulation/kernel/api.ts'
import { arg, defineProgram, logicalHostOf, NO_PROCESS } from '../../../../simulation/kernel/api.ts'
import { Participation } from '../../records.ts'
import { idSpace } from '../commitment.ts'
import { recoveryManager } from './manager.ts'
import { type Locality, ResourceServer, resourceOwner } from './resources.ts'

function localityOf(args: ProcessLookup, self: Pid): Locality {
  const managers = new Map(args.running('recovery-manager').map((pid) => [logicalHostOf(pid), pid]))
  return { self, managerOf: (pid) => managers.get(logicalHostOf(pid)) ?? NO_PROCESS }
}

export const QUICKSILVER_PROGRAMS: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'recovery-manager',
    args: {
      cleanup: arg.flag('whether it ends a transaction whose owner is gone', 'on'),
      detectionSeconds: arg.number('interval between probes of the superior', 1),
      coordinator: arg.oneOf(
        ['at-client', 'moved'],
        'where the commit is coordinated',
        'at-client',
      ),
      voters: arg.oneOf(
        ['recoverable', 'all'],
        'all is a mutant: one-phase servers vote too',
        'recoverable',
      ),
    },
    create: (args, self) =>
      recoveryManager({
        ...idSpace(args, self),
        cleansUp: args.cleanup,
        probeNs: Math.round(args.detectionSeconds * 1e9),
        migrates: args.coordinator === 'moved',
        asksEveryone: args.voters === 'all',
      }),
  }),
  defineProgram({
    name: 'resource-server',
    args: {
      resource: arg.text('the name of what it hands out'),
      participation: arg.keyOf(Participation, 'how it takes part in a commit'),
      chain: arg.processes('recoverable servers that pass each update on to the next'),
    },
    create: (args, self) => {
      const chain = args.chain
      return new ResourceServer({
        ...localityOf(args, self),
        resource: args.resource,
        participation: Participation[args.participation],
        replica: chain.includes(self) ? chain[chain.indexOf(self) + 1] : undefined,
      }).serve()
    },
  }),
  defineProgram({
    name: 'resource-owner',
    args: {
      servers: arg.processes('the servers that it may use'),
      count: arg.number('how many of them it uses, from the first', 4),
      sessions: arg.number('transactions, one a second', 1),
    },
    create: (args, self) =>
      resourceOwner(localityOf(args, self), args.servers.slice(0, args.count), args.sessions),
  }),
]
