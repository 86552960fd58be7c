import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const FIRST_CALL = { kind: 'siteCallEnded', entity: 'A.client/call1' }
const PROBE = { kind: 'siteCallEnded', entity: 'X.*' }
const STORM_OVER = { ms: 625 }
const FIREWALL = { figures: ['sites'], show: { cards: false } }
const CALL = ['REQUEST', 'CALL', 'RESULT', 'REPLY', 'REFUSED']
const NO_FILTER = { label: 'Turn the inbound filter off', set: { inward: 'off' } }
const STORM = { ...FIREWALL, figures: ['storm'] }
const RULES = { ...FIREWALL, figures: ['rules'] }
const CALLS_AGAIN = { kind: 'siteCallBegan', entity: 'A.client/call2' }
const SECOND_CALL = { ...FIRST_CALL, entity: 'A.client/call2' }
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
      text: 'Gateways G1 and G2 join two sites by a slow line. Site 2 has **published** service 1, so that outsiders such as A may call it. Without a filter, the intruder X can call the private service 2 as well.',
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
      text: 'For this step, both gateways filter the traffic; later steps show how. A broadcasts LOCATE to find service 1. G1 is a **proxy** for it, and answers HERE. It passes A’s REQUEST over the line to G2, in a message of its own, CALL.\n\nG2 calls service 1 on its server S, as a local client would.',
      note: 'A uses the same protocol as for a local server, and need not know that the service is far away. Only the gateways know about the line. Because they handle whole calls, and not just packets, they can see which service is called. The first CALL waits while G1 opens a connection to G2.\n\nA’s retransmissions and probes end at G1, which answers them as a local server would. The gateways use their own timers on the line, so its delay does not make A give up.',
      show: { machines: ['A', 'G1', 'G2', 'S'], messages: ['A: LOCATE', ...CALL] },
      highlight: ['line'],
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
      text: 'The line is the only way into site 2, and it ends at G2. Now only G2 filters. Its **inbound filter** checks each call from outside against its rules. Service 2 is not published. X’s call is therefore denied, and never reaches the server.',
      note: 'The check belongs at G2, because site 2 does not control G1 and cannot trust it.\n\nThe rules list what is allowed, and deny the rest. This is called default deny. If the administrator forgets a service, it stays closed, and its users soon complain. With a list of what is forbidden, a forgotten service would be open, and nobody might notice.',
      ...RULES,
      invariants: ['published-only'],
      ties: [{ sentence: 'X’s call', at: FILTERED, highlight: ['deny the rest'] }],
      keywords: { denied: 'denied' },
    }),
    step('published', 'A second service is published', {
      from: INTRUDES,
      at: INTRUDES,
      text: 'A needs service 2 as well, so site 2 adds it to G2’s rules. The service itself is unchanged. Then X calls again.',
      note: 'Could G2 not admit A alone? It would have only the caller’s name, as G1 reports it, and a machine outside the site can claim any name. To tell A from X, someone must demand proof, such as knowledge of a secret key. A firewall reduces the number of services that an intruder can reach, but those that remain must protect themselves.',
      ...RULES,
      highlight: ['X', 'service 2'],
      ask: 'intruder',
      suggestions: [{ label: 'Make service 2 private again', set: { published: 1 } }],
    }),
    step.withoutButtons('ask-storm', 'A broadcast storm', {
      run: 'storm',
      from: { ms: 420 },
      at: STORM_OVER,
      text: 'Service 2 is private again. The faulty server N sends 100 broadcasts in 200 ms, and G1, which has no filter, passes them on. The slow line cannot keep up, so they wait in G1’s queue. Once the queue is full, further broadcasts are dropped.',
      note: 'The line carries 56 kb/s, so it needs 10 ms for each of these broadcasts, while N sends one every 2 ms. The line can therefore carry only one in five while the storm lasts. The same storm uses less than a tenth of the 10 Mb/s Ethernet in site 1. Traffic that a local network hardly notices can fill a slow line completely.',
      ...STORM,
      ties: [
        { sentence: 'The slow', at: { ms: 450 } },
        { sentence: 'Once', at: { kind: 'broadcastFiltered', where: { outcome: 'dropped' } } },
      ],
      keywords: { broadcasts: '* broadcasts', 'G1’s queue': '* queued' },
    }),
    step.withoutButtons('delayed', 'A call waits behind the storm', {
      run: 'storm',
      from: CALLS_AGAIN,
      at: { ms: 650 },
      text: 'The storm has just ended when A calls service 1 again. Its CALL joins the end of G1’s queue.\n\nThe line needs 10 ms for each broadcast ahead of it, so the CALL will wait for almost 300 ms.',
      note: 'The gaps in the numbers are the broadcasts that G1 dropped. From the moment when the queue was full, it had room for only every fifth. The LOCATE is A’s own: it is a broadcast too, so G1 forwards it, although the proxy has already answered it. The queue treats all frames alike, so A pays for N’s fault.',
      ...FIREWALL,
      figures: ['queue'],
      ties: [{ sentence: 'Its CALL', at: { ms: 645 }, highlight: ['CALL'] }],
      keywords: { CALL: 'CALL' },
    }),
    step('storm', 'The outbound filter', {
      run: 'filtered',
      from: { ms: 420 },
      at: STORM_OVER,
      assumes: [is('outward', 'on')],
      text: 'With an **outbound filter**, G1 blocks every broadcast. The storm stays inside site 1, and the queue stays empty.\n\nClients still find remote services, because the proxy answers for them locally.',
      note: 'This filter belongs at G1, before the line. G2 could discard the broadcasts too, which would protect the machines of site 2. But by then they would have used the line, and A’s call would wait just as long. As more sites are joined, each must keep its broadcasts to itself, or every line would carry those of all sites.',
      ...STORM,
      invariants: ['no-broadcast-outside'],
      ties: [{ sentence: 'The storm', at: { ms: 520 }, highlight: ['G1'] }],
      keywords: { broadcast: '*blocked' },
    }),
    step.withoutButtons('compared', 'The same call, with and without the filter', {
      run: 'storm',
      from: CALLS_AGAIN,
      at: SECOND_CALL,
      compare: { run: 'filtered', from: CALLS_AGAIN, at: SECOND_CALL, place: 'below' },
      text: 'Without the outbound filter, A’s call takes 389 ms, and spends most of that time in G1’s queue.\n\nWith the filter, the line is free, and the same call takes 96 ms.',
      show: { cards: false, machines: ['A', 'G1', 'G2'], messages: CALL, axis: 'time' },
      highlight: ['CALL'],
    }),
  ],
  predictions: [
    {
      id: 'intruder',
      question: 'What happens to X’s call?',
      run: 'published',
      metric: 'executions',
      choices: [
        answer(
          'G2 admits it; the service refuses X',
          '<',
          3,
          'S gets the request from G2, like any local one, and this service does not check who is behind it.',
        ),
        answer(
          'G2 denies it, since X is not A',
          '=',
          3,
          'Site 2 published the service for A’s sake, but G2’s rules name only services, and no callers.',
        ),
        answer('G2 admits it; the service runs it', '>', 3),
      ],
      because:
        'The filter checks which service is called, not who calls it. A published service is open to everyone, and must **authenticate** its clients itself.',
      reveal: {
        to: PROBE,
        ...RULES,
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
  notes,
  takeaway: {
    title: 'Firewalls filter what leaves and what enters',
    picture: { run: 'filtered', at: STORM_OVER, ...FIREWALL },
    sources:
      'The scenario follows Mullender (1988) on private networks behind gateways. The proxies are written from memory of Amoeba’s wide-area gateways. Formats, timers and the workload are invented.',
    text: 'A **firewall** is a gateway that filters traffic. Here G1 keeps broadcasts inside site 1, and G2 lets only calls to published services into site 2. The proxy makes a remote service look local to its clients.',
    today:
      'As a reverse proxy, NGINX also stands in for servers, and passes on only the requests for which it has a rule.',
    omits: 'The model has no authentication, encryption or protocol for publishing services.',
  },
}
