import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const BINDS = [is('exported', 'same'), isNot('passing', 'reference')]
const RETURNED = { kind: 'rpcEnded' }
const UNMARSHALLED = { kind: 'unmarshalled' }
const SUCCEEDED = { ...RETURNED, where: { outcome: 'ok' } }
const STUBS = { figures: ['stubs'], show: { cards: false } }
const MARSHALLED = { kind: 'marshalled' }
const RESULT_SENT = { kind: 'packetOut', entity: 'A.caller/send2/RESULT.1' }

export const lesson: Lesson = {
  runs: [
    run('call', 'With conversion'),
    run('unconverted', 'Without conversion', { overrides: { conversion: 'off' } }),
    run('aliased', 'swapAdd(x, x)', { overrides: { aliased: 'yes' } }),
    run('reboot', 'The server reboots', {
      interventions: [{ time: 20e6, action: 'reboot', target: 'S' }],
    }),
  ],
  story: [
    step('problem', 'The client calls a stub', {
      aliases: ['signature', 'bind'],
      at: { kind: 'rpcBegun' },
      text: 'The client, A, calls swapAdd, which swaps two integers and returns their sum. But the procedure is on S, which cannot read A’s memory.\n\nSo the client program really calls a **client stub**: a local procedure with the same signature.',
      note: 'The stubs are not written by hand. The programmer writes the procedure’s **signature**, which gives its name and the types of its arguments and result, in an **interface definition language**. A generator produces both stubs from that one description, so they agree on the layout of the message. Neither the caller nor the procedure needs to contain any networking code.',
      ...STUBS,
      highlight: ['client stub'],
      keywords: { 'client stub': 'client stub' },
    }),
    step('unmarshal', 'The call becomes a message', {
      aliases: ['marshal'],
      when: BINDS,
      at: UNMARSHALLED,
      text: 'The client stub **marshals** the arguments: it packs their values into a CALL message.\n\nThe **server stub** unmarshals them and makes an ordinary local call. The procedure works on these copies, a and b.',
      ...STUBS,
      from: MARSHALLED,
      ties: [{ sentence: 'The server stub', at: UNMARSHALLED, highlight: ['server stub'] }],
      keywords: { CALL: '*CALL(*', 'client stub': 'client stub', 'server stub': 'server stub' },
    }),
    step('restore', 'The results are copied back', {
      aliases: ['reference', 'copy'],
      when: [is('exported', 'same'), is('passing', 'copy-restore')],
      at: RETURNED,
      assumes: [is('aliased', 'no')],
      text: 'The procedure swaps its copies.\n\nRESULT carries a, b and their sum.\n\nThe client stub copies a and b into x and y. This **copy-restore** imitates passing by reference, although S never touches A’s memory.',
      note: 'A local call by reference passes the address of x, but that address means nothing in S’s memory. S could send a message to A for every access to x, which would cost a round trip each time. Copy-restore needs only the one CALL and its RESULT. The signature marks each argument as in, out or both, so that it is copied only in the directions in which it is needed.',
      ...STUBS,
      ties: [
        { sentence: 'RESULT carries', at: RESULT_SENT, highlight: ['*RESULT*'] },
        { sentence: 'The client stub', at: RETURNED, highlight: ['client program'] },
      ],
      keywords: { RESULT: '*RESULT*', 'client stub': 'client stub' },
    }),
    step('garbled', 'The stubs must agree on a byte order', {
      aliases: ['mismatch'],
      run: 'unconverted',
      at: UNMARSHALLED,
      text: 'A is **little-endian**: it stores the least significant byte first. S is **big-endian**. If the bytes are copied as they are, 1 arrives as 16,777,216.\n\nSo the stubs convert every integer to an agreed order, here big-endian.',
      note: 'A stores the integer 1 as the bytes 01 00 00 00. S takes the first byte as the most significant, and reads 256 × 256 × 256. The network cannot repair this, because it does not know which bytes are integers and which are text; only the stubs know the types.\n\nWith one agreed format, each kind of machine needs to convert only to and from that format, and not for every other kind.',
      figures: ['arguments'],
      show: { cards: false },
      compare: { run: 'call', from: MARSHALLED, at: UNMARSHALLED, place: 'right' },
      suggestions: [{ label: 'Turn the conversion on', set: { conversion: 'on' } }],
      from: MARSHALLED,
      invariants: [],
      ties: [{ sentence: 'If the bytes', at: UNMARSHALLED }],
      keywords: { '16,777,216': 'big-endian*' },
    }),
    step('alias', 'Is it the same as a local call?', {
      at: { kind: 'rpcBegun' },
      text: 'The caller passes x twice. In a local call, a and b are both x, so “b = a − b” sets x to 0.',
      note: 'The procedure swaps without a temporary variable: a = a + b, then b = a − b, then a = a − b. If a and b are one variable, the second assignment subtracts it from itself.\n\nThe stubs work as designed. Copy-restore is sure to behave like passing by reference only if the procedure has no second way to reach the variable, and nobody else uses it during the call.',
      figures: ['procedure', 'comparison'],
      show: { cards: false },
      ask: 'alias',
    }),
    step('reboot', 'The server can fail on its own', {
      aliases: ['probe'],
      from: { kind: 'rpcBegun' },
      at: { ms: 40 },
      text: 'We have skipped one step. At its first call, the stub **binds**: it learns S’s **exporter id**, which every CALL carries. Here S then reboots, forgets all calls, and takes a new id.',
      note: 'This call is new, so executing it would have done no harm. But S has lost its record of earlier calls, so it cannot tell a new call from a retransmission of one that it executed just before the crash. Refusing every call with the old id keeps **at-most-once** semantics. The caller can bind again, and it has learned that any state which S kept in memory for it is gone.',
      highlight: ['* stub'],
      suggestions: [{ label: 'Turn the binding check off', set: { bindingCheck: 'off' } }],
      ask: 'reboot',
      figures: ['binding'],
      show: { cards: false },
    }),
  ],
  predictions: [
    {
      id: 'alias',
      question: 'What is x after the remote call swapAdd(x, x)?',
      run: 'aliased',
      metric: 'remoteResultState',
      choices: [
        answer(
          'It is 0, as after the local call',
          '=',
          'same-as-local',
          'The CALL carries two values and no addresses, so S cannot know that both came from one variable.',
        ),
        answer(
          'The stub refuses the call',
          '=',
          'reference-refused',
          'The stub does not look for repeated variables; it simply marshals the value of each argument.',
        ),
        answer('It is 1, as before the call', '=', 'differs-from-local'),
      ],
      because:
        'On S, a and b are separate copies, so the procedure swaps 1 with 1.\n\nThe stub restores x to 1. With copy-restore, a and b are no longer **aliases**, two names for one variable.',
      reveal: {
        to: RETURNED,
        ties: [{ sentence: 'The stub', at: RETURNED, highlight: ['x = *'] }],
        keywords: { restores: 'restore' },
      },
    },
    {
      id: 'reboot',
      question:
        'No call may execute twice. A’s next CALL carries the old id. What is the best that S can do?',
      run: 'reboot',
      metric: 'remoteResultState',
      choices: [
        answer(
          'Execute the call',
          '=',
          'same-as-local',
          'The call is new, but S cannot know that, because the reboot has erased its record of earlier calls.',
        ),
        answer('Return an error', '=', 'stale-binding'),
        answer(
          'Stay silent',
          '=',
          'no-answer',
          'That would be safe, but it would only make A keep retransmitting a call that cannot succeed.',
        ),
      ],
      because:
        'S cannot know whether it ran this call before its crash, so it refuses the old id as a **stale binding**.\n\nNo local call could fail in this way.',
      reveal: {
        to: RETURNED,
        ties: [
          { sentence: 'S cannot', at: { kind: 'bindingRefused' }, highlight: ['server stub'] },
          { sentence: 'No local', at: RETURNED, highlight: ['STALE BINDING'] },
        ],
        keywords: { 'stale binding': 'STALE BINDING' },
      },
    },
  ],
  invariants: ['round-trip', 'binding-current'],
  suggestions: [
    { label: 'Pass the arguments by value', set: { passing: 'copy' } },
    {
      label: 'Drop the RESULT',
      when: BINDS,
      action: 'lose',
      target: 'A.caller/send2/RESULT.1',
      at: MARSHALLED,
    },
    { label: 'Change the exported interface', set: { exported: 'changed' } },
  ],
  outcomes: [
    outcome('S refuses a caller with another interface', {
      when: [is('exported', 'changed'), { occurs: { kind: 'bindingRefused' } }],
      witness: RETURNED,
      figures: ['sequence'],
      text: 'BIND carries a hash of the signature. S now expects 16-bit integers where A sends 32, so it refuses instead of misreading the arguments.',
    }),
    outcome('The stubs never notice the loss', {
      when: [metricIs('executions', '=', 1), { never: { kind: 'crash' } }],
      witness: { ...SUCCEEDED, after: { kind: 'lost' } },
      figures: ['sequence'],
      text: 'The transport under the stubs retransmits what is lost and filters duplicates, so the procedure runs once.',
      lesson: 'three-dialects',
    }),
    outcome('Only the sum comes back', {
      when: [is('passing', 'copy')],
      witness: SUCCEEDED,
      ...STUBS,
      text: 'With **call by value**, S swaps its own copies, and x and y are unchanged.',
    }),
    outcome('S reads the values that A sent', {
      when: [
        is('conversion', 'on'),
        is('aliased', 'no'),
        is('calls', 1),
        { never: { kind: 'intervention' } },
      ],
      witness: UNMARSHALLED,
      figures: ['arguments'],
      show: { cards: false },
      text: 'The client stub puts each integer into big-endian order, which is the order that the server stub expects.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Stubs make a message look like a call',
    picture: { run: 'call', at: RETURNED, ...STUBS, highlight: ['* stub'] },
    sources:
      'Stubs, binding and exporter ids follow Birrell and Nelson, “Implementing Remote Procedure Calls” (1984). The stubs are generated from the signature and marshal real bytes. Their cost per byte is an estimate.',
    text: 'Stubs hide the messages and the data formats. They cannot hide that caller and callee have separate memories and fail separately.',
    today: 'gRPC also generates the stubs of both sides from an interface definition.',
    omits:
      'The model has no name service, exceptions or linked data structures. The pictures leave out a third argument, an array that only makes the call larger.',
  },
}
