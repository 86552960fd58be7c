import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'The more servers a transaction uses, the more likely it is that one of them fails. An ordinary, flat transaction has only one response to a failure, which is to undo everything. We want to undo just the part that failed and try an alternative, while the whole still takes effect completely or not at all.',
  prerequisites:
    'A transaction locks what it changes until it ends, so that others cannot see unfinished work. If it uses several servers, it ends with two-phase commit, in which each server logs its updates and votes.',
  readFirst: ['two-phase-commit'],
  assumptions:
    'W treats a server that does not answer in time as failed. That is safe even if the server is only slow, because an aborted child’s work is never committed. All locks are exclusive, and the children run one after another. W does not repeat a failed child; it tries an alternative, and only the hotel has one.',
  history:
    'Eliot Moss worked out these rules in his thesis at MIT in 1981, which became a book in 1985. Argus and Camelot were among the first systems to support nesting. Mullender’s survey of 1988 gives the motive: a very large transaction should be able to recover from a failure without aborting as a whole.',
  questions: [
    {
      question: 'Why not use three separate transactions?',
      answer:
        'Each would become final and visible when it commits. If no hotel had a room, the traveller would be left with a flight. The program would have to cancel it with a further, compensating transaction, and others might meanwhile have been refused that seat. Nesting keeps the trip atomic, at the price of holding all its locks until the end.',
    },
    {
      question: 'Is a child’s abort useful when nothing crashes?',
      answer:
        'Yes. A program can try something and take it back, without writing any code to undo it. In the linked run, W books a room at B, rejects it, and aborts that child. It keeps the flight, and books at C instead.',
      step: 'child-aborts',
      suggestion: { label: 'Let W reject the room at B', set: { failure: 'rejected' } },
      facts: [
        metricIs('childAborts', '=', 1),
        metricIs('topAborts', '=', 0),
        metricIs('recoveredState', '=', 'booked'),
      ],
    },
    {
      question: 'What if the second hotel fails too?',
      answer:
        'The parent has no alternative left, so it aborts, and that frees the seat as well. Nesting lets a parent survive a child’s failure, but does not oblige it to.',
      step: 'child-aborts',
      suggestion: { label: 'Crash hotel C too', action: 'crash', target: 'C' },
      facts: [metricIs('topAborts', '>=', 1), metricIs('recoveredState', '=', 'free')],
    },
  ],
  readings: [
    cite('moss1981', 'It is the source of these locking rules.'),
    cite('coulourisConcurrency', 'It states the rules for commit and locking in a few pages.'),
    cite('postgresSavepoint', 'Its examples undo a part of a transaction.'),
  ],
}
