import {
  answer,
  answerBetween,
  atLeast,
  atMost,
  defaultsOf,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { FAILURES } from '../shared.ts'
import { parameters } from './parameters.ts'

const DEFAULTS = defaultsOf(parameters)
const FIRST_CALL = { kind: 'siteCallEnded', entity: 'A.client/call1' }
const PROBE = { kind: 'siteCallEnded', entity: 'X.*' }
const PRIVATE = atMost('published', 1)
const INTRUDER = is('intruder', 'on')
const STORM = atLeast('stormPerSecond', 10)

export const lesson: Lesson = {
  story: [
    step('problem', 'Firewalls', {
      at: { ms: 0 },
      text: 'Two sites share a slow line. Server S offers four services, but only the **published** ones are meant for outsiders.\n\nGateways G1 and G2 must pass those calls and nothing else.',
      figure: 'topology',
      highlight: ['G1', 'G2', 'Published'],
    }),
    step('proxy', 'A proxy stands in for the server', {
      at: { kind: 'received', entity: 'A.client/*' },
      text: 'A broadcasts LOCATE to find service 1. A **proxy** on G1 answers HERE, so A sends its REQUEST to G1 as if the server were local.',
      highlight: ['LOCATE', 'HERE', 'REQUEST'],
    }),
    step('admitted', 'The far gateway repeats the request', {
      at: FIRST_CALL,
      when: [atLeast('published', 1)],
      text: 'G1 sends the CALL over the line. Service 1 is published, so G2 **admits** it and calls S as a local client. The RESULT returns the same way.',
      highlight: ['CALL', '*admitted', 'execute', 'RESULT'],
    }),
    step('denied', 'The inbound filter', {
      at: PROBE,
      when: [INTRUDER, is('inward', 'on'), PRIVATE],
      text: 'Intruder X calls service 2, which is not published. G2 **denies** the call, and S never sees it.\n\nThe check belongs at G2, because a site cannot trust another site’s gateway.',
      highlight: ['X', '*denied', 'Published'],
    }),
    step('intrusion', 'The intruder gets in', {
      at: PROBE,
      when: [INTRUDER, is('inward', 'off'), PRIVATE],
      text: 'G2 admits X’s call to service 2, which is not published. To S it looks like any local request.',
      highlight: ['X', '*admitted', 'execute'],
    }),
    step('published', 'A published service is open to everyone', {
      at: PROBE,
      when: [INTRUDER, atLeast('published', 2)],
      text: 'Service 2 is published, so G2 admits X’s call too. The filter checks which service is called, not who calls it.',
      highlight: ['X', '*admitted', 'Published'],
    }),
    step('storm', 'The outbound filter', {
      at: { ms: 615 },
      when: [is('outward', 'on'), STORM],
      text: 'A fault on N causes a **broadcast storm**. G1 blocks every broadcast, as it did each LOCATE, so the line and the other site are unaffected.',
      highlight: ['BROADCAST', 'G1: Blocked'],
    }),
    step('ask-storm', 'What if G1 forwards broadcasts?', {
      at: { ms: 620 },
      text: 'One broadcast occupies the line for 10 ms.',
      highlight: ['wan'],
      ask: 'storm',
    }),
    step('ask-reboot', 'What if a gateway reboots?', {
      at: { ms: 620 },
      text: 'Gateways keep calls only in memory, and S sees each request from G2 as new.',
      highlight: ['G2'],
      ask: 'reboot',
    }),
  ],
  predictions: [
    {
      id: 'storm',
      question: 'N sends 100 broadcasts in 200 ms, and the filter is off. How many cross the line?',
      overrides: { ...DEFAULTS, outward: 'off' },
      premise: [is('outward', 'off'), is('stormPerSecond', 500), is('stormMs', 200)],
      metric: 'wanBroadcasts',
      choices: [
        answer('None', '=', 0),
        answerBetween('Some: the line is saturated', 1, 99),
        answer('All of them', '>=', 100),
      ],
      because:
        'The storm is five times what the line can carry. G1’s queue fills and overflows, and real calls wait behind it.',
      reveal: {
        from: { ms: 610 },
        to: { ms: 630 },
        figure: 'topology',
        highlight: ['G1: Forwarded', 'G1: Dropped'],
      },
    },
    {
      id: 'reboot',
      question:
        'G2 reboots while S executes A’s call, and G1 repeats the call on a new circuit. How often does S execute it?',
      overrides: { ...DEFAULTS, intruder: 'off', stormPerSecond: 0, onReset: 'retry' },
      interventions: [{ time: 95e6, action: 'reboot', target: 'G2' }],
      premise: [
        is('onReset', 'retry'),
        { occurs: { kind: 'reboot', after: { kind: 'siteCallExecuted' } } },
      ],
      metric: 'duplicateExecutions',
      choices: [answer('Once: every hop filters duplicates', '=', 0), answer('Twice', '>', 0)],
      because:
        'No hop saw a duplicate, yet S executed the call twice. To keep at-most-once **end to end**, G1 must report an error instead, as it does by default.',
      reveal: {
        from: { kind: 'siteCallFiltered' },
        to: { kind: 'siteCallExecuted', entity: 'A.client/call1', nth: 2 },
        highlight: ['execute', 'restart', 'RESET', 'S: Executions'],
      },
    },
  ],
  invariants: ['no-broadcast-outside', 'published-only', 'at-most-once-end-to-end'],
  suggestions: [
    { label: 'Turn the inbound filter off', set: { inward: 'off' } },
    { label: 'Publish service 2', set: { published: 2 } },
    { label: 'Crash G1', action: 'crash', target: 'G1', at: { ms: 95 } },
  ],
  outcomes: [
    outcome('Local work continues', {
      when: [
        {
          occurs: {
            kind: 'siteCallEnded',
            entity: 'A.local/*',
            where: { outcome: 'ok' },
            after: { kind: 'crash', entity: 'G*' },
          },
        },
        { never: { kind: 'reboot' } },
      ],
      text: 'With a gateway down, no call can cross between the sites. A’s call to the local server N still succeeds.',
    }),
    ...FAILURES,
    outcome('What crossed the gateways', {
      when: [],
      text: 'Broadcasts on the line: {metric:wanBroadcasts}. Outside calls to private services: {metric:intrusionsDelivered}.',
    }),
  ],
  takeaway: {
    text: 'A firewall filters both ways: broadcasts stay inside, and only calls to published services get in. Proxies hide the gateways from clients and servers.',
    today: 'Reverse proxies, API gateways and default-deny security groups.',
    omits:
      'Authentication, encryption and a protocol for publishing services. The workload is invented.',
    next: 'protocol-conversion',
  },
}
