import {
  answer,
  answerBetween,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const USUAL = {
  migration: 'taken',
  addressing: 'port',
  call: 'send',
  members: 3,
  sendsPerSecond: 100,
  messages: 5,
  serviceMs: 30,
  migrateAtMs: 30,
  removeAtMs: 0,
}
const PORT = [is('addressing', 'port')]
const MOVED = { kind: 'replied', entity: 'S1.nucleus/send1' }
const THIRD = { kind: 'portQueued', nth: 3 }
const DONE = { kind: 'portHandled', nth: -1 }

export const lesson: Lesson = {
  story: [
    step('problem', 'Replacing a running server', {
      at: { ms: 0 },
      text: 'How can S1 be replaced while C keeps sending?\n\nIn Chorus a client addresses a **port**, a named message queue, and never the process behind it. That process is called an **actor**.',
      highlight: ['S1'],
    }),
    step('locate', 'The kernel locates the port', {
      at: { kind: 'portLocated' },
      when: [isNot('addressing', 'broadcast')],
      text: 'The name does not say where the port is. C’s kernel multicasts LOCATE and caches the answer as a **hint**.',
      highlight: ['LOCATE*', 'HERE', 'C: Hint'],
    }),
    step('queue', 'Messages queue at the port', {
      at: THIRD,
      when: [...PORT, is('call', 'send')],
      text: 'Sending is asynchronous: C does not wait for the actor. Messages that arrive while the actor is busy stay in P’s queue.',
      highlight: ['m2', 'm3', 'S1: Queue'],
    }),
    step('migrate', 'The port migrates with its queue', {
      at: MOVED,
      when: [...PORT, is('migration', 'taken')],
      text: 'S1 detaches P and sends it to S2, together with any queued messages. The port keeps its name.\n\nC is not told, so its hint is now stale.',
      highlight: ['MIGRATE P*', 'S2', 'C: Hint'],
    }),
    step('relocate', 'The stale hint is corrected', {
      at: { kind: 'portQueued', entity: 'S2.nucleus', where: { origin: 'sent' } },
      when: PORT,
      text: 'S1 answers the next message with NOT HERE. C’s kernel locates P again and resends the message to S2. The application notices nothing.',
      highlight: ['NOT HERE', 'HERE', 'C: Hint'],
    }),
    step('left', 'Migration without the queue', {
      at: DONE,
      text: 'Chorus can also move a port without its messages.',
      highlight: ['S*: Received'],
      ask: 'left',
    }),
    step('group', 'Port groups', {
      at: DONE,
      text: 'A **port group** G gives one name to ports on several equivalent servers.',
      figure: 'group',
      highlight: ['port group G'],
      ask: 'functional',
    }),
    step('removal', 'A member leaves', {
      at: DONE,
      text: 'Associative mode asks for the group’s member on one particular site.',
      figure: 'group',
      highlight: ['port on S1'],
      ask: 'associative',
    }),
  ],
  predictions: [
    {
      id: 'left',
      question: 'P migrates without its queue, which holds m2 and m3. What happens to them?',
      overrides: { ...USUAL, migration: 'left' },
      premise: [metricIs('queueAtMove', '=', 2)],
      metric: 'requestsLost',
      choices: [answer('They are still handled', '=', 0), answerBetween('They are lost', 1, 200)],
      reveal: { from: THIRD, to: MOVED, highlight: ['*discarded', 'MIGRATE P'] },
      because:
        'S1 discards them. An asynchronous send expects no reply, so C never finds out and does not resend them.',
    },
    {
      id: 'functional',
      question:
        'C sends in functional mode: it needs the service, from any server. How many of G’s three members receive each message?',
      overrides: { ...USUAL, addressing: 'functional' },
      premise: [is('members', 3)],
      metric: 'deliveriesPerMessage',
      choices: [answer('One', '=', 1), answer('All three', '=', 3)],
      reveal: { to: { kind: 'portReceived' }, figure: 'sequence', highlight: ['HERE', 'm1'] },
      because:
        'All three answer LOCATE, and C’s kernel picks the first. Only broadcast mode delivers to every member.',
    },
    {
      id: 'associative',
      question:
        'C addresses the member on S1, which then leaves G. What happens to later messages?',
      overrides: { ...USUAL, addressing: 'associative', removeAtMs: 30 },
      premise: [{ occurs: { kind: 'portDetached' } }],
      metric: 'requestsLost',
      choices: [
        answer('Another member gets them', '=', 0),
        answerBetween('They cannot be delivered', 1, 200),
      ],
      reveal: {
        from: THIRD,
        to: { kind: 'portDropped' },
        figure: 'sequence',
        highlight: ['NOT HERE', '*unreachable', 'not in G'],
      },
      because:
        'No member on S1 answers LOCATE. In functional mode, S2 or S3 would have taken over.',
    },
  ],
  invariants: ['port-in-one-actor', 'queue-migrates', 'port-messages-handled'],
  suggestions: [
    { label: 'Crash S1 before the move', action: 'crash', target: 'S1', at: { ms: 28 } },
    { label: 'Crash S1 after the move', action: 'crash', target: 'S1', at: { ms: 42 } },
    { label: 'Broadcast to the group', set: { addressing: 'broadcast' } },
  ],
  outcomes: [
    outcome('Messages are lost', {
      when: [metricIs('requestsLost', '>', 0)],
      text: 'Messages never handled: {metric:requestsLost}. A port and its queue exist only in one site’s memory, and Chorus does not guarantee delivery.',
    }),
    outcome('No message is lost', {
      when: [metricIs('requestsLost', '=', 0)],
      text: 'Every message that C sent was handled by an actor.',
    }),
  ],
  takeaway: {
    text: 'Clients that address a **port** need not know which server is behind it. Migration replaces a live server, and a **port group** outlives any one of its members.',
    today: 'Mach ports in macOS, socket handover in proxies, and Kubernetes services.',
    omits: 'Message bodies, port protection and the propagation of RPC aborts.',
    next: 'eden-ejects',
  },
}
