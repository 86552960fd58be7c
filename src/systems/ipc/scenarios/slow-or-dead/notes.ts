import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A client that hears nothing from its server must decide when to stop waiting. If it gives up early, it abandons a server that was only busy. If it waits for a long time, a real crash holds it up for just as long. The server has the opposite problem, because it may be working for a client that no longer exists.',
  prerequisites:
    'A client retransmits its request when a timer expires. The server’s duplicate filter recognizes the copies by their sequence number. A partition is a network failure that separates machines which are still running.',
  readFirst: ['lost-reply'],
  assumptions:
    'A machine may crash and restart, and the network may lose messages or be partitioned. A does not know how long the job will take; the difficulty comes from that, and from the unreliable network. A job takes effect at one instant, halfway through. A machine’s boot number survives a crash, and rises with each restart.',
  history:
    'In the V kernel, which Cheriton and Zwaenepoel described in 1983, a client’s kernel retransmitted whenever a reply was overdue, even if the server was simply still working. The server’s kernel answered such a copy with a reply-pending packet. A Send timed out only after a fixed number of retransmissions had brought neither a reply nor such a packet. Chandra and Toueg’s paper of 1996 gives the theory of such unreliable failure detectors.',
  questions: [
    {
      question: 'Why not simply allow more retries?',
      answer:
        'With ten retries, A will wait for up to 1.1 s, so the job of 800 ms succeeds. But every real crash now takes about a second to detect, and a job of two seconds would still fail. The number of retries only trades false suspicions against the time to detect a crash.',
      step: 'begun',
      suggestion: { label: 'Allow ten retries', set: { retriesMax: 10 } },
      facts: [metricIs('clientOutcomeState', '=', 'executed'), metricIs('falseSuspicions', '=', 0)],
    },
    {
      question: 'Do heartbeats rule out false suspicions?',
      answer:
        'No. They travel over the same network as everything else. If S is cut off during the job, its heartbeats stop arriving and A gives up, although S is running.',
      step: 'pending',
      suggestion: {
        label: 'Isolate S during the job',
        action: 'isolate',
        target: 'S',
        at: { ms: 150 },
      },
      facts: [metricIs('falseSuspicions', '=', 1), { never: { kind: 'crash' } }],
    },
    {
      question: 'What use is a failure detector that can be wrong?',
      answer:
        'It lets a system move on, for example by trying another server. The system must be designed so that a false suspicion costs only time. If a backup takes over from a suspected server, for instance, something must stop the old server from making further changes, because it may still be running.',
    },
  ],
  readings: [
    cite('chandra1996', 'It shows what can be built on suspicions that may be wrong.'),
    cite(
      'kleppmannTrouble',
      'It explains why real delays have no bound, and how to choose a timeout.',
    ),
    cite('grpcDeadlines', 'It says what the client and the server do when time runs out.'),
  ],
}
