/** The programs of nested transactions. The top level commits through `commit-coordinator`. */

import { type ArgumentSpec, NO_PROCESS, type ProgramDefinition } from '../../../../kernel/api.ts'
import { USUAL_PLACE } from '../../../storage/model/log/log.ts'
import { numberArgument, wordArgument } from '../argument-specs.ts'
import { participant } from '../commitment/participant.ts'
import { recordInWords } from '../commitment/transaction.ts'
import { NestedSite } from './nested-site.ts'
import { tripClient } from './trip-client.ts'

const SERVERS: ArgumentSpec = {
  type: 'processes',
  says: 'the servers of the airline, two hotels and the car hire',
}

export const NESTED_PROGRAMS: readonly ProgramDefinition[] = [
  {
    name: 'booking-server',
    args: {
      participants: SERVERS,
      watcher: { type: 'process', says: 'its commit-watcher' },
      item: wordArgument('what it books', 'seats', 'rooms', 'cars'),
      childCommit: wordArgument('when a committed child becomes durable', 'with-top', 'at-once'),
      siblingLocks: wordArgument(
        'off is a mutant: siblings ignore each other’s locks',
        'on',
        'off',
      ),
    },
    create: (args, self) => {
      const nesting = {
        item: args.word('item'),
        permanent: args.word('childCommit') === 'at-once',
        sharesLocks: args.word('siblingLocks') === 'off',
      }
      return participant(
        {
          place: args.processes('participants').indexOf(self),
          watcher: args.process('watcher'),
          group: NO_PROCESS,
          logBlocks: USUAL_PLACE.blocks,
          votesNo: false,
          vote: 'after-force',
          locks: 'until-decided',
        },
        { create: (log) => new NestedSite(log, nesting), describe: recordInWords },
      )
    },
  },
  {
    name: 'trip-client',
    args: {
      coordinator: { type: 'process', says: 'the coordinator' },
      participants: SERVERS,
      nesting: wordArgument('whether each task is a subtransaction', 'on', 'off'),
      children: wordArgument('how sibling subtransactions run', 'serial', 'parallel'),
      depth: numberArgument('levels below the top, 1 to 3', 1),
      trips: numberArgument('how many it books', 1),
      firstHotel: wordArgument('what it does with the first hotel’s offer', 'accept', 'reject'),
      end: wordArgument('how the top level ends', 'commit', 'abort'),
    },
    create: (args, self) =>
      tripClient({
        self,
        manager: args.process('coordinator'),
        servers: args.processes('participants'),
        nested: args.word('nesting') === 'on',
        parallel: args.word('children') === 'parallel',
        depth: args.number('depth'),
        trips: args.number('trips'),
        rejectsFirstHotel: args.word('firstHotel') === 'reject',
        cancels: args.word('end') === 'abort',
      }),
  },
]
