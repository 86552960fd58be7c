import {
  byHandParameter,
  choiceParameter,
  is,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('quorum', 'Quorum', {
    description: 'Each phase needs answers from this many of the acceptors.',
    values: { 2: 'a majority', 1: 'any one acceptor' },
  }),
  choiceParameter('promises', 'Keep promises', {
    description:
      'An acceptor refuses a proposal whose ballot is lower than the one it has promised.',
  }),
  choiceParameter('adopt', 'Value to propose', {
    description: 'A proposer proposes this value if the promises report accepted proposals.',
    values: {
      highest: 'of the highest ballot',
      lowest: 'of the lowest ballot',
      off: 'its own',
      always: 'never its own',
    },
  }),
  choiceParameter('forget', 'Lost in a crash', {
    description: 'An acceptor does not write this variable to stable storage.',
    values: { nothing: 'nothing', promised: 'the promise', accepted: 'the accepted proposal' },
  }),
  choiceParameter('backoff', 'Random backoff', {
    description: 'A proposer that is refused waits for a random time before its next ballot.',
    usedWhen: [is('retry', 'on')],
  }),
  choiceParameter('acceptors', 'Acceptors', {
    description: 'There are this many acceptors. More than half of them form a majority.',
    values: { 3: '3', 5: '5' },
    added: [],
  }),
  byHandParameter({ added: [] }),
  choiceParameter('retry', 'Automatic retries', {
    description:
      'A proposer tries a higher ballot after a timeout or a refusal. Otherwise it waits until you ask it to propose again.',
    added: [],
  }),
]
