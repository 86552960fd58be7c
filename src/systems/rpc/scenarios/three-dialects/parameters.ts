import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('dialect', 'Protocol', {
    description:
      'Each runs on the processors on which it was measured. Choose one to see its own metrics.',
    values: { all: 'all three', v: 'V', amoeba: 'Amoeba', 'birrell-nelson': 'Birrell–Nelson' },
  }),
  numberParameter('requests', 'Calls', [1, 2, 50], { description: 'Calls by each client.' }),
  numberParameter('thinkMs', 'Think time', [0, 50, 2000], {
    description: 'The pause between calls.',
    unit: 'ms',
  }),
  numberParameter('messageBytes', 'Request size', [4, 4, 30_000], {
    description: 'Four bytes fit in the header. Large requests are fragmented.',
    unit: 'B',
  }),
  choiceParameter('echo', 'Reply size', {
    description: 'Whether the server sends the data back.',
    values: { off: 'header only', on: 'same as the request' },
  }),
  numberParameter('serviceMs', 'Service time', [0, 0, 5000], {
    description: 'Processor time per call.',
    unit: 'ms',
  }),
  choiceParameter('portCache', 'Port cache', {
    description: 'Whether Amoeba remembers where a service is.',
  }),
  numberParameter('moveAfter', 'Move the service after (0: never)', [0, 0, 49], {
    description: 'The service moves to a third machine after this many calls; 0 means never.',
    unit: 'calls',
  }),
  choiceParameter('placement', 'Server', {
    description: 'A local call uses no network.',
    values: { remote: 'on another machine', local: 'on the client’s machine' },
  }),
  choiceParameter('network', 'Ethernet', {
    description: 'Birrell and Nelson measured on the slower one.',
    values: { eth10: '10 Mb/s', eth3: '2.94 Mb/s' },
  }),
]
