import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  atMost,
  is,
  type Lesson,
  metricIs,
  type Outcome,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const END = { kind: 'runEnd' }
const CALLED = { kind: 'sendOpen' }
const RELEASED = { kind: 'replyReleased', nth: -1 }
const CALLS = ['SEND', 'REQUEST', 'CALL', 'REPLY', 'RESULT', 'ACK', 'saved']
const CRASH = ['REQUEST', 'REPLY', 'execute', 'restart', 'ENQUIRE', 'STALE', 'timeout']
const resultSent = (copy: number) => ({
  kind: 'packetOut',
  entity: `B1.client/send1/RESULT.${copy}`,
})
const PAIR = { messages: CALLS }
const lose = (label: string, target: string) => ({
  label,
  action: 'lose' as const,
  target,
  at: { ms: 0 },
})
const MOVE = { label: 'Move the service after one call', set: { moveAfter: 1 } }
const AMOEBA = [lose('Drop the first ACK', 'A1.client/send1/ACK.1'), MOVE]
const CEDAR = [lose('Drop the first RESULT', 'B1.client/send1/RESULT.1')]
const UNDISTURBED = { never: { kind: 'intervention' } }
const NO_CRASH = { never: { kind: 'crash' } }
const SECOND_CALL = { kind: 'rpcEnded', where: { call: 2 } }

const replyResent = (client: string, reply: string): Outcome =>
  outcome('The server resends its saved reply', {
    when: [NO_CRASH, metricIs('rpcFailures', '=', 0)],
    witness: {
      kind: 'rpcEnded',
      entity: `${client}.*`,
      after: { kind: 'lost', entity: `${client}.client/send*/${reply}.*` },
    },
    figures: ['sequence'],
    show: { machines: [client.replace('1', '*')], lanes: [client.replace('1', '*')] },
    text: 'Nothing has acknowledged the reply, so the server still has it. The call returns, and is executed only once.',
  })
const RETURNED = { kind: 'rpcEnded' }
const FIRST_RELEASED = { kind: 'replyReleased' }

export const lesson: Lesson = {
  runs: [
    run('lost', 'A reply is lost', {
      overrides: { dialect: 'v', requests: 1 },
      interventions: [{ time: 0, action: 'lose', target: 'V1.client/send1/REPLY.1' }],
    }),
    run('v', 'V', { overrides: { dialect: 'v' } }),
    run('amoeba', 'Amoeba', { overrides: { dialect: 'amoeba' } }),
    run('busy', 'Birrell–Nelson', { overrides: { dialect: 'birrell-nelson' } }),
    run('single', 'Birrell–Nelson, one call', {
      overrides: { dialect: 'birrell-nelson', requests: 1 },
    }),
    run('all', 'All three protocols'),
    run('reboot', 'The server reboots', {
      overrides: { dialect: 'amoeba', requests: 1 },
      interventions: [
        { time: 0, action: 'lose', target: 'A1.client/send1/REPLY.1' },
        { time: 20e6, action: 'reboot', target: 'A2' },
      ],
    }),
  ],
  story: [
    step('problem', 'The server must save its reply', {
      run: 'lost',
      from: CALLED,
      at: RETURNED,
      text: 'A server must not execute a request twice, so it keeps a **saved reply**.\n\nThe REPLY is lost. When the client asks again, the server resends that copy.\n\nWhen may it discard the copy? Three classic systems answer differently.',
      note: 'Why save the whole reply, and not just the request’s number? The number would stop a second execution, but the client would never get its result. The server cannot compute the result again without executing the request again.\n\nA saved reply occupies memory, and a server may have thousands of clients. It would like to discard each reply as soon as it knows that the client has it.',
      show: { ...PAIR, messages: [...CALLS, 'execute', 'timeout', 'duplicate'] },
      suggestions: [lose('Drop the resent REPLY too', 'V1.client/send1/REPLY.2')],
      ties: [
        { sentence: 'The REPLY', at: { kind: 'lost' }, highlight: ['lost'] },
        { sentence: 'When the client', at: { kind: 'duplicate' }, highlight: ['V2: Saved'] },
      ],
      keywords: { 'saved reply': 'saved', REPLY: 'REPLY' },
    }),
    step('v', 'V: no explicit acknowledgement', {
      run: 'v',
      from: CALLED,
      at: { kind: 'rpcEnded', nth: 2 },
      text: 'In Stanford’s V system, a call takes two packets.\n\nThe REPLY is an **implicit acknowledgement** of the SEND.\n\nLikewise, the next SEND acknowledges the REPLY, and frees the saved copy. If none comes, the server never asks, and keeps the copy until a long timeout.',
      note: 'A client is blocked during a call, so it cannot send its next request until the previous call has ended. That request therefore shows that the old reply is no longer needed.\n\nThe timeout must be longer than the time for which a client keeps retransmitting. Otherwise a late copy of the request would find nothing saved, and would be executed again.',
      show: PAIR,
      suggestions: [MOVE],
      ties: [
        { sentence: 'The REPLY', at: RETURNED, highlight: ['REPLY'] },
        { sentence: 'Likewise', at: SECOND_CALL, highlight: ['V2: Saved'] },
      ],
      keywords: { SEND: 'SEND', REPLY: 'REPLY', saved: 'saved' },
    }),
    step('amoeba', 'Amoeba: an explicit acknowledgement', {
      aliases: ['locate', 'cold', 'moved'],
      run: 'amoeba',
      from: CALLED,
      at: RELEASED,
      text: 'In Amsterdam’s Amoeba system, the client acknowledges every REPLY.\n\nThe ACK frees the saved reply after only {metric:serverHoldMs}.\n\nThe price is a third packet for every call.',
      note: 'The ACK is sent after the reply has arrived, so the client does not wait a further round trip. It costs processor time on both machines, and room on the network. In return, the server’s memory for replies depends on how many calls are in progress, and not on how many clients have called recently. That matters most when replies are large.',
      show: PAIR,
      highlight: ['ACK'],
      suggestions: AMOEBA,
      ties: [
        { sentence: 'The ACK', at: FIRST_RELEASED },
        { sentence: 'The price', at: RELEASED, highlight: ['A1: Packets'] },
      ],
      keywords: { ACK: 'ACK', REPLY: 'REPLY', 'saved reply': 'saved' },
    }),
    step('next-call', 'Birrell–Nelson: the next call is the ACK', {
      run: 'busy',
      from: CALLED,
      at: SECOND_CALL,
      text: 'In Birrell and Nelson’s RPC, unlike in V, the server will ask for an acknowledgement if none comes.\n\nThe second CALL proves that the first RESULT arrived, and frees the saved copy.\n\nSo a busy client needs only two packets per call, as in V.',
      show: PAIR,
      suggestions: CEDAR,
      ties: [
        { sentence: 'The second', at: FIRST_RELEASED, highlight: ['CALL'] },
        { sentence: 'So a busy', at: SECOND_CALL, highlight: ['B1: Packets'] },
      ],
      keywords: { CALL: 'CALL', RESULT: 'RESULT', 'saved copy': 'saved' },
    }),
    step('last-call', 'What if no call follows?', {
      from: CALLED,
      at: RETURNED,
      show: PAIR,
      text: 'This Birrell–Nelson client makes only one call, and then does other work.',
      note: 'The protocol is designed for calls that follow each other quickly, and makes that case the cheapest. It pays for the two extra packets only when the client pauses for longer than the server’s timeout, here 100 ms. The client already has its result by then, so they do not delay the call.',
      suggestions: [],
      ask: 'packets',
    }),
    step('compare', 'Packets against server memory', {
      at: END,
      assumes: [
        is('dialect', 'all'),
        is('placement', 'remote'),
        is('serviceMs', 0),
        atMost('messageBytes', 1000),
      ],
      text: 'An explicit acknowledgement costs a packet. Doing without one costs memory, because the reply is saved for longer.\n\nThe last call shows the difference. V keeps its reply for a whole second, and Amoeba hardly at all. Birrell–Nelson pays two more packets than V.',
      figures: ['calls'],
      show: { cards: false },
    }),
    step('crash', 'What if the server crashes?', {
      from: CALLED,
      at: { kind: 'reboot' },
      text: 'The Amoeba server’s reply is lost, and then the server reboots. Its client waits for a whole second before it sends an ENQUIRE about the request.',
      note: 'An acknowledgement tells a machine what the other one has received, but the server keeps that knowledge in memory. After the reboot, it cannot distinguish a request that it executed from one that never arrived. Acknowledgements alone cannot guarantee exactly one execution. All three protocols give **at-most-once** semantics here: a call that returns was executed once, and one that fails was executed once or not at all.',
      // The server’s card and the end of its saved reply would give the answer away.
      show: { cards: false, messages: CRASH },
      highlight: ['lost'],
      suggestions: [],
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'packets',
      question: 'How many packets are sent before the server can free its saved reply?',
      run: 'single',
      metric: 'packetsPerCall',
      choices: [
        answer(
          'Two',
          '=',
          2,
          'Two packets are enough only if a next CALL acknowledges the RESULT, and here none follows.',
        ),
        answer(
          'Three',
          '=',
          3,
          'This client does not send an ACK of its own accord, so the server must first spend a packet to ask for one.',
        ),
        answer('Four', '=', 4),
      ],
      because:
        'The server hears nothing for 100 ms, so it asks by sending its RESULT again.\n\nOnly then does an ACK free the saved reply.',
      reveal: {
        to: RELEASED,
        show: { messages: ['CALL', 'RESULT', 'ACK'] },
        waits: [{ lane: 'B2', from: resultSent(1), to: resultSent(2) }],
        ties: [
          { sentence: 'The server', at: resultSent(2) },
          { sentence: 'Only then', at: RELEASED, highlight: ['ACK', 'B1: Packets'] },
        ],
        keywords: { RESULT: 'RESULT', ACK: 'ACK' },
      },
    },
    {
      id: 'crash',
      question: 'What does the client learn?',
      run: 'reboot',
      metric: 'clientOutcomeState',
      choices: [
        answer(
          'The result, from the saved reply',
          '=',
          'executed',
          'The saved reply was only in the server’s memory, which the reboot has erased.',
        ),
        answer(
          'That it can safely repeat the request',
          '=',
          'surely-not-executed',
          'The server has no record of the request, but after a reboot that does not show that it never executed it.',
        ),
        answer('Nothing about whether the request ran', '=', 'maybe-executed'),
      ],
      because:
        'The saved reply is gone. The call names the server’s previous boot, so it is refused as STALE.\n\nA crash just before execution would look the same.',
      reveal: {
        to: RETURNED,
        show: { cards: false, messages: [...CRASH, 'saved'] },
        ties: [{ sentence: 'The saved', at: RETURNED, highlight: ['STALE'] }],
        keywords: { STALE: 'STALE' },
      },
    },
  ],
  invariants: ['executed-at-most-once', 'replies-released'],
  suggestions: [{ label: 'Pause for two seconds between calls', set: { thinkMs: 2000 } }],
  outcomes: [
    outcome('Amoeba finds the service again', {
      when: [is('moveAfter', 1), is('dialect', 'amoeba'), UNDISTURBED],
      witness: SECOND_CALL,
      figures: ['sequence'],
      text: 'Amoeba addresses a **port**, not a process. The old machine answers NOT-HERE, and the client’s kernel locates the port again.',
    }),
    outcome('The call to the old server fails', {
      when: [is('moveAfter', 1), metricIs('rpcFailures', '>', 0), UNDISTURBED],
      witness: SECOND_CALL,
      figures: ['sequence'],
      text: 'V and Birrell–Nelson address one particular server. When the service moves, the client gets an error and must look it up again.',
    }),
    outcome('The reply is saved for longer', {
      when: [NO_CRASH],
      witness: {
        kind: 'replyReleased',
        entity: 'A1.*',
        after: { kind: 'lost', entity: 'A1.*/ACK.*' },
      },
      figures: ['sequence'],
      show: PAIR,
      text: 'The client already has its reply. The server frees its copy only when a later packet, such as the next REQUEST, shows that.',
    }),
    replyResent('V1', 'REPLY'),
    replyResent('A1', 'REPLY'),
    replyResent('B1', 'RESULT'),
    outcome('No next call acknowledges the reply in time', {
      when: [atLeast('thinkMs', 1100), is('dialect', 'all'), UNDISTURBED],
      witness: END,
      figures: ['calls'],
      show: { cards: false },
      text: 'V saves every reply until its timeout, and Birrell–Nelson needs two more packets for every call. Amoeba’s costs do not change.',
    }),
  ],
  notes,
  takeaway: {
    title: 'What acknowledges the reply?',
    picture: { run: 'all', at: END, figures: ['packets'], show: { cards: false } },
    sources:
      'The protocols follow Cheriton and Zwaenepoel (1983), Birrell and Nelson (1984) and the Amoeba 5.3 source code. Each runs on processors fitted to its own published timings, so their call times are not comparable. Here all three refuse a call that is addressed to a server from before a reboot; V’s paper does not discuss reboots.',
    text: 'The reply acknowledges the request. The server can discard its saved reply after an extra packet, after the next call, or after a timeout. Fewer packets cost more memory.',
    today: 'An NFSv4.1 server also saves a reply until the client’s next request takes its place.',
    omits:
      'The model has no adaptive timers, FLIP network layer or Grapevine name service. The pictures and packet counts leave out the lookup with which each client first finds its server.',
  },
}
