import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Programs usually treat memory and files differently: they use variables directly, but must copy a file’s contents in and out. A remote file often needs yet another interface. A single-level store offers one way to reach all data, wherever it is kept. But several nodes may then hold the same page in memory, and one of them may change it.',
  prerequisites:
    'Virtual memory divides a program’s addresses into pages. Touching a page that is not in memory causes a page fault, and the kernel fetches it. A read lock can be shared, whereas a write lock excludes all others.',
  assumptions:
    'Each object has one home node, which keeps its pages, its version and its locks. Lost messages are resent. The home does not recover from a crash, and locks do not expire. Cached pages are current only for programs that take the locks.',
  history:
    'Multics already let programs address files as memory, as Daley and Dennis described in 1968. Apollo began to develop Domain in 1980, so that users of separate workstations could share files as easily as users of one time-sharing machine. Leach and his colleagues described its single-level store in 1983.',
  questions: [
    {
      question: 'What if a node crashes while it holds the lock?',
      answer:
        'In this model the lock stays taken, so B retries in vain and finally reports an error. The home cannot simply release it, because A might only be slow. A lock that expires unless it is renewed, a **lease**, would bound the wait.',
      step: 'lock',
      suggestion: {
        label: 'Crash A while it holds the lock',
        action: 'crash',
        target: 'A',
        at: { kind: 'mappedStore' },
      },
      facts: [{ occurs: { kind: 'mappingClosed', where: { outcome: 'still locked' } } }],
    },
    {
      question: 'What if the home node crashes?',
      answer:
        'The next page fault cannot be served, and the program fails in the middle of an ordinary load. A call to read a file can return an error code, but a load instruction has no such result. This is the price of hiding the network completely.',
      step: 'fault',
      suggestion: {
        label: 'Crash the home node',
        action: 'crash',
        target: 'C',
        at: { kind: 'mappedLoad' },
      },
      facts: [{ occurs: { kind: 'mappingClosed', where: { outcome: 'unreachable' } } }],
    },
  ],
  readings: [
    cite('leach1983', 'Apollo’s designers describe the single-level store.'),
    cite('coulourisSharedMemory', 'It compares distributed shared memory with messages.'),
    cite('li1989', 'It keeps shared pages coherent without the program’s help.'),
  ],
}
