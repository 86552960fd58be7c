import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'To use a server through plain messages, a programmer must pack each request into bytes, send it, wait, and unpack the reply. That code is tedious, and it must match the server’s code exactly. A **remote procedure call** (RPC) hides it behind an ordinary procedure call. The aim is called **access transparency**: local and remote services are used in the same way.',
  prerequisites:
    'A call by value gives the procedure a copy of an argument. A call by reference gives it the variable’s address, so that it can change the caller’s variable. A client sends a request and is blocked until the reply arrives.',
  readFirst: ['message-exchange'],
  assumptions:
    'The two machines share no memory, and store integers in opposite byte orders. A protocol beneath the stubs retransmits lost packets and filters duplicates. The caller already knows which process to bind to, and it does not touch its variables during a call.',
  history:
    'White’s RFC 707, of 1976, proposed calling procedures across a network. In 1984, Birrell and Nelson described the RPC package that they had built at Xerox PARC. In 1994, Waldo and his colleagues at Sun argued that the difference from a local call should not be hidden, because programmers must allow for latency, separate memories, concurrency and partial failure.',
  questions: [
    {
      question: 'What if the client and the server were built from different signatures?',
      answer:
        'The message contains only bytes, so the server stub would cut them into the wrong arguments. To prevent this, the client sends a hash of its signature when it binds. If S has changed to 16-bit integers, the hashes differ, and the procedure is never called.',
      step: 'unmarshal',
      suggestion: { label: 'Change the exported interface', set: { exported: 'changed' } },
      facts: [
        metricIs('remoteResultState', '=', 'wrong-interface'),
        metricIs('executions', '=', 0),
      ],
    },
    {
      question: 'Why not pass every argument by value?',
      answer:
        'That is simpler, and many RPC systems do it. But then a procedure can affect its caller only through its result. S swaps its own copies, and the caller’s x and y stay as they were, so the procedure would have to be rewritten to return them.',
      step: 'unmarshal',
      suggestion: { label: 'Pass the arguments by value', set: { passing: 'copy' } },
      facts: [
        metricIs('remoteResultState', '=', 'differs-from-local'),
        metricIs('executions', '=', 1),
      ],
    },
    {
      question: 'How would a stub pass a linked list?',
      answer:
        'It would follow the pointers and marshal every element, and the server stub would build a new list at other addresses. The cost grows with the whole list, even if the procedure reads only one element. The stubs in this model do not handle linked structures.',
    },
  ],
  readings: [
    cite('birrell1984', 'It describes stubs and binding as they are still built.'),
    cite('petersonFormats', 'It compares ways to marshal arguments, including that of gRPC.'),
    cite('waldo1994', 'It argues that a remote call must not pretend to be local.'),
  ],
}
