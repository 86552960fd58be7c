import {
  answer,
  atLeast,
  atMost,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const PLAIN = [is('placement', 'remote'), is('messageBytes', 4), is('serviceMs', 0)]
const V = [isNot('dialect', 'amoeba'), isNot('dialect', 'birrell-nelson'), ...PLAIN]
const AMOEBA = [isNot('dialect', 'v'), isNot('dialect', 'birrell-nelson'), ...PLAIN]
const CEDAR = [isNot('dialect', 'v'), isNot('dialect', 'amoeba'), ...PLAIN, is('moveAfter', 0)]
const ONE_CALL = {
  dialect: 'amoeba',
  requests: 1,
  messageBytes: 4,
  serviceMs: 0,
  moveAfter: 0,
  placement: 'remote',
}

export const lesson: Lesson = {
  story: [
    step('problem', 'Request/response protocols', {
      at: { ms: 0 },
      text: 'A reply can be lost, so the server must save it to send it again. When may it discard the copy?\n\nV, Amoeba and Birrell–Nelson RPC answer differently. The client and server programs are the same under all three.',
      highlight: ['*: Saved'],
    }),
    step('v', 'V: two packets', {
      at: { kind: 'rpcEnded', entity: 'V1.*' },
      when: V,
      text: 'Having found the server with GETPID, V1 needs only SEND and REPLY. The reply is an **implicit acknowledgement** of the request.\n\nNothing acknowledges the reply, so V2 saves it until the next request or a timeout.',
      highlight: ['SEND', 'REPLY', 'V2: Saved'],
    }),
    step('locate', 'Amoeba: locate the service', {
      at: { kind: 'portCached' },
      when: [...AMOEBA, is('portCache', 'on')],
      text: 'An Amoeba client names a service by its port, wherever that runs. A1 broadcasts LOCATE, and A2 answers HEREIS.\n\nA1 keeps the answer in its **port cache** for later calls.',
      highlight: ['LOCATE', 'HEREIS', 'A1: Cache'],
    }),
    step('amoeba', 'Amoeba: three packets', {
      at: { kind: 'replyReleased', entity: 'A1.*' },
      when: AMOEBA,
      text: 'After REQUEST and REPLY comes an explicit ACK. The server thread stays blocked until then, so its own buffer serves as the saved reply.\n\nThe third packet frees A2 almost at once.',
      highlight: ['REQUEST', 'A2: REPLY', 'ACK'],
    }),
    step('next-call', 'Birrell–Nelson: the next call acknowledges', {
      at: { kind: 'replyReleased', entity: 'B1.*' },
      when: [...CEDAR, atLeast('requests', 2), atMost('thinkMs', 90)],
      text: 'RESULT acknowledges CALL. B1 makes one call at a time, so its next CALL proves that the result arrived, and B2 frees it.\n\nA busy client needs two packets per call.',
      highlight: ['CALL', 'RESULT', 'B2: saved'],
    }),
    step('last-call', 'When no call follows', {
      at: { kind: 'replyReleased', entity: 'B1.*', nth: -1 },
      when: CEDAR,
      text: 'B2 times out and retransmits the last RESULT (dashed). B1 answers with an explicit ACK.\n\nThe extra packets are sent only when the client is idle anyway.',
      highlight: ['RESULT', 'ACK'],
    }),
    step('compare', 'Packets against server memory', {
      at: { kind: 'runEnd' },
      text: 'An acknowledgement costs a packet. Doing without one costs memory, because the server must save the reply for longer.\n\nEach protocol runs on different processors here, so compare the call times with care.',
      figure: 'calls',
      highlight: ['Packets', 'Reply saved for'],
    }),
    step('cold', 'What if the service moves?', {
      at: { kind: 'runEnd' },
      text: 'A cached location can become stale.',
      ask: 'moved',
    }),
    step('crash', 'What if the server crashes?', {
      at: { kind: 'runEnd' },
      text: 'A saved reply exists only in memory.',
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'moved',
      question:
        'After one call, the Amoeba service moves from A2 to A3. The client’s port cache still says A2. What happens to its second call?',
      overrides: { ...ONE_CALL, requests: 2, moveAfter: 1, thinkMs: 50, portCache: 'on' },
      premise: [{ occurs: { kind: 'portListening', entity: 'A3.*' } }],
      metric: 'rpcFailures',
      choices: [
        answer('It fails, and the program must look the service up again', '=', 1),
        answer('It succeeds, and the program notices nothing', '=', 0),
      ],
      because:
        'A2 answers NOT-HERE, which proves that it executed nothing. The kernel can safely locate the port again and send the request to A3. V and Birrell–Nelson address a process, so their call fails.',
      reveal: {
        from: { kind: 'rpcBegun', nth: 2 },
        to: { kind: 'runEnd' },
        highlight: ['NOT-HERE', 'HEREIS', 'A1: Cache'],
      },
    },
    {
      id: 'crash',
      question:
        'The Amoeba server executes a request, its reply is lost, and it reboots. What does the client learn?',
      overrides: ONE_CALL,
      interventions: [
        { time: 0, action: 'lose', target: 'A1.client/send1/REPLY.1' },
        { time: 20e6, action: 'reboot', target: 'A2' },
      ],
      premise: [{ occurs: { kind: 'reboot', entity: 'A2', after: { kind: 'executed' } } }],
      metric: 'clientOutcomeState',
      choices: [
        answer('The request was executed', '=', 'executed'),
        answer('The request was not executed', '=', 'surely-not-executed'),
        answer('It may or may not have been executed', '=', 'maybe-executed'),
      ],
      because:
        'A2 has lost all record of the call and answers STALE. A crash just before execution would look the same. All three protocols give **at-most-once** execution; the third packet does not make it exactly-once.',
      reveal: { to: { kind: 'rpcEnded' }, highlight: ['lost', 'ENQUIRE', 'STALE'] },
    },
  ],
  invariants: ['executed-at-most-once', 'replies-released'],
  suggestions: [
    {
      label: 'Drop Amoeba’s first ACK',
      when: AMOEBA,
      action: 'lose',
      target: 'A1.client/send1/ACK.1',
      at: { kind: 'rpcBegun', entity: 'A1.*' },
    },
    {
      label: 'Drop the first RESULT',
      when: CEDAR,
      action: 'lose',
      target: 'B1.client/send1/RESULT.1',
      at: { kind: 'rpcBegun', entity: 'B1.*' },
    },
    { label: 'Send 8 KB requests', set: { messageBytes: 8192 } },
  ],
  outcomes: [
    outcome('A call fails', {
      when: [metricIs('rpcFailures', '>', 0)],
      text: 'A client gets an error instead of a reply. Unless the server was not found, it cannot tell whether the request was executed.',
      lesson: 'lost-reply',
    }),
    outcome('The server gives up on its client', {
      when: [{ occurs: { kind: 'replyReleased', where: { reason: 'client silent' } } }],
      text: 'No acknowledgement arrives. After ten retries the server frees the saved reply anyway.',
    }),
    outcome('The protocol masks the loss', {
      when: [
        { occurs: { kind: 'lost' } },
        { never: { kind: 'crash' } },
        metricIs('executions', '=', 1),
      ],
      text: 'No call fails, and none is executed twice: the server recognises a repeated request by its sequence number.',
    }),
    outcome('No client sees an error', {
      when: [metricIs('executions', '<=', 1)],
      text: 'Every call that returns succeeds, and none is executed twice.',
    }),
  ],
  takeaway: {
    text: 'The reply acknowledges the request. What acknowledges the reply is a trade-off: an extra packet, the next call, or nothing, if the server saves it until a timeout.',
    today:
      'NFS servers keep a reply cache. In NFSv4.1 the next request on a session slot frees the previous reply.',
    omits: 'Adaptive timers, Amoeba’s FLIP network layer, and the Grapevine name service.',
    next: 'secure-rpc',
  },
}
