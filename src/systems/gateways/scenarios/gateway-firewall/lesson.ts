import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const FIRST_CALL = { kind: 'siteCallEnded', entity: 'A.client/call1' }
const PROBE = { kind: 'siteCallEnded', entity: 'X.*' }
const STORM_OVER = { ms: 625 }
const FIREWALL = { figures: ['sites'], show: { cards: false } }
const CALL = ['REQUEST', 'CALL', 'RESULT', 'REPLY', 'REFUSED']
const NO_FILTER = { label: 'Turn the inbound filter off', set: { inward: 'off' } }
const STORM = { ...FIREWALL, figures: ['storm'] }
const INTRUDES = { kind: 'siteCallBegan', entity: 'X.*' }
const FILTERED = { kind: 'siteCallFiltered', entity: 'X.*' }
const EXECUTED = { kind: 'siteCallExecuted' }

export const lesson: Lesson = {
  runs: [
    run('open', 'No filters', { overrides: { outward: 'off', inward: 'off' } }),
    run('filtered', 'Both filters'),
    run('published', 'Service 2 is published', { overrides: { outward: 'off', published: 2 } }),
    run('storm', 'No outbound filter', { overrides: { outward: 'off' } }),
  ],
  story: [
    step('problem', 'Gateways that pass everything', {
      aliases: ['intrusion'],
      run: 'open',
      from: { kind: 'siteCallBegan' },
      at: PROBE,
      text: 'Gateways G1 and G2 join two sites. Site 2 has **published** service 1 for outsiders such as A. Without a filter, the intruder X can call the private service 2 as well.',
      ...FIREWALL,
      invariants: ['published-only'],
      ties: [
        { sentence: 'Site 2', at: EXECUTED, highlight: ['service 1'] },
        { sentence: 'Without', at: { ...EXECUTED, entity: 'X.*' }, highlight: ['service 2'] },
      ],
      keywords: { 'service 1': 'to service 1', 'service 2': 'to service 2' },
      suggestions: [{ label: 'Turn the inbound filter on', set: { inward: 'on' } }],
    }),
    step('proxy', 'A proxy stands in for the server', {
      aliases: ['admitted', 'ask-reboot', 'reboot'],
      run: 'filtered',
      from: { kind: 'siteCallBegan' },
      at: FIRST_CALL,
      text: 'A broadcasts LOCATE to find service 1. G1 is a **proxy** for it: G1 answers HERE, takes the REQUEST and sends a CALL over the line.\n\nG2 calls service 1 on its server S, as a local client would. Every call from outside therefore passes through G2.',
      show: { cards: false, machines: ['A', 'G1', 'G2', 'S'], messages: ['A: LOCATE', ...CALL] },
      ties: [
        { sentence: 'G1 is', at: { kind: 'received', entity: 'A.*' } },
        { sentence: 'G2 calls', at: EXECUTED },
      ],
      keywords: { LOCATE: 'LOCATE', HERE: 'HERE', REQUEST: 'REQUEST', CALL: 'CALL' },
      suggestions: [{ label: 'Crash G1', action: 'crash', target: 'G1', at: FIRST_CALL }],
    }),
    step('denied', 'The inbound filter', {
      run: 'storm',
      from: INTRUDES,
      at: PROBE,
      text: 'With an **inbound filter**, G2 admits calls to published services only. X’s call is denied, and never reaches service 2. The check belongs at G2, because a site cannot trust another site’s gateway.',
      ...FIREWALL,
      invariants: ['published-only'],
      ties: [{ sentence: 'X’s call', at: FILTERED, highlight: ['G2'] }],
      keywords: { denied: 'denied' },
    }),
    step('published', 'What does the filter check?', {
      from: INTRUDES,
      at: INTRUDES,
      text: 'Site 2 publishes service 2 as well, because A needs it. G2’s filter is on, and X calls again.',
      ...FIREWALL,
      highlight: ['X', 'service 2'],
      ask: 'intruder',
      suggestions: [{ label: 'Make service 2 private again', set: { published: 1 } }],
    }),
    step.withoutButtons('ask-storm', 'A broadcast storm', {
      run: 'storm',
      from: { ms: 420 },
      at: STORM_OVER,
      text: 'The faulty server N sends 100 broadcasts in 200 ms, and G1 passes them on. The slow line cannot keep up, so they are queued at G1. Once the queue is full, more are dropped. A filter at G2 would come too late: the line is already occupied.',
      ...STORM,
      ties: [
        { sentence: 'The slow', at: { ms: 450 } },
        { sentence: 'Once', at: { kind: 'broadcastFiltered', where: { outcome: 'dropped' } } },
      ],
      keywords: { broadcasts: '* broadcasts', dropped: '* dropped' },
    }),
    step('storm', 'The outbound filter', {
      run: 'filtered',
      from: { ms: 420 },
      at: STORM_OVER,
      text: 'With an **outbound filter**, G1 blocks every broadcast. The storm stays inside site 1, and the line is free for calls.\n\nClients still find remote services, because the proxy answers for them locally.',
      ...STORM,
      invariants: ['no-broadcast-outside'],
      ties: [{ sentence: 'The storm', at: { ms: 520 }, highlight: ['G1'] }],
      keywords: { broadcast: '*blocked' },
    }),
  ],
  predictions: [
    {
      id: 'intruder',
      question: 'What happens to X’s call?',
      run: 'published',
      metric: 'executions',
      choices: [
        answer('G1 stops it, since X is in site 1', '<', 3),
        answer('G2 denies it, since X is not A', '=', 3),
        answer('G2 admits it, and the service runs', '>', 3),
      ],
      because:
        'The filter checks which service is called, not who calls it. A published service is open to everyone, and must **authenticate** its clients itself.',
      reveal: {
        to: PROBE,
        ties: [{ sentence: 'The filter', at: FILTERED }],
        keywords: { 'which service': 'to service 2' },
        invariants: [],
      },
    },
  ],
  invariants: ['no-broadcast-outside', 'published-only', 'at-most-once-end-to-end'],
  suggestions: [NO_FILTER],
  outcomes: [
    outcome('Local work continues', {
      when: [{ never: { kind: 'reboot' } }],
      witness: {
        kind: 'siteCallEnded',
        entity: 'A.local/*',
        where: { outcome: 'ok' },
        after: { kind: 'crash', entity: 'G*' },
      },
      text: 'With a gateway down, no call can cross between the sites. A’s call to the local server N still succeeds.',
      ...FIREWALL,
      highlight: ['N'],
    }),
    outcome('The intruder gets in', {
      when: [metricIs('intrusionsDelivered', '>', 0)],
      witness: { kind: 'siteCallExecuted', entity: 'X.*' },
      text: 'G2 admits X’s call, and to S it looks like any local request.',
      ...FIREWALL,
      highlight: ['X', 'service 2'],
    }),
    outcome('G2 denies the intruder’s call', {
      when: [is('outward', 'off')],
      witness: { kind: 'siteCallFiltered', entity: 'X.*', where: { outcome: 'denied' } },
      text: 'Service 2 is not published, so the call goes no further than the entrance to site 2.',
      ...FIREWALL,
      highlight: ['G2'],
    }),
  ],
  takeaway: {
    title: 'A firewall filters in both directions',
    picture: { run: 'filtered', at: STORM_OVER, ...FIREWALL },
    sources:
      'The scenario follows Mullender (1988) on private networks behind gateways. The proxies are written from memory of Amoeba’s wide-area gateways. Formats, timers and the workload are invented.',
    text: 'Broadcasts stay inside, and only calls to published services get in. The proxy makes a remote service look local to its clients.',
    today: 'Reverse proxies, API gateways and default-deny security groups.',
    omits: 'The model has no authentication, encryption or protocol for publishing services.',
    next: 'protocol-conversion',
  },
}
