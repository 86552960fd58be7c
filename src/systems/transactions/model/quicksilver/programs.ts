/** The programs of QuickSilver's recovery management. */

import type { Arguments, Pid, ProgramDefinition } from '../../../../kernel/api.ts'
import { logicalHostOf, NO_PROCESS } from '../../../../kernel/api.ts'
import { Participation } from '../../records.ts'
import { numberArgument, wordArgument } from '../argument-specs.ts'
import { idSpace } from '../commitment.ts'
import { recoveryManager } from './manager.ts'
import { type Locality, ResourceServer, resourceOwner } from './resources.ts'

function localityOf(args: Arguments, self: Pid): Locality {
  const managers = new Map(args.running('recovery-manager').map((pid) => [logicalHostOf(pid), pid]))
  return { self, managerOf: (pid) => managers.get(logicalHostOf(pid)) ?? NO_PROCESS }
}

export const QUICKSILVER_PROGRAMS: readonly ProgramDefinition[] = [
  {
    name: 'recovery-manager',
    args: {
      cleanup: wordArgument('whether it ends a transaction whose owner is gone', 'on', 'off'),
      detectionSeconds: numberArgument('interval between probes of the superior', 1),
      coordinator: wordArgument('where the commit is coordinated', 'at-client', 'moved'),
      voters: wordArgument('all is a mutant: one-phase servers vote too', 'recoverable', 'all'),
    },
    create: (args, self) =>
      recoveryManager({
        ...idSpace(args, self),
        cleansUp: args.word('cleanup') === 'on',
        probeNs: Math.round(args.number('detectionSeconds') * 1e9),
        migrates: args.word('coordinator') === 'moved',
        asksEveryone: args.word('voters') === 'all',
      }),
  },
  {
    name: 'resource-server',
    args: {
      resource: { type: 'word', says: 'the name of what it hands out' },
      participation: {
        type: 'word',
        words: Object.keys(Participation),
        says: 'how it takes part in a commit',
      },
      chain: {
        type: 'processes',
        says: 'recoverable servers that pass each update on to the next',
      },
    },
    create: (args, self) => {
      const chain = args.processes('chain')
      return new ResourceServer({
        ...localityOf(args, self),
        resource: args.word('resource'),
        participation: Participation[args.word('participation') as keyof typeof Participation],
        replica: chain.includes(self) ? chain[chain.indexOf(self) + 1] : undefined,
      }).serve()
    },
  },
  {
    name: 'resource-owner',
    args: {
      servers: { type: 'processes', says: 'the servers that it may use' },
      count: numberArgument('how many of them it uses, from the first', 4),
      sessions: numberArgument('transactions, one a second', 1),
    },
    create: (args, self) =>
      resourceOwner(
        localityOf(args, self),
        args.processes('servers').slice(0, args.number('count')),
        args.number('sessions'),
      ),
  },
]
