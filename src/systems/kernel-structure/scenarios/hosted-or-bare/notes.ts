import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'The designers of a distributed system must decide where its code runs. They can build it from ordinary processes on an existing operating system, put all of it into a kernel of their own, or write a small kernel and run the services above it. The choice decides how long a request takes, and how much stops working when one service has a bug.',
  prerequisites:
    'A process runs in user mode, in its own **address space**: the memory that it may use. It enters the kernel through a system call. A context switch gives the processor to another process.',
  readFirst: ['message-exchange'],
  assumptions:
    'The network and the file service are the same in all three systems, and the client makes one read at a time. The costs of Unix and the number of daemons are chosen for the lesson, so the ratios are illustrations and not measurements. A faulty service stops, and does not return wrong data.',
  history:
    'The microkernel goes back to Brinch Hansen’s “nucleus” of 1970, which provided little more than processes and messages. Mullender’s survey of 1988 reports that many experimental distributed systems were being built on top of Unix, because that seemed convenient. He found the results disappointing, partly because it was hard to tell which delays came from the new design and which from Unix.',
  questions: [
    {
      question: 'Could we not keep Unix, and just make its pipes cheaper?',
      answer:
        'That helps, but the daemons remain. Even if copies and system calls cost nothing, the read takes 19.4 ms instead of {metric:invocationMs@hosted}, because each of its fourteen messages still needs a context switch.',
      step: 'costs',
      suggestion: { label: 'Remove copies and system calls', set: { layersRemoved: 2 } },
      facts: [
        metricIs('invocationMs', '>', 19.35),
        metricIs('invocationMs', '<', 19.45),
        metricIs('contextSwitches', '=', 14),
      ],
    },
    {
      question: 'Why would anyone build a hosted system?',
      answer:
        'The host already has device drivers, compilers and debuggers, and its users can keep their existing programs. A new kernel must provide all of these again. Software that adds distribution on top of an ordinary operating system is now called **middleware**, and it is the usual choice.',
    },
    {
      question: 'Does a microkernel always cost only one more context switch?',
      answer:
        'No. Here the file service answers by itself. If it had to ask a disk driver in another process, that request and its reply would add two more messages, each with a context switch. In a monolithic kernel the same request would be a procedure call.',
    },
  ],
  readings: [
    cite('brinchHansen1970', 'It proposes a kernel with little more than processes and messages.'),
    cite('coulourisKernels', 'It weighs microkernels against monolithic kernels.'),
    cite('sel4', 'It makes the present-day case for a microkernel.'),
  ],
}
