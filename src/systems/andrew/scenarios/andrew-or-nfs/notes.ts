import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A campus has thousands of workstations, and wants them all to see the same files. Servers are expensive to buy and to run, so the question is how many clients one server can carry. That depends less on how fast one request is than on how many requests the design sends to the server at all.',
  prerequisites:
    'Clients cache file data, and must find out when a copy is out of date. They can validate it by asking the server, or the server can promise to call them back.',
  readFirst: ['stale-cache'],
  assumptions:
    'In the benchmark, each workstation works on its own files, so callbacks are rarely broken. The files are small, and fit in the clients’ caches. Both conditions favour AFS. The processor costs are fitted to the published measurements, so the point at which the curves cross belongs to those machines and this workload, and is not a general law.',
  history:
    'Carnegie Mellon University began to develop Andrew in 1983, and planned for more than 5,000 workstations. Howard and his colleagues measured a prototype, here called AFS-1, and found its servers busy mostly with validations and requests for file status. They redesigned it with callbacks, and moved the lookup of path names to the clients. Their paper of 1988 compares the result with Sun’s NFS.',
  questions: [
    {
      question: 'Is it whole-file caching or callbacks that saves the calls?',
      answer:
        'Mostly callbacks. AFS-1 also caches whole files, but validates them at every open. It makes over 150 calls in the benchmark, and about three quarters of them only validate. AFS-2 makes {metric:serverCalls@afs}.',
      step: 'calls',
      suggestion: { label: 'Run AFS-1', set: { design: 'afs-1' } },
      facts: [
        metricIs('serverCalls', '>', 150),
        metricIs('validationPercent', '>', 72),
        metricIs('validationPercent', '<', 78),
      ],
    },
    {
      question: 'Why not just buy a faster server for NFS?',
      answer:
        'That works for a while. With a server four times as fast, ten NFS workstations need about 49 s, little more than a single one needed before. But the load still grows with each client, so the limit has only moved. A design that asks the server less gains from the faster server too.',
      step: 'nfs',
      suggestion: { label: 'Make the server four times as fast', set: { serverSpeedup: 4 } },
      facts: [metricIs('benchmarkSeconds', '>', 48), metricIs('benchmarkSeconds', '<', 50)],
    },
    {
      question: 'When is caching whole files the wrong choice?',
      answer:
        'When a program uses a small part of a large file. AFS-2 fetches all of the file before the first read, and stores all of it after a change of one byte, whereas NFS moves only the blocks that are used. A database that several machines update at once fits whole-file caching particularly badly.',
    },
  ],
  readings: [
    cite('howard1988', 'It has the original benchmark and its results.'),
    cite('coulourisFiles', 'It has a case study of each system.'),
    cite('rfc7530', 'Section 10.2 adds callbacks to NFS, together with leases.'),
  ],
}
