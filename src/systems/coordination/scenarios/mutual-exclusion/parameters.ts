import {
  byHandParameter,
  choiceParameter,
  is,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('algorithm', 'Algorithm', {
    description:
      'A process enters with the permission of all the others, with that of a server, or when it holds the token.',
    values: { 'ricart-agrawala': 'Ricart–Agrawala', central: 'central server', ring: 'token ring' },
  }),
  choiceParameter('n', 'Processes, N', {
    description: 'This many processes compete for the critical section.',
    values: { 3: '3', 4: '4', 5: '5', 6: '6' },
  }),
  choiceParameter('entries', 'Entries per process', {
    description: 'Each process asks this many times, after a random pause of up to 8 ms.',
    values: { 1: '1', 2: '2', 3: '3' },
  }),
  choiceParameter('bug', 'Broken rule', {
    description:
      'Each choice removes one rule from the algorithm that it names, and leaves the other algorithms as they are.',
    values: {
      none: 'none',
      'no-deferral': 'Ricart–Agrawala: never defer',
      'no-tie-break': 'Ricart–Agrawala: no tie-break',
      'no-clock': 'Ricart–Agrawala: ignore stamps seen',
      'always-grant': 'server: always grant',
      'no-queue': 'server: no queue',
      'early-pass': 'ring: pass the token on entry',
    },
  }),
  choiceParameter('start', 'Starting clocks', {
    description:
      'In Ricart–Agrawala, the clocks of P1, P2 and so on start at these values, or else at 0. A request’s stamp is one higher.',
    usedWhen: [is('algorithm', 'ricart-agrawala')],
    values: { zero: 'all 0', apart: '0, 1, 2, …' },
    added: [],
  }),
  byHandParameter({ added: [] }),
]
