import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A workstation that keeps a copy of a file can open it without the network or the server. But another workstation may change the file, and nothing in the copy shows that. Either the reader must ask, or the server must tell. The choice decides how many messages are sent, what the server must remember, and what a failure can break.',
  prerequisites:
    'A cache keeps a copy of data near its user. Here a workstation fetches a whole file when it opens it, and stores the whole file when it has changed it. The server numbers the versions.',
  readFirst: ['file-server-cache'],
  assumptions:
    'A read counts as stale if it returns an older version than one whose store was acknowledged before the open began. Lost messages are resent a few times, after which F presumes that the workstation is dead. Callbacks in this model never expire, so they prevent stale reads only if that presumption is right. Unlike in Andrew, a workstation keeps its copies only in memory.',
  history:
    'The first prototype of the Andrew File System, at Carnegie Mellon University, validated a cached file at every open. Howard and his colleagues reported in 1988 that validations and requests for file status made up nearly 90 % of the calls to its servers, while only 6 % moved a file. They introduced callbacks to remove that load. Cary Gray and David Cheriton proposed leases in 1989.',
  questions: [
    {
      question: 'What if an invalidation cannot be delivered?',
      answer:
        'F can either hold up the store until the workstation answers, perhaps for ever, or go on without it. This server goes on. W2 is cut off but still running, so it trusts its copy and reads the old version. During a partition, F cannot both accept stores and keep a promise that never expires.',
      step: 'told',
      suggestion: {
        label: 'Isolate W2 before the store',
        action: 'isolate',
        target: 'W2',
        at: { ms: 1500 },
      },
      facts: [metricIs('staleReads', '>', 0), { occurs: { kind: 'fileSaved' } }],
    },
    {
      question: 'Why not simply trust a copy for a fixed time?',
      answer:
        'That is a time to live. It needs no table at the server and few messages, but it only limits how stale a read can be. With 30 s, W2 still reads the old version in the linked run. It differs from a lease in that the server has promised nothing, and does not notify anyone.',
      step: 'problem',
      suggestion: {
        label: 'Trust a copy for 30 s',
        set: { policy: 'time-out', timeoutSeconds: 30 },
      },
      facts: [metricIs('staleReads', '>', 0), metricIs('validationFrames', '=', 0)],
    },
  ],
  readings: [
    cite('howard1988', 'It explains why Andrew replaced validation with callbacks.'),
    cite('ostepAfs', 'It goes through the crashes of clients and servers.'),
    cite('gray1989', 'It gives the server’s promise a time limit.'),
  ],
}
