import {
  answer,
  atLeast,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const BINDS = [is('exported', 'same'), isNot('passing', 'reference')]
const CONVERTS = [...BINDS, is('conversion', 'on')]
const USUAL = { conversion: 'on', passing: 'copy-restore', exported: 'same', calls: 1 }

export const lesson: Lesson = {
  story: [
    step('problem', 'Remote procedure call', {
      at: { ms: 0 },
      text: 'A program on A wants to call a procedure on S as if it were local.\n\nBut S cannot read A’s variables, and the two machines even store the bytes of an integer in opposite orders.',
      highlight: ['*: 1 in memory'],
    }),
    step('signature', 'Stubs from a signature', {
      figure: 'signature',
      at: { kind: 'rpcBegun' },
      text: 'A calls swapAdd, which swaps the integers a and b and returns their sum.\n\nIts signature says which values travel each way. Two **stubs** are generated from it: one stands in for the procedure on A, the other for the caller on S.',
      highlight: ['A: Variables', 'S: Exports'],
    }),
    step('reference', 'A reference cannot be sent', {
      at: { kind: 'rpcEnded' },
      when: [is('passing', 'reference')],
      text: 'An address in A’s memory means nothing on S. The stub refuses the signature and sends nothing.',
      highlight: ['A'],
    }),
    step('mismatch', 'The interfaces differ', {
      at: { kind: 'rpcEnded' },
      when: [is('exported', 'changed'), isNot('passing', 'reference')],
      text: 'BIND carries a hash of the signature. S exports a different one and refuses, instead of misreading the arguments.',
      highlight: ['BIND', 'WRONG INTERFACE'],
    }),
    step('bind', 'Binding', {
      at: { kind: 'interfaceBound' },
      when: BINDS,
      text: 'First the client stub **binds**. S confirms that it exports this signature and returns its **exporter id**, which changes whenever the server restarts.\n\nEvery call will carry that id.',
      highlight: ['BIND', 'BOUND', 'A: Bound to'],
    }),
    step('marshal', 'Marshalling', {
      at: { kind: 'marshalled' },
      when: CONVERTS,
      text: 'The client stub **marshals** the arguments into bytes. A is little-endian, but the stub writes the agreed **byte order**: most significant byte first.\n\nA third argument, the array data, starts with its length.',
      figure: 'arguments',
      highlight: ['a', 'b'],
    }),
    step('unmarshal', 'Unmarshalling', {
      at: { kind: 'unmarshalled' },
      when: CONVERTS,
      text: 'The bytes arrive at S. The server stub **unmarshals** them onto its own stack and calls the procedure, which works on these copies.',
      figure: 'arguments',
      highlight: ['S: Stack', 'a', 'b'],
    }),
    step('garbled', '1 arrives as 16,777,216', {
      at: { kind: 'unmarshalled' },
      when: [...BINDS, is('conversion', 'off')],
      text: 'A is little-endian and writes the least significant byte first. S is big-endian and takes it for the most significant.\n\nEvery byte arrived intact, but the values are wrong.',
      figure: 'arguments',
      highlight: ['a', 'S: Stack'],
    }),
    step('probe', 'A long call', {
      at: { kind: 'packetIn', entity: '*/ALIVE.2' },
      when: [...BINDS, atLeast('calleeMs', 400)],
      text: 'A sends PROBE at growing intervals. As long as S answers ALIVE, A keeps waiting, as it would for a local call.',
      highlight: ['PROBE', 'ALIVE'],
    }),
    step('restore', 'Copy-restore', {
      at: { kind: 'rpcEnded' },
      when: [is('exported', 'same'), is('passing', 'copy-restore')],
      text: 'RESULT brings back the sum and the final a and b. The client stub copies them into the caller’s variables and returns.\n\nThis **copy-restore** imitates passing by reference.',
      highlight: ['CALL*', 'RESULT', 'A: Variables'],
    }),
    step('copy', 'Call by value', {
      at: { kind: 'rpcEnded' },
      when: [is('exported', 'same'), is('passing', 'copy')],
      text: 'Only the sum comes back. S swapped its own copies, so x and y are unchanged.',
      highlight: ['RESULT', 'A: Variables'],
    }),
    step('alias', 'Is it the same as a local call?', {
      at: { kind: 'rpcEnded' },
      text: 'The swap is a = a + b; b = a − b; a = a − b.',
      figure: 'comparison',
      ask: 'alias',
    }),
    step('reboot', 'What if the server reboots?', {
      at: { kind: 'rpcEnded' },
      text: 'A local procedure cannot crash without its caller.',
      highlight: ['S'],
      ask: 'reboot',
    }),
  ],
  predictions: [
    {
      id: 'alias',
      question:
        'With x = 1, a local swapAdd(x, x) by reference leaves x = 0. Does the remote call, by copy-restore, do the same?',
      overrides: { ...USUAL, aliased: 'yes' },
      premise: [
        {
          occurs: {
            kind: 'callerVariables',
            where: { moment: 'afterLocal', values: 'x = 0; y = 255; sum = 2' },
          },
        },
      ],
      metric: 'remoteResultState',
      choices: [
        answer('Yes: it runs the same code', '=', 'same-as-local'),
        answer('No: x ends with another value', '=', 'differs-from-local'),
      ],
      because:
        'Locally, a and b are one variable, so b = a − b sets it to 0. On S they are two separate copies, and x stays 1. Copy-restore does not preserve aliasing.',
      reveal: { to: { kind: 'rpcEnded' }, figure: 'comparison', highlight: ['x'] },
    },
    {
      id: 'reboot',
      question:
        'A binds. S reboots and exports the same interface again. Then A calls. What happens?',
      overrides: { ...USUAL, bindingCheck: 'on' },
      interventions: [{ time: 20e6, action: 'reboot', target: 'S' }],
      premise: [{ occurs: { kind: 'interfaceExported', after: { kind: 'interfaceBound' } } }],
      metric: 'executions',
      choices: [answer('S executes the call', '=', 1), answer('S refuses the call', '=', 0)],
      because:
        'The call carries the old exporter id. S cannot know whether it executed this call before the crash, so it refuses the stale binding. The caller must handle an error that no local call has.',
      reveal: {
        to: { kind: 'rpcEnded' },
        highlight: ['STALE BINDING', 'A: Bound to', 'S: Exports'],
      },
    },
  ],
  invariants: ['round-trip', 'binding-current'],
  suggestions: [
    { label: 'Turn byte-order conversion off', set: { conversion: 'off' } },
    {
      label: 'Drop the RESULT',
      when: BINDS,
      action: 'lose',
      target: 'A.caller/send2/RESULT.1',
      at: { kind: 'marshalled' },
    },
    { label: 'Change the exported interface', set: { exported: 'changed' } },
  ],
  outcomes: [
    outcome('The binding is stale', {
      when: [metricIs('staleBindingsRefused', '>', 0)],
      text: 'S restarted with a new **exporter id** and refuses a call that carries the old one.',
    }),
    outcome('The call fails', {
      when: [metricIs('rpcFailures', '>', 0)],
      text: 'The stub returns an error, and the caller’s variables are unchanged.',
      lesson: 'lost-reply',
    }),
    outcome('The call still returns', {
      when: [{ occurs: { kind: 'rpcEnded' } }, metricIs('executions', '=', 1)],
      text: 'The procedure runs once. The transport under the stubs retransmits what is lost and filters duplicates.',
      lesson: 'three-dialects',
    }),
    outcome('The caller is gone', {
      when: [{ never: { kind: 'rpcEnded' } }, { occurs: { kind: 'crash', entity: 'A' } }],
      text: 'A crashed before the call returned, so nobody is waiting for the result.',
      lesson: 'slow-or-dead',
    }),
  ],
  takeaway: {
    text: 'Stubs hide the messages and the data formats. They cannot hide that caller and callee have separate memories and fail separately.',
    today: 'gRPC and Thrift generate stubs from an interface definition.',
    omits: 'A name service for finding the server, exceptions, and linked data structures.',
    next: 'three-dialects',
  },
}
