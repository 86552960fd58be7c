import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const sent = (nth: number) => ({ kind: 'portSent', nth })
const MOVED = { kind: 'replied', entity: 'S1.nucleus/send1' }
const THIRD = { kind: 'portQueued', nth: 3 }
const LOCATED = { kind: 'portLocated' }
const REDIRECTED = { kind: 'portQueued', entity: 'S2.nucleus', where: { origin: 'sent' } }
const LANES = { lanes: ['C', 'S*'] }
const USE_RPC = { label: 'Use RPC instead', set: { call: 'rpc' } }
const LOSSES = 'The whole run loses {metric:requestsLost} of C’s messages.'
const TWO_SITES = { members: 2 }
const TWO_MESSAGES = { from: sent(1), at: { ms: 20 } }

export const lesson: Lesson = {
  runs: [
    run('taken', 'The queue moves', { overrides: TWO_SITES }),
    run('left', 'The queue stays', { overrides: { ...TWO_SITES, migration: 'left' } }),
    run('broadcast', 'Broadcast mode', { overrides: { addressing: 'broadcast' } }),
    run('functional', 'Functional mode', { overrides: { addressing: 'functional' } }),
    run('associative', 'Associative mode', {
      overrides: { addressing: 'associative', removeAtMs: 30 },
    }),
    run('replaced', 'Functional mode; S1 leaves', {
      seed: 2,
      overrides: { addressing: 'functional', removeAtMs: 30 },
    }),
  ],
  story: [
    step.withoutButtons('locate', 'Clients send to a port', {
      aliases: ['problem'],
      run: 'taken',
      from: sent(1),
      at: { kind: 'portReceived' },
      text: 'In Chorus, a client sends to a **port**, a named message queue. C’s kernel finds port P by multicasting LOCATE, and keeps the answer as a **hint**. The server process behind the port, an **actor**, takes the message m1.',
      note: 'Why send to a port, and not to the process itself? A process’s name is tied to that process, so replacing the server would mean telling every client a new name. A port is a level of indirection: its name stands for the service, and the actor behind it can change. The name does not say where the port is, so the kernel has to search for it.',
      show: LANES,
      ties: [
        { sentence: 'C’s kernel', at: LOCATED, highlight: ['C: Hint'] },
        { sentence: 'The server', at: { kind: 'portReceived' }, highlight: ['S1: Taken'] },
      ],
      keywords: { 'port P': 'port P', LOCATE: 'LOCATE *', m1: 'm1' },
    }),
    step('queue', 'Messages queue at the port', {
      run: 'taken',
      historyFrom: sent(1),
      from: sent(2),
      at: THIRD,
      text: 'Sending is **asynchronous**: S1’s kernel acknowledges each message (not drawn), but C expects no reply from the actor. The actor on S1 is still busy with m1, so m2 and m3 wait in P’s queue.',
      show: LANES,
      ties: [{ sentence: 'The actor on', at: THIRD, highlight: ['S1: Waiting'] }],
      keywords: { m2: 'm2', m3: 'm3' },
      suggestions: [USE_RPC],
    }),
    step('migrate', 'The port migrates with its queue', {
      run: 'taken',
      historyFrom: sent(2),
      from: THIRD,
      at: { kind: 'portReceived', entity: 'S2.*' },
      text: 'To replace the server, S1 sends port P to S2, together with its queue. The port keeps its name, and S2’s actor carries on with m2. C is not told, so its hint is now stale.',
      show: LANES,
      ties: [
        {
          sentence: 'The port keeps',
          at: { kind: 'portReceived', entity: 'S2.*' },
          highlight: ['C: Hint'],
        },
      ],
      keywords: { 'port P': 'port P', m2: 'm2' },
    }),
    step('relocate', 'The stale hint is corrected', {
      run: 'taken',
      from: sent(4),
      at: REDIRECTED,
      text: 'Following its hint, C’s kernel sends m4 to S1, which answers NOT HERE. The kernel locates P again. It resends m4 to S2, and the application notices nothing.',
      note: 'A hint is cached information that may be wrong, and that is checked when it is used. Here the check is free, because the old site knows that it no longer has the port. So a port can move without anyone keeping a list of its clients. Each client pays for one wasted message and one search, and only if it sends again.',
      show: LANES,
      ties: [
        { sentence: 'The kernel', at: { ...LOCATED, nth: 2 }, highlight: ['C: Hint'] },
        { sentence: 'It resends', at: REDIRECTED },
      ],
      keywords: { 'NOT HERE': 'NOT HERE', m4: 'm4' },
    }),
    step('left', 'Migration without the queue', {
      from: sent(2),
      at: THIRD,
      text: 'Chorus can also move a port without its queue. Suppose that P moves to S2 in that way, while m2 and m3 wait.',
      note: 'NOT HERE protects only the messages that arrive after the port has gone. These two arrived before, and the kernel’s acknowledgement meant “queued”, not “handled”. A client that needs to know that its request was carried out must get a reply from the actor itself, and time out if none comes.',
      show: LANES,
      keywords: { m2: 'm2', m3: 'm3' },
      ask: 'left',
      suggestions: [USE_RPC],
    }),
    step.withoutButtons('group', 'Port groups', {
      run: 'broadcast',
      ...TWO_MESSAGES,
      show: LANES,
      text: 'A **port group** G gives one name to the ports of several equivalent servers, here three. In **broadcast mode**, every member gets each message.',
      ties: [{ sentence: 'In **broad', at: THIRD }],
      keywords: { 'port group': 'port in group G' },
    }),
    step.withoutButtons('functional', 'Any one member will do', {
      run: 'functional',
      ...TWO_MESSAGES,
      show: LANES,
      assumes: [is('addressing', 'functional')],
      text: 'In **functional mode**, only one member of G gets each message. C’s kernel picks the first that answers its LOCATE, and sends m1 and m2 there.',
      note: 'Broadcast mode suits a message that every server must see, such as an update of replicated data. Functional mode suits a request that any server can handle. It works only if the members really are equivalent: a server that remembered something about C from m1 could not be replaced by another for m2.',
      ties: [{ sentence: 'C’s kernel', at: LOCATED, highlight: ['C: Hint'] }],
      keywords: { LOCATE: 'LOCATE *', m1: 'm1', m2: 'm2' },
    }),
    step.withoutButtons('removal', 'A member leaves', {
      aliases: ['outlives'],
      from: sent(3),
      at: { kind: 'portDetached' },
      text: 'In another run in functional mode, C’s kernel has picked the port on S1. After m3, that port leaves the group.',
      show: LANES,
      keywords: { leaves: 'leaves G' },
      ask: 'associative',
    }),
    step.withoutButtons('one-site', 'Associative mode names a site', {
      run: 'associative',
      from: sent(4),
      at: { kind: 'portDropped', nth: 2 },
      text: 'In **associative mode**, C asks for G’s member on one particular site, S1. That port has left, as before.\n\nC’s kernel looks for a member on S1, and none answers. S2 and S3 do not qualify, so neither m4 nor m5 is delivered.',
      show: LANES,
      ties: [{ sentence: 'C’s kernel', at: { kind: 'portDropped' } }],
      keywords: { 'none answers': '*unreachable' },
    }),
  ],
  predictions: [
    {
      id: 'left',
      question: 'What becomes of m2 and m3?',
      run: 'left',
      metric: 'requestsLost',
      choices: [
        answer(
          'Both get NOT HERE, and C resends them',
          '=',
          0,
          'NOT HERE answers a message as it arrives, and these two arrived while the port was still on S1.',
        ),
        answer(
          'The actor on S1 still takes m2; m3 is lost',
          '=',
          1,
          'The actor is still busy with m1 when the port leaves, and afterwards it has no port to receive from.',
        ),
        answer('Both are lost, and C never finds out', '=', 2),
      ],
      reveal: {
        to: MOVED,
        ties: [{ sentence: 'S1’s', at: { kind: 'portDropped', nth: 2 } }],
        keywords: { discards: '*discarded' },
      },
      because:
        'S1’s kernel has already accepted them, and now discards them. C expects no reply, so it has no reason to resend them.',
    },
    {
      id: 'associative',
      question: 'What happens to C’s next two messages, m4 and m5?',
      run: 'replaced',
      metric: 'requestsLost',
      choices: [
        answer(
          'Neither can be delivered',
          '=',
          2,
          'C addresses the group, and S1 is only its kernel’s hint, which can be corrected.',
        ),
        answer(
          'Only m5 reaches another member',
          '=',
          1,
          'S1 does not accept m4, but answers NOT HERE, so C’s kernel still has it and resends it.',
        ),
        answer('Both reach another member', '=', 0),
      ],
      reveal: {
        from: sent(4),
        to: { kind: 'portQueued', where: { message: 5 } },
        ties: [{ sentence: 'After NOT', at: { ...LOCATED, nth: 2 }, highlight: ['C: Hint'] }],
        keywords: { 'NOT HERE': 'NOT HERE' },
      },
      because:
        'After NOT HERE, C’s kernel locates another member, and sends both there. S1 still serves what it had queued, so no message is lost.',
    },
  ],
  invariants: ['port-in-one-actor', 'queue-migrates', 'port-messages-handled'],
  suggestions: [
    { label: 'Crash S1 before the move', action: 'crash', target: 'S1', at: { ms: 28 } },
    { label: 'Crash S1 after the move', action: 'crash', target: 'S1', at: { ms: 42 } },
    USE_RPC,
  ],
  outcomes: [
    ...['move failed', 'unreachable'].map((reason) =>
      outcome('A crash loses messages', {
        when: [isNot('addressing', 'associative'), { occurs: { kind: 'crash', entity: 'S*' } }],
        witness: { kind: 'portDropped', where: { reason }, after: { kind: 'crash' } },
        text: `A port and its queue exist only in one site’s memory, and Chorus does not guarantee delivery. ${LOSSES}`,
        figures: ['sequence'],
      }),
    ),
    outcome('The service no longer needs S1', {
      when: [is('addressing', 'port'), metricIs('requestsLost', '=', 0)],
      witness: {
        kind: 'portQueued',
        entity: 'S2.*',
        where: { origin: 'sent' },
        after: { kind: 'crash', entity: 'S1' },
      },
      text: 'P has moved to S2, and C’s messages follow it there. By the end of the run, every one of them is handled.',
      figures: ['sequence'],
    }),
    outcome('With RPC no queue builds up', {
      when: [is('call', 'rpc'), is('addressing', 'port'), metricIs('requestsLost', '=', 0)],
      witness: sent(3),
      text: 'C waits for each RESULT before it sends again, so its messages never wait behind one another.',
      figures: ['sequence'],
      highlight: ['RESULT'],
    }),
  ],
  notes,
  takeaway: {
    title: 'Name the queue, not the server',
    picture: { run: 'taken', from: THIRD, at: REDIRECTED, show: LANES },
    text: 'Clients that address a **port** need not know which server is behind it. Migration replaces a live server, and a **port group** outlives any one of its members.',
    today:
      'A Kubernetes service resembles a port group: clients use one address, while the servers behind it come and go.',
    omits: 'The model omits message bodies, port protection and the propagation of RPC aborts.',
    sources:
      'Ports, migration and the addressing modes follow the later ChorusOS documentation. The messages that locate and move a port, and all times, are our own.',
  },
}
