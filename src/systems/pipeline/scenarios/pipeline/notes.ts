import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Many jobs apply the same series of steps to a long stream of records. The steps for one record must happen in order, so they cannot run in parallel. But different records can be at different steps. If each step is a program that reads input and writes output, it can get a processor of its own without being rewritten.',
  prerequisites:
    'A process that sends a message can be made to wait until the receiver replies. The speedup of a parallel program is its time on one processor divided by its time on several.',
  readFirst: ['message-exchange'],
  assumptions:
    'In the lesson’s runs, a stage takes the same time for every record, so the bottleneck never moves. Passing a record on costs processor time at both ends. Lost packets are resent, but the buffers are only in memory. A stage that stays silent for too long is taken to have failed.',
  history:
    'Doug McIlroy proposed in 1964 to connect programs “like garden hose”. Ritchie and Thompson’s paper of 1974 on UNIX describes filters: programs that copy their input to their output with some processing, and that the shell joins with pipes. In 1988, Mullender’s survey named pipelines as one of the few easy sources of parallelism in a distributed system.',
  questions: [
    {
      question: 'Would larger buffers make the pipeline faster?',
      answer:
        'Not when the stage times are constant. With room for 16 records instead of four, the read stage runs further ahead, but its records only wait longer in front of format. The 100 records still take more than three seconds.',
      step: 'end',
      suggestion: { label: 'Enlarge the buffers', set: { bufferRecords: 16 } },
      facts: [metricIs('bufferPeak', '>=', 16), metricIs('makespanMs', '>', 3000)],
    },
    {
      question: 'Then what are the buffers for?',
      answer:
        'They absorb variation. If a stage is slow on one record and fast on the next, its neighbours can keep working from their buffers meanwhile. Without buffers, every such delay would hold up the neighbours as well.',
    },
    {
      question: 'Why not let each processor run all four stages on a quarter of the records?',
      answer:
        'That is **data parallelism**, and it balances the load whatever the stage times are. But it works only if the records can be processed independently, and the results must be merged in order. A pipeline keeps the order by itself, and each stage sees every record, so it can keep state such as a page number.',
    },
  ],
  readings: [
    cite('ritchie1974', 'It presents pipes and filters.'),
    cite('ostepConditions', 'It builds a bounded buffer step by step.'),
    cite('linuxPipe', 'It says how much a real pipe holds, and when it blocks.'),
  ],
}
