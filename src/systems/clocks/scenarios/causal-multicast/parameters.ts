import {
  byHandParameter,
  choiceParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('causes', 'Wait for other senders’ messages', {
    description:
      'A message is held back until all that its sender had delivered has been delivered.',
  }),
  choiceParameter('fifo', 'Keep each sender’s order', {
    description: 'A message is held back unless it is the next one from its sender.',
  }),
  choiceParameter('recheck', 'Recheck the queue', {
    description:
      'After each delivery, a process looks for a held message that has become deliverable.',
  }),
  choiceParameter('processes', 'Processes', {
    description:
      'A vector has an entry for each. In the lesson’s workload, only the first three post.',
    values: { 3: '3', 4: '4', 5: '5' },
  }),
  byHandParameter({ added: [] }),
  choiceParameter('saved', 'Save the state', {
    description:
      'A process keeps its vector clock and its messages on disk. Otherwise it restarts with a clock of zeros.',
    values: { off: 'off', on: 'on' },
    added: [],
  }),
  choiceParameter('copies', 'Keep copies', {
    description:
      'A process keeps its own messages, so that you can make it resend them. Otherwise a lost message is lost for good.',
    values: { off: 'off', on: 'on' },
    added: [],
  }),
]
