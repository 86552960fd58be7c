import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['message-exchange'], {
    'Interprocess communication': {
      aliases: ['IPC'],
      definition:
        'The exchange of data between processes. In V, a client calls Send and blocks until the server has called Receive and then Reply.',
    },
    'Send-blocked':
      'The state of a process that has called Send and whose message has not been received yet.',
    'Reply-blocked':
      'The state of a process whose message has been received and that is waiting for the reply.',
    'Receive-blocked':
      'The state of a process that has called Receive and is waiting for a message.',
    Kernel: {
      definition:
        'The part of the operating system that runs on every machine and provides processes and communication. In V and Amoeba most other services run as ordinary server processes.',
      local: true,
    },
  }),
  ...taughtIn(['message-exchange', 'lost-reply', 'where-the-millisecond-goes'], {
    'Remote procedure call': {
      aliases: ['RPC'],
      definition:
        'A request to another machine that looks like a procedure call: the client sends the arguments and blocks until the reply brings the result.',
    },
  }),
  ...taughtIn(['message-exchange', 'lost-reply'], {
    Alien:
      'V’s record, in the server’s kernel, of a remote client. It holds the request’s sequence number and later the reply, and so acts as a duplicate filter.',
  }),
  ...taughtIn(['where-the-millisecond-goes'], {
    Latency: 'The time from the start of an operation to its completion.',
    'Round-trip time': {
      aliases: ['RTT'],
      definition: 'The time from sending a message to receiving the response to it.',
    },
    'Context switch':
      'Saving the state of one process and restoring that of another, so that the processor can run it.',
    'Network penalty':
      'The minimum time to move data from one machine’s memory to another’s, with no protocol or process overhead.',
    'Null RPC': 'A remote call that does no work, used to measure the overhead of communication.',
  }),
  ...taughtIn(['lost-reply'], {
    'At-most-once':
      'The guarantee that a request is never executed twice. If the client gets no reply, it may have been executed once or not at all.',
    'At-least-once':
      'The guarantee that a request has been executed one or more times when the reply arrives. It results from retransmitting without filtering duplicates.',
    'Exactly-once': {
      definition:
        'The guarantee that a request takes effect once. Across server crashes it needs retries, and the effect and the record of the request must be stored in one atomic step.',
      local: true,
    },
    Idempotent: {
      aliases: ['idempotence', 'idempotency'],
      definition:
        'Having the same effect whether executed once or many times. Setting a balance is idempotent; adding to it is not.',
    },
    Retransmission: {
      aliases: ['retransmit'],
      definition:
        'Sending a message again because no reply or acknowledgement arrived before the timeout.',
    },
    'Duplicate filter': {
      aliases: ['duplicate table', 'duplicate filtering', 'reply cache'],
      definition:
        'The server’s record of each client’s latest request and its reply. A retransmitted request gets the saved reply and is not executed again.',
    },
    'Two generals problem':
      'The result that two parties cannot be certain of agreeing over a channel that may lose messages: the sender of the last message never knows whether it arrived.',
  }),
  ...taughtIn(['slow-or-dead', 'lost-reply'], {
    Timeout:
      'A limit on how long to wait for a message. Its expiry does not tell whether the message was lost, or the other side is slow or has crashed.',
  }),
  ...taughtIn(['slow-or-dead'], {
    'Failure detector': {
      aliases: ['failure detection'],
      definition:
        'A mechanism that suspects a process of having crashed when it stops responding. Without a bound on delays, it can suspect a process that is only slow.',
    },
    'False suspicion':
      'A failure detector’s report that a process has crashed when it is only slow or unreachable.',
    'FLP impossibility': {
      aliases: ['FLP'],
      definition:
        'The result that no deterministic protocol guarantees consensus if delays are unbounded and one process may crash, because slow and crashed look the same. The lesson shows that ambiguity, not the proof.',
    },
    Rejection: {
      aliases: ['NACK'],
      definition:
        'A kernel’s answer that it cannot deliver a request, for example because the process does not exist. Unlike a timeout, it proves that the request was not executed.',
      local: true,
    },
    Orphan: 'A computation that a server continues although its client has crashed or given up.',
    'Reply-pending':
      'V’s response to a retransmitted request that is still being served. It tells the client’s kernel to keep waiting.',
    Heartbeat: {
      aliases: ['keepalive'],
      definition: 'A periodic message that shows that its sender is still running.',
    },
    'Crash failure':
      'A failure in which a machine halts and loses its volatile memory, but sends no incorrect messages.',
  }),
  ...taughtIn(['page-read'], {
    Piggybacking: {
      aliases: ['piggyback', 'piggybacked'],
      definition: 'Carrying data or an acknowledgement in a packet that has to be sent anyway.',
    },
  }),
  ...taughtIn(['page-read', 'program-load'], {
    Segment: {
      definition:
        'In V, a region of the client’s memory that the server may read or write while the client waits for the reply.',
      local: true,
    },
  }),
  ...taughtIn(['program-load'], {
    'Stop-and-wait':
      'A transfer protocol in which the sender waits for each packet’s acknowledgement before it sends the next.',
    'Blast protocol': {
      aliases: ['blast'],
      definition:
        'A transfer protocol in which the sender transmits all packets without waiting for acknowledgements, and the receiver acknowledges them together.',
    },
    'Selective retransmission': {
      aliases: ['selective repeat'],
      definition: 'Retransmitting only the packets that the receiver reports missing.',
    },
    'Go-back-N': 'Retransmitting the first missing packet and every packet after it.',
    'Sliding window':
      'A transfer protocol that allows a limited number of packets to be unacknowledged at a time.',
    'Flow control': 'Limiting a sender’s rate to what the receiver can accept.',
    Acknowledgement: {
      aliases: ['ACK'],
      definition: 'A message that confirms the receipt of another.',
      local: true,
    },
    'Cumulative acknowledgement': {
      aliases: ['cumulative'],
      local: true,
      definition: 'An acknowledgement that confirms every packet before the one that it names.',
    },
  }),
]
