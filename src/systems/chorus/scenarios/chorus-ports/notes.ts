import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A service must sometimes be moved to another machine, replaced by a new version, or spread over several servers. Its clients keep sending all the while, and nobody has a list of them. If they address a particular process, each such change breaks them. They need a name that outlasts the server behind it.',
  prerequisites:
    'A multicast is one message to a group of machines. Chorus calls a machine a site. A remote procedure call (RPC) is a request whose sender waits for the result.',
  readFirst: ['message-exchange'],
  assumptions:
    'Ports and their queues exist only in memory. The kernels resend lost packets and filter duplicates. A migration is planned, and needs both sites to be up. The old actor hands over its port, but none of its own state, so the new one must be able to serve without it.',
  history:
    'Chorus was a French system, which Rozier and his colleagues described in 1988. Mullender’s survey of that year lists it with V and Amoeba among the important distributed kernels, which were kept small by leaving most services to ordinary processes. Its ports resemble those of Accent, a kernel that Rashid and Robertson described in 1981.',
  questions: [
    {
      question: 'Does migration protect a service against a crash?',
      answer:
        'No. If S1 crashes before the move, the port and its queue vanish with it, and C’s later messages find no port. Surviving a crash takes a port group with a member on another site, and even that does not save the messages in the lost queue.',
      step: 'queue',
      suggestion: {
        label: 'Crash S1 before the move',
        action: 'crash',
        target: 'S1',
        at: { ms: 28 },
      },
      facts: [metricIs('requestsLost', '>=', 4)],
    },
    {
      question: 'Why does S1 not simply forward messages to S2?',
      answer:
        'C would then depend on S1 for as long as it used the port, and S1 could never be switched off. Because C locates the port afresh, S1 can even crash after the move, and no message is lost.',
      step: 'migrate',
      suggestion: {
        label: 'Crash S1 after the move',
        action: 'crash',
        target: 'S1',
        at: { ms: 42 },
      },
      facts: [metricIs('requestsLost', '=', 0), { occurs: { kind: 'crash', entity: 'S1' } }],
    },
  ],
  readings: [
    cite('rozier1988', 'Its designers explain ports and port groups.'),
    cite('coulourisKernels', 'It explains why such kernels leave their services to processes.'),
    cite('kubernetesService', 'It puts a changing set of servers behind one address.'),
  ],
}
