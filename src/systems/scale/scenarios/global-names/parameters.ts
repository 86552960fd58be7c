import {
  choiceParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('resolution', 'Resolution', {
    description:
      'A server that has delegated a name either refers the resolver to the next server, or asks that server itself.',
    values: { iterative: 'iterative', recursive: 'recursive' },
  }),
  choiceParameter('ttl', 'Time to live', {
    description:
      'The resolver may answer from its cache for this long after it has received an address.',
    values: { 0: '0 ms', 60: '60 ms', 200: '200 ms' },
  }),
  choiceParameter('expiry', 'Cache entries expire', {
    description: 'The resolver stops using a record when its time to live has passed.',
  }),
  choiceParameter('retry', 'Repeat a query', {
    description:
      'The client repeats a query that has no answer after 20 ms. Otherwise it goes on to the next name.',
  }),
]
