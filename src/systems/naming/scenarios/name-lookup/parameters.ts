import {
  byHandParameter,
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('scheme', 'Name resolution', {
    description: 'Ask one server with a table of all names, or multicast to all file servers.',
    values: { central: 'central name server', multicast: 'multicast' },
    fix: 'multicast',
  }),
  choiceParameter('hints', 'Name cache', {
    description: 'Whether a client caches each name’s server as a hint.',
    values: { off: 'off', on: 'on' },
    default: 'on',
  }),
  choiceParameter('dies', 'Machine that crashes', {
    description: 'It crashes at 1.5 s and stays down.',
    values: { nobody: 'none', 'name-server': 'name server N', owner: 'file server F1' },
    default: 'name-server',
  }),
  numberParameter('servers', 'File servers', [1, 3, 16], {
    description: 'Each manages its share of 24 names.',
  }),
  numberParameter('clients', 'Clients', [1, 6, 6], {
    description: 'This many clients look up names and open files.',
  }),
  numberParameter('opens', 'Opens per client', [1, 10, 100], {
    description: 'Each client opens a file by name this many times.',
  }),
  numberParameter('variety', 'Different names', [1, 1, 12], {
    description: 'How many names each client opens in turn.',
  }),
  numberParameter('lookupsPerSecond', 'Opens per second', [1, 4, 100], {
    description: 'By each client.',
  }),
  numberParameter('moveEverySeconds', 'Names move every', [0, 1, 60], {
    description:
      'All names of one server move to the next server: first those of F1, then those of F2, and so on. 0: never.',
    unit: 's',
  }),
  choiceParameter('hintCheck', 'Validate hints on use', {
    description: 'Whether a server checks that it still owns a name before it opens the file.',
    values: { 'by-use': 'on', trusted: 'off' },
    fix: 'by-use',
  }),
  choiceParameter('handOver', 'Moved name', {
    description: 'Whether the previous owner removes the name from its table.',
    values: { struck: 'is removed from the old table', kept: 'stays in the old table too' },
    fix: 'struck',
  }),
  numberParameter('lossPercent', 'Loss', [0, 0, 10], {
    description: 'Share of all frames that are lost.',
    unit: '%',
  }),
  byHandParameter(),
]
