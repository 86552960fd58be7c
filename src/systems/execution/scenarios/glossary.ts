import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['host-selection', 'processor-pool'], {
    'Load balancing': {
      aliases: ['load sharing'],
      definition: 'Placing work so that no machine is overloaded while others are idle.',
    },
  }),
  ...taughtIn(['host-selection'], {
    'Herd effect': {
      aliases: ['herding', 'thundering herd'],
      definition: 'Many clients choosing the same machine at once because all of them saw it idle.',
    },
  }),
  ...taughtIn(['host-selection', 'remote-execution'], {
    'Program manager':
      'The V server on each workstation that answers queries for a host and starts programs there.',
  }),
  ...taughtIn(['processor-pool'], {
    'Processor pool':
      'A set of processors that belong to no user and are allocated to jobs on demand.',
    'Run server': 'The Amoeba server that chooses a pool processor for each new job.',
    'Response time':
      'The time from submitting a job to its completion: waiting time plus service time.',
    '95th percentile': 'The value that 95% of the measurements do not exceed.',
    'Single point of failure': 'A component whose failure stops the whole service.',
  }),
  ...taughtIn(['remote-execution'], {
    'Remote execution':
      'Starting a program on another machine so that it behaves as it would on the user’s own.',
    'Execution environment':
      'What a program inherits from its creator: arguments, environment variables, the working directory, and its input and output.',
    'Naming context':
      'The setting, such as a current directory, in which a short name has its meaning.',
    'Partial failure': 'The failure of some parts of a system while the others go on running.',
  }),
  ...taughtIn(['remote-execution', 'message-exchange'], {
    'Network transparency':
      'The property that local and remote resources are used through the same operations.',
  }),
]
