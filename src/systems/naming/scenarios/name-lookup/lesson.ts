import {
  answer,
  answerBetween,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const ONE_CLIENT = {
  clients: 1,
  servers: 3,
  moveEverySeconds: 1,
  opens: 10,
  lookupsPerSecond: 4,
  handOver: 'struck',
  hints: 'on',
  hintCheck: 'by-use',
  variety: 1,
  lossPercent: 0,
}
const MOVED = { kind: 'nameHeld', entity: 'F2.manager', where: { entry: 0, isManager: true } }

export const lesson: Lesson = {
  story: [
    step('problem', 'Name resolution', {
      at: { ms: 0 },
      text: 'Client C1 wants to open the file named n0. The name does not say which file server has it, so files can move: **location transparency**.\n\nC1 could ask a central **name server**, N, or ask all the file servers at once.',
      highlight: ['C1', 'File servers', 'N'],
      look: ['C1.client'],
    }),
    step('multicast', 'Only the owner replies', {
      at: { kind: 'nameSought', entity: 'C1.client', where: { method: 'hint' } },
      when: [is('scheme', 'multicast')],
      text: 'C1 multicasts LOOKUP n0 to the file servers. F1 owns n0 and replies FOUND; the others stay silent.\n\nN is not involved.',
      highlight: ['LOOKUP n0', 'FOUND', 'F1: Owns'],
      look: ['C1.client'],
    }),
    step('central', 'The name server replies', {
      at: { kind: 'nameSought', entity: 'C1.client', where: { method: 'hint' } },
      when: [is('scheme', 'central')],
      text: 'Every file server has registered its names with N. C1 sends LOOKUP n0 to N, which replies with the owner, F1.',
      highlight: ['LOOKUP n0', 'FOUND', 'N'],
      look: ['C1.client'],
    }),
    step('cached', 'The client caches the binding', {
      at: { kind: 'nameOpened', entity: 'C1.client', where: { outcome: 'opened' } },
      when: [is('hints', 'on')],
      text: 'C1 sends OPEN to F1, and stores the **binding** n0→F1 in its **name cache**.',
      highlight: ['OPEN n0', 'C1: Cache'],
      look: ['C1.client'],
    }),
    step('hit', 'A cache hit needs no lookup', {
      at: {
        kind: 'nameOpened',
        entity: 'C1.client',
        where: { entry: 0, outcome: 'opened' },
        nth: 2,
      },
      when: [is('hints', 'on')],
      text: 'The next OPEN of n0 goes straight to the cached server. It takes two frames and interrupts no other server.',
      highlight: ['OPEN n0', 'C1: Cache'],
      look: ['C1.client'],
    }),
    step('uncached', 'Without a cache', {
      at: { kind: 'nameOpened', entity: 'C1.client', where: { outcome: 'opened' }, nth: 2 },
      when: [is('hints', 'off')],
      text: 'C1 remembers nothing, so every OPEN needs a LOOKUP first.',
      highlight: ['C1: LOOKUP*', 'C1: Cache'],
      look: ['C1.client'],
    }),
    step('moved', 'The name moves', {
      at: { kind: 'sendClose', entity: 'O.mover/send2', where: { result: 'replied' } },
      text: 'Operator O moves F1’s names to F2 and tells no client. Any cache entry that points to F1 is now **stale**.',
      highlight: ['RELEASE', 'TAKE', 'F2: Owns', 'C1: Cache'],
      look: ['C1.client'],
    }),
    step('predict', 'What does a stale entry cost?', {
      at: { kind: 'sendClose', entity: 'O.mover/send2', where: { result: 'replied' } },
      text: 'F1 keeps no record of where its names went.',
      highlight: ['C1: Cache'],
      look: ['C1.client'],
      ask: 'moved-names',
    }),
    step('old-hint', 'A cache entry is only a hint', {
      at: {
        kind: 'nameOpened',
        entity: 'C1.client',
        where: { outcome: 'opened' },
        after: { kind: 'nameOpened', entity: 'C1.client', where: { outcome: 'hintFailed' } },
      },
      when: [is('hints', 'on'), is('hintCheck', 'by-use')],
      text: 'The server checks every OPEN against its own table, so a stale entry costs time but never opens the wrong file.\n\nSuch an entry is called a **hint**. It needs no invalidation messages.',
      highlight: ['stale hint', 'C1: Cache'],
      look: ['C1.client'],
    }),
    step('n-crashes', 'No single point of failure', {
      at: { kind: 'crash', entity: 'N' },
      when: [is('scheme', 'multicast'), is('dies', 'name-server')],
      text: 'N crashes, and no client notices. With multicast lookup, a name can be resolved whenever the server that owns it can be reached.',
      highlight: ['N', 'File servers'],
      look: ['C1.client'],
    }),
    step('n-crashes-central', 'The name server crashes', {
      at: { kind: 'crash', entity: 'N' },
      when: [is('scheme', 'central'), is('dies', 'name-server')],
      text: 'The only complete table of names is gone. Clients now depend on their caches.',
      highlight: ['N', 'C1: Cache'],
      look: ['C1.client'],
    }),
    step('owner-crashes', 'A file server crashes', {
      at: { kind: 'crash', entity: 'F1' },
      when: [is('dies', 'owner')],
      text: 'Any names that F1 still owns become unavailable, together with their files. Other names are unaffected.',
      highlight: ['F1'],
      look: ['C1.client'],
    }),
    step('end', 'What if clients depend on N?', {
      at: { kind: 'runEnd' },
      text: 'A central name server saves the multicasts.',
      highlight: ['N'],
      look: ['C1.client'],
      ask: 'central',
    }),
  ],
  predictions: [
    {
      id: 'moved-names',
      question: 'C1 opens n0 again, using its stale cache entry. What happens?',
      overrides: { ...ONE_CLIENT, scheme: 'multicast', dies: 'nobody' },
      premise: [
        {
          occurs: {
            kind: 'received',
            entity: 'C1.*',
            where: { receiver: 'F1.manager' },
            after: MOVED,
          },
        },
      ],
      reveal: {
        from: MOVED,
        to: { kind: 'nameOpened', where: { outcome: 'opened' }, after: MOVED },
        highlight: ['NOT HERE', 'LOOKUP n0', 'C1: Cache'],
      },
      metric: 'staleHintExtraFrames',
      choices: [
        answer('F1 opens the file anyway', '=', 0),
        answerBetween('F1 redirects C1 to F2', 1, 3),
        answer('F1 refuses, and C1 looks the name up again', '>', 3),
      ],
      because:
        'F1 replies NOT HERE. C1 drops the entry, multicasts LOOKUP and opens the file at F2. That is four extra frames, paid once.',
    },
    {
      id: 'central',
      question:
        'C1 uses the name server instead of multicast. N crashes, then n0 moves to F3. All file servers are running. Can C1 open n0?',
      overrides: { ...ONE_CLIENT, scheme: 'central', dies: 'name-server' },
      premise: [
        { occurs: { ...MOVED, entity: 'F3.manager', after: { kind: 'crash', entity: 'N' } } },
        { never: { kind: 'crash', entity: 'F*' } },
      ],
      reveal: {
        from: { ...MOVED, entity: 'F3.manager' },
        to: { kind: 'nameOpened', where: { outcome: 'failed' } },
        highlight: ['N', 'NOT HERE', 'LOOKUP n0', 'open fails', 'F3: Owns'],
      },
      metric: 'opensFailed',
      choices: [
        answer('Yes: the file’s server is running', '=', 0),
        answer('No: it cannot find the server', '>', 0),
      ],
      because:
        'C1’s hint is stale, and its LOOKUP to N times out. The file is intact on F3 but cannot be found: the name server is a **single point of failure**.',
    },
  ],
  invariants: ['hint-checked', 'found-while-up', 'lookups-finish'],
  suggestions: [
    { label: 'Crash F1 now', action: 'crash', target: 'F1' },
    {
      label: 'Partition the clients from the servers',
      action: 'cut',
      target: 'cable',
      amount: 150,
    },
    { label: 'Turn off the name cache', set: { hints: 'off' } },
  ],
  outcomes: [
    outcome('No open fails', {
      when: [metricIs('opensFailed', '=', 0)],
      text: 'Every open that a client completes finds a server. Lookups take {metric:lookupFrames} frames in total.',
    }),
    outcome('Some names cannot be resolved', {
      when: [is('scheme', 'multicast')],
      text: 'Failed opens: {metric:opensFailed}. Only an owner answers a LOOKUP, so a client cannot tell a crashed or unreachable server from a name that does not exist.',
      lesson: 'slow-or-dead',
    }),
    outcome('Some names cannot be resolved', {
      when: [],
      text: 'Failed opens: {metric:opensFailed}. Without a valid hint, a client needs both the name server and the file’s own server.',
    }),
  ],
  takeaway: {
    text: 'Multicast finds a name’s owner without a name server. Caching the answer as a hint, checked on use, makes multicasts rare.',
    today:
      'ARP and mDNS on a local network. Across networks, DNS uses replicated name servers and caches.',
    omits:
      'Hierarchical names and crash-safe moves. That a lookup waits for a slow server is our design choice.',
    next: 'host-selection',
  },
  challenges: [
    {
      id: 'single-point-of-failure',
      goal: 'Make at least 50 of the 60 opens fail with one crash.',
      hint: 'Without cached hints, which machine takes part in every open?',
      set: { scheme: 'central', dies: 'nobody', hints: 'off' },
      budget: { faults: 1, actions: ['crash'] },
      metWhen: [metricIs('opensFailed', '>=', 50)],
    },
  ],
}
