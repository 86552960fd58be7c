import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A remote call is meant to behave like a local one, which executes exactly once. But the network can lose messages, and the server can crash while its client keeps running. For an operation such as a payment, both a missing execution and an extra one are errors. The **call semantics** of an RPC system say what the caller may assume about the number of executions.',
  prerequisites:
    'A client sends a request, and is blocked until the reply arrives. Its kernel starts a timer, and retransmits the request if the timer expires. A crash erases a machine’s memory, but not its disk.',
  readFirst: ['message-exchange'],
  assumptions:
    'Messages may be lost, duplicated or late, and S may crash and restart. The client has one call outstanding at a time, and gives up after five retransmissions. At-most-once semantics depends on a limit to the delay: no copy of a request may arrive after S has discarded its filter entry.',
  history:
    'Cheriton and Zwaenepoel’s V kernel of 1983 carried the file accesses of workstations without disks, so its calls had to be both reliable and cheap. It used no separate transport protocol. The client’s kernel retransmitted the request, and the server’s kernel compared sequence numbers and kept the reply for a while, as in this lesson.',
  questions: [
    {
      question: 'How long must S keep a filter entry?',
      answer:
        'It must keep it for as long as a copy of the request can still arrive, which is the time that A spends retrying plus the longest delay in the network. If S keeps it for only 50 ms, it is gone when A retransmits after 100 ms, and S executes the request again.',
      step: 'duplicate',
      suggestion: { label: 'Keep the entry for only 50 ms', set: { alienRetentionMs: 50 } },
      facts: [metricIs('executions', '=', 2)],
    },
    {
      question: 'Why not make every request idempotent, and do without the filter?',
      answer:
        'Where that is possible, it is the simpler design. “Set the balance to 105” can be executed twice, and the balance is still 105. But the client must first read the balance, and if another client changes it in between, that change is overwritten. Some operations, such as printing a cheque, have no natural idempotent form.',
      step: 'lost',
      suggestion: { label: 'Make the request idempotent', set: { operation: 'idempotent' } },
      facts: [metricIs('executions', '=', 2), metricIs('sendFailures', '=', 0)],
    },
    {
      question: 'Would TCP not solve this?',
      answer:
        'TCP retransmits lost data and removes duplicates within one connection. If the connection breaks before the reply arrives, the client still does not know whether its request was executed. A retry on a new connection is new data to TCP, so the application needs its own request numbers.',
    },
  ],
  readings: [
    cite('cheriton1983', 'Section 3.2 has this duplicate filter.'),
    cite('coulourisRequestReply', 'It goes through lost requests, lost replies and duplicates.'),
    cite('stripeIdempotency', 'It shows how a payment can be retried safely.'),
  ],
}
