import {
  byHandParameter,
  choiceParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

const rule = (key: string, label: string, description: string): Parameter =>
  choiceParameter(key, label, { description })

export const parameters: readonly Parameter[] = [
  rule(
    'randomTimeouts',
    'Random timeouts',
    'Each election timeout is drawn from 150 to 300 ms. Otherwise it is always 150 ms.',
  ),
  rule('oneVote', 'One vote per term', 'A server votes for at most one candidate in a term.'),
  rule(
    'countOnce',
    'Count each voter once',
    'A candidate ignores a duplicate of a vote that it has already counted.',
  ),
  rule(
    'checkTerm',
    'Ignore old votes',
    'A candidate ignores a delayed vote from one of its earlier terms.',
  ),
  rule('stepDown', 'Leaders step down', 'A leader that sees a higher term becomes a follower.'),
  choiceParameter('saved', 'Saved on disk', {
    description: 'These variables survive a reboot. Raft requires both.',
    values: { both: 'the term and the vote', term: 'only the term', vote: 'only the vote' },
  }),
  choiceParameter('servers', 'Servers', {
    description: 'The cluster has this many servers. A leader needs the votes of more than half.',
    values: { 3: '3', 5: '5' },
    default: '5',
  }),
  {
    ...byHandParameter({ added: [] }),
    says: 'By hand, the run ends 1.5 s after your last action. The election timers still run, and you can fire one first.',
  },
]
