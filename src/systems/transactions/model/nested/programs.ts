/** The programs of nested transactions. The top level commits through `commit-coordinator`. */

import type { ProgramDefinition } from '../../../../simulation/kernel/api.ts'
import { arg, defineProgram, NO_PROCESS } from '../../../../simulation/kernel/api.ts'
import { USUAL_PLACE } from '../../../storage/model/log/log.ts'
import { participant } from '../commitment/participant.ts'
import { recordInWords } from '../commitment/transaction.ts'
import { NestedSite } from './nested-site.ts'
import { SERVERS, TRIP_ARGS, tripClient } from './trip-client.ts'
import { userTrees } from './user-trees.ts'

export const NESTED_PROGRAMS: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'booking-server',
    args: {
      participants: SERVERS,
      watcher: arg.process('its commit-watcher'),
      item: arg.oneOf(['seats', 'rooms', 'cars'], 'what it books', 'seats'),
      childCommit: arg.oneOf(
        ['with-top', 'at-once'],
        'when a committed child becomes durable',
        'with-top',
      ),
      siblingLocks: arg.flag('off is a mutant: siblings ignore each other’s locks', 'on'),
    },
    create: (args, self) => {
      const nesting = { ...args }
      return participant(
        {
          place: args.participants.indexOf(self),
          watcher: args.watcher,
          group: NO_PROCESS,
          logBlocks: USUAL_PLACE.blocks,
          votesNo: false,
        },
        { create: (log) => new NestedSite(log, nesting), describe: recordInWords },
      )
    },
  }),
  defineProgram({
    name: 'trip-client',
    args: TRIP_ARGS,
    create: (args, self) => tripClient({ ...args, self }),
    operations: (args, self) => userTrees({ ...args, self }),
  }),
]
