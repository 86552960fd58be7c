import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Stable storage makes the write of one page atomic, but a transaction may change any number of pages. If the server overwrites them one by one, a crash leaves some new and some old, and the overwritten values are gone. The server needs a way to make one atomic write decide for all the pages, however many there are.',
  prerequisites:
    'A transaction takes effect completely or not at all. Stable storage keeps each page on two disks, so that a crash during a write leaves either the old page or the new one.',
  readFirst: ['half-done-work', 'stable-storage'],
  assumptions:
    'The list, the flag and the accounts are all on stable storage, and F finishes each write before it begins the next. The method depends on that order. F may crash at any moment, but it must at last stay up long enough to finish its recovery, during which it serves nobody. One transaction runs at a time.',
  history:
    'Lampson and Sturgis’s Xerox PARC report of 1979 asked how a storage system made of several computers could stay consistent when any of them may crash. It opens with the example of this lesson: accounts A and B hold $10 and $15, and a client moves $5 from one to the other.',
  questions: [
    {
      question: 'Why not set the flag first, and then write the list?',
      answer:
        'A set flag tells recovery to apply whatever the list holds. If F crashed between two entries, recovery would apply the debit without the credit. A server that sets the flag too early has this fault even in a run where no crash exposes it.',
      step: 'flag',
      suggestion: { label: 'Set the flag before the list is complete', set: { flag: 'before' } },
      facts: [{ occurs: { kind: 'violation', entity: '*list-complete-at-flag' } }],
    },
    {
      question: 'Does a larger transaction take longer to commit?',
      answer:
        'It takes longer to write its list and to apply it, but the commit itself is still one stable write. With eight entries, as with two, F replies about 100 ms after COMMIT. The price of the method is that each update is written twice: once in the list, and once in its page.',
      step: 'flag',
      suggestion: { label: 'Update eight accounts', set: { entries: 8 } },
      facts: [metricIs('commitMs', '>', 95), metricIs('commitMs', '<', 105)],
    },
  ],
  readings: [
    cite('lampson1979', 'It is the source of the intentions list.'),
    cite('ostepJournaling', 'It applies the same steps to a file system.'),
    cite('postgresLog', 'It explains briefly why a log also saves disk writes.'),
  ],
}
