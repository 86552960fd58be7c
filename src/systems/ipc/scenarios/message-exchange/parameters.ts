import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('place', 'Server location', {
    description: 'On the client’s own machine or on another one.',
    values: { local: 'same machine', remote: 'another machine' },
    default: 'remote',
  }),
  choiceParameter('clock', 'Processor clock', {
    description: 'Both machines are SUN workstations at this clock.',
    values: { '8': '8 MHz', '10': '10 MHz' },
    default: '10',
  }),
  choiceParameter('network', 'Network', {
    description: 'The experimental Ethernet of the measurements, or the standard one.',
    values: { eth3: '2.94 Mb/s', eth10: '10 Mb/s' },
  }),
  choiceParameter('request', 'Request', {
    description:
      'What the 32 bytes ask for. It changes neither the length of the message nor the time.',
    values: {
      'are-you-alive': 'are you alive?',
      list: 'list files',
      run: 'run this process',
      read: 'read this file',
    },
  }),
  choiceParameter('localTransfer', 'Local transfer', {
    description: 'How a message passes between two processes of one machine.',
    values: { memory: 'copied in memory', registers: 'left in registers' },
  }),
  numberParameter('clients', 'Clients', [1, 1, 8], {
    description: 'Client processes that ask the one server at the same time.',
  }),
  numberParameter('exchanges', 'Exchanges', [1, 3, 200], {
    description: 'How many requests each client makes. The lesson is about the first.',
  }),
]
