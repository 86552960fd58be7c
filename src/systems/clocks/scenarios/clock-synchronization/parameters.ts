import {
  byHandParameter,
  choiceParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('method', 'Method', {
    description: 'The method decides how a client computes the time from the server’s reply.',
    values: { ntp: 'NTP', cristian: 'Cristian’s algorithm', copy: 'copy the server’s time' },
  }),
  choiceParameter('polling', 'Polling', {
    description: 'A client asks the server for the time this often.',
    values: { periodic: 'every minute', once: 'once', never: 'never' },
  }),
  choiceParameter('path', 'Network delay', {
    description: 'The request and the reply together take 20 ms, which are divided in this way.',
    values: {
      symmetric: '10 ms each way',
      'slow-request': '17 ms out, 3 ms back',
      'slow-reply': '3 ms out, 17 ms back',
    },
  }),
  choiceParameter('origin', 'Match replies to requests', {
    description: 'A client accepts only the first reply that repeats the T1 of its latest request.',
  }),
  choiceParameter('discard', 'Discard slow replies', {
    description: 'A client ignores a reply if the measured delay exceeds 40 ms.',
  }),
  byHandParameter({ added: [] }),
]
