import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('atomic', 'Transaction', {
    description:
      'Without one, the writes go to disk one by one. With one, they are first written to a journal together.',
    values: { off: 'none', on: 'all writes in one' },
    fix: 'on',
  }),
  choiceParameter('writePolicy', 'Writes reach the disk', {
    description:
      'Whether a write is on the disk when the server answers it, or is kept in the server’s memory and written later.',
    values: { through: 'at once (write-through)', back: 'later (write-back)' },
  }),
  numberParameter('writesPerJob', 'Writes in one transfer', [2, 3, 6], {
    description: 'A debit and a credit; then a history entry, a receipt, an index and a counter.',
  }),
  numberParameter('failAtMs', 'Failure at (0: never)', [0, 170, 1200], {
    description: 'When the failure happens; 0 means never. “What if?” tries a crash at every step.',
    unit: 'ms',
  }),
  choiceParameter('failure', 'Failure', {
    description:
      'A power failure erases memory and interrupts a disk write. A processor failure erases only memory. A disk failure destroys the data.',
    values: { power: 'power failure', processor: 'processor failure', disk: 'disk failure' },
  }),
  choiceParameter('recovery', 'Recovery', {
    description:
      'After a crash the server replays its journal. A full scan also reads every inode, as fsck does.',
    values: { scan: 'full scan', replay: 'journal replay' },
  }),
  numberParameter('filesOnDisk', 'Files on the disk', [10, 100, 10_000], {
    description: 'A full scan reads the inode of each file.',
    step: 10,
  }),
  choiceParameter('ending', 'The client ends with', {
    description: 'Abort undoes all changes. That works only in a transaction.',
    values: { commit: 'commit', abort: 'abort' },
  }),
  choiceParameter('armAt', 'Position of the disk’s arm', {
    description:
      'Writes that were kept in memory reach the disk in the order in which the arm passes their blocks.',
    values: {
      first: 'before all the blocks',
      second: 'a third of the way in',
      third: 'two thirds of the way in',
    },
  }),
]
