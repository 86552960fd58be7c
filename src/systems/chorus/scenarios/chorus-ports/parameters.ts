import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('migration', 'Queue of a migrating port', {
    description:
      'When port P migrates, the messages in its queue either move with it or stay at the old site.',
    values: { taken: 'taken along', left: 'left behind' },
    fix: 'taken',
  }),
  choiceParameter('addressing', 'Addressing', {
    description:
      'The client sends either to the single port P or to a port group, whose addressing mode selects the receivers.',
    values: {
      port: 'port P',
      broadcast: 'broadcast: all members',
      functional: 'functional: any one member',
      associative: 'associative: the member on S1',
      exclusive: 'exclusive: a member not on S1',
    },
  }),
  choiceParameter('call', 'Communication', {
    description:
      'After an asynchronous send the client continues at once, whereas an RPC makes it wait for the result.',
    values: { send: 'asynchronous send', rpc: 'RPC' },
  }),
  numberParameter('members', 'Server sites', [1, 3, 6], {
    description:
      'This many sites run a server, and under group addressing each has a port in the group.',
  }),
  numberParameter('sendsPerSecond', 'Send rate', [10, 100, 500], {
    description: 'The client sends at this rate, or more slowly if it waits for results.',
    unit: 'messages/s',
    step: 10,
  }),
  numberParameter('messages', 'Messages', [1, 5, 200], {
    description: 'The client sends this many messages in all.',
  }),
  numberParameter('serviceMs', 'Service time', [1, 30, 100], {
    description:
      'A server takes this long to handle one message, while later ones wait in the port’s queue.',
    unit: 'ms',
  }),
  numberParameter('migrateAtMs', 'Migrate P at (0: never)', [0, 30, 500], {
    description: 'If the client addresses port P, the port moves from S1 to S2 at this time.',
    unit: 'ms',
    step: 5,
  }),
  numberParameter('removeAtMs', 'S1 leaves the group at (0: never)', [0, 0, 500], {
    description:
      'If the client addresses the group, the port on S1 is removed from it at this time.',
    unit: 'ms',
    step: 5,
  }),
]
