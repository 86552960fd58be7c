import {
  byHandParameter,
  choiceParameter,
  isNot,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('clock', 'Timestamps', {
    description:
      'An event is stamped with a counter, the time of day on its machine, or a counter for each process.',
    values: { logical: 'logical clock', physical: 'physical clock', vector: 'vector clock' },
  }),
  choiceParameter('tick', 'Count every event', {
    description: 'A process adds one to its logical clock at each event.',
    usedWhen: [isNot('clock', 'physical')],
  }),
  choiceParameter('receive', 'Rule on receipt', {
    description: 'A process does this when a message’s timestamp is ahead of its logical clock.',
    values: {
      advance: 'advance the clock',
      ignore: 'ignore the timestamp',
      reject: 'reject the message',
    },
  }),
  choiceParameter('ties', 'Break ties by process', {
    description: 'Events with equal timestamps are ordered by the numbers of their processes.',
  }),
  choiceParameter('event', 'Chosen event', {
    description: 'The figures mark this event’s past and future. The run stays the same.',
    values: Object.fromEntries([...'fabcdeghijkl'].map((letter) => [letter, letter])),
  }),
  choiceParameter('processes', 'Processes', {
    description: 'Each has its own clock, and a vector clock has an entry for each.',
    values: { 2: '2', 3: '3', 4: '4', 5: '5' },
  }),
  choiceParameter('start', 'Starting clocks', {
    description:
      'The logical clocks of P1, P2 and so on start at these values. One that your list leaves out starts at 0.',
    values: { zero: 'all 0', apart: '0, 10, 20, …' },
    added: [],
  }),
  byHandParameter({ added: [] }),
]
