import {
  answer,
  defaultsOf,
  is,
  isNot,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { parameters } from './parameters.ts'

/** The explanations describe the default workload, so the questions fix it. */
const DEFAULTS = defaultsOf(parameters)

export const lesson: Lesson = {
  story: [
    step('problem', 'The load balancing problem', {
      at: { ms: 0 },
      text: 'U1 wants to run a program on the least loaded of {switch:hosts} hosts.\n\nEach host has a **program manager** that knows its own load, and no other.',
      highlight: ['U1', 'Program managers'],
    }),
    step('asks', 'Loads keep changing', {
      at: { kind: 'sendOpen', entity: 'U1.user/send1' },
      text: 'The hosts’ owners start and stop programs. A host’s **load** is the number of programs running on it. U1 cannot see this chart.',
      figure: 'load',
      highlight: ['idle'],
      look: ['*'],
    }),
    step('from-table', 'The run server uses its load table', {
      at: { kind: 'hostChosen', entity: 'U1.user' },
      when: [is('policy', 'polled')],
      text: 'R polled the hosts {switch:pollSeconds} ago and chooses from those answers. Owners have come and gone since, so some estimates are **stale**.',
      figure: 'load-table',
      highlight: ['R', 'Estimate'],
      look: ['*'],
    }),
    step('offered', 'One multicast asks every host', {
      at: { kind: 'hostOffered' },
      when: [isNot('policy', 'polled')],
      text: 'U1 **multicasts** a QUERY to the group of program managers. Each will reply with an offer only if its load is below {switch:limit}.',
      highlight: ['QUERY', 'Program managers'],
      look: ['*'],
    }),
    step('lost', 'The first offer is lost', {
      at: { kind: 'lost', entity: 'U1.user/send1/REPLY.1' },
      when: [isNot('policy', 'polled'), is('happens', 'reply-lost')],
      text: 'U1 does not notice. It takes the next offer, and retransmits only if none arrives.',
      highlight: ['U1'],
      look: ['*'],
    }),
    step('idlest', 'The first reply wins', {
      at: { kind: 'hostChosen', entity: 'U1.user' },
      when: [is('policy', 'delayed')],
      text: 'A manager waits for the CPU like any other program, so a **lightly loaded host replies sooner**.\n\nU1 takes the first OFFER that arrives, without comparing loads.',
      highlight: ['OFFER *', 'chose *'],
      look: ['*'],
    }),
    step('any', 'Immediate replies say little about load', {
      at: { kind: 'hostChosen', entity: 'U1.user' },
      when: [is('policy', 'first')],
      text: 'Here managers reply without waiting for the CPU. Contention on the Ethernet decides which OFFER is first, so a busy host may win.',
      highlight: ['OFFER *', 'chose *'],
      look: ['*'],
    }),
    step('taken', 'The chosen host accepts the program', {
      at: { kind: 'programStarted' },
      text: 'A START request goes to the chosen host alone. Its manager accepts the program, and its load rises by one.',
      highlight: ['START', 'accept'],
      look: ['*'],
    }),
    step('late', 'Later offers are discarded', {
      at: { kind: 'sendClose', entity: 'U1.user/send2' },
      when: [
        is('policy', 'delayed'),
        is('happens', 'nothing'),
        is('offer', 'nothing'),
        is('users', 1),
      ],
      text: 'Busier hosts reply later, and U1 discards their offers. An offer **reserves nothing**, so nothing has to be cancelled.\n\nAn offer can go out of date, so a host should check its load again when START arrives.',
      highlight: ['OFFER *', 'STARTED'],
      look: ['*'],
    }),
    step('place-kept', 'Reservations waste capacity', {
      at: { kind: 'change:placeFor', nth: 2 },
      when: [is('policy', 'delayed'), is('offer', 'place')],
      text: 'In this variant every offer reserves a slot for 200 ms. Hosts that were not chosen may turn other users away meanwhile.',
      highlight: ['Program managers'],
      look: ['*'],
    }),
    step('asked-again', 'The offer was out of date', {
      at: { kind: 'hostChosen', entity: 'U1.user', nth: 2 },
      when: [is('policy', 'delayed'), is('happens', 'owner-returns'), is('atStart', 'looks-again')],
      text: 'H6’s owner returned after the offer. H6 checked its load again and **refused**, so U1 repeated its QUERY.',
      highlight: ['REFUSED', 'QUERY'],
      look: ['*'],
    }),
    step('told', 'The chosen host crashes', {
      at: { kind: 'change:text', entity: 'U1.user/outcome', where: { after: 'unknown' } },
      when: [is('policy', 'delayed'), is('happens', 'host-dies'), is('unsure', 'told')],
      text: 'START times out. The program may or may not have started, so U1 reports an **unknown outcome** instead of retrying.',
      highlight: ['H6', 'outcome unknown'],
      look: ['*'],
    }),
    step('elsewhere', 'The program starts twice', {
      at: { kind: 'programStarted', where: { program: 1 }, nth: 2 },
      when: [is('policy', 'delayed'), is('happens', 'host-dies'), is('unsure', 'elsewhere')],
      text: 'After the timeout U1 tries another host. But H6 had accepted the program before it crashed.',
      highlight: ['H6', 'accept'],
      look: ['*'],
    }),
    step('ask-lost', 'What if an offer is lost?', {
      at: { kind: 'change:text', entity: 'U1.user/outcome' },
      text: 'Offers are not acknowledged.',
      highlight: ['U1'],
      look: ['*'],
      ask: 'first-response',
    }),
    step('ask-five', 'The alternative: a central run server', {
      at: { kind: 'change:text', entity: 'U1.user/outcome' },
      text: 'Amoeba uses a **run server** instead, which polls these loads and adds 1 for each job it places.',
      figure: 'load',
      highlight: ['Program managers'],
      look: ['*'],
      ask: 'five-at-once',
    }),
    step('end', 'What if it did not count?', {
      at: { kind: 'change:text', entity: 'U1.user/outcome' },
      text: 'A naive run server updates its table only when it polls.',
      figure: 'load',
      highlight: ['Program managers'],
      look: ['*'],
      ask: 'herd',
    }),
  ],
  predictions: [
    {
      id: 'first-response',
      question: 'H6 is the only idle host, and its offer is lost. Where does the program run?',
      overrides: { ...DEFAULTS, happens: 'reply-lost' },
      premise: [{ occurs: { kind: 'lost', entity: 'U1.user/send1/REPLY.1' } }],
      reveal: {
        from: { kind: 'sendOpen', entity: 'U1.user/send1' },
        to: { kind: 'programStarted' },
        highlight: ['lost', 'START'],
      },
      metric: 'loadAtStart',
      choices: [
        answer('On H6, after a retransmission', '=', 0),
        answer('On a busier host, whose offer came next', '>', 0),
        answer('Nowhere: the query fails', '=', 'none'),
      ],
      because:
        'U1 never knew of the lost offer. The loss costs a slightly worse placement, but no timeout.',
    },
    {
      id: 'five-at-once',
      question:
        'Five users ask the run server at once. Its table shows one idle host. Where do their programs go?',
      overrides: { ...DEFAULTS, policy: 'polled', users: 5 },
      premise: [is('users', 5), { occurs: { kind: 'placementCounted', nth: 5 } }],
      reveal: {
        from: { kind: 'sendOpen', entity: 'U1.user/send1' },
        to: { kind: 'programStarted', nth: 5 },
        figure: 'load-table',
        highlight: ['Placed since'],
      },
      metric: 'jobsOnBusiestHost',
      choices: [answer('All to that host', '=', 5), answer('To several hosts', '<', 5)],
      because:
        'H2 was idle at the last poll. After one placement it looks no better than several others, so the programs spread out. R still misses what owners have started or stopped since.',
    },
    {
      id: 'herd',
      question: 'The same five users ask the naive run server. Where do their programs go?',
      overrides: { ...DEFAULTS, policy: 'polled', users: 5, placements: 'ignored' },
      premise: [
        { occurs: { kind: 'programStarted', entity: 'H2.*', nth: 5 } },
        { never: { kind: 'placementCounted' } },
      ],
      reveal: {
        from: { kind: 'sendOpen', entity: 'U1.user/send1' },
        to: { kind: 'programStarted', nth: 5 },
        figure: 'load',
        highlight: ['guests'],
      },
      metric: 'jobsOnBusiestHost',
      choices: [answer('All to one host', '=', 5), answer('To several hosts', '<', 5)],
      because:
        'Every decision uses the same stale table, in which H2 is idle. It gets all five programs, while H6 really is idle. This is the **herd effect**.',
    },
  ],
  invariants: ['starts-once', 'commands-finish'],
  suggestions: [
    {
      label: 'Crash H6 as the program starts',
      action: 'crash',
      target: 'H6',
      at: { kind: 'programStarted' },
    },
    { label: 'Let H6’s owner return', set: { happens: 'owner-returns', policy: 'delayed' } },
    { label: 'Ask a run server instead', set: { policy: 'polled' } },
  ],
  outcomes: [
    outcome('The outcome is unknown', {
      when: [{ occurs: { kind: 'change:text', entity: '*/outcome', where: { after: 'unknown' } } }],
      text: 'START got no reply. The user cannot tell whether the program started, and retrying elsewhere could run it twice.',
      lesson: 'lost-reply',
    }),
    outcome('No host was found', {
      when: [{ occurs: { kind: 'change:text', entity: '*/outcome', where: { after: 'no-host' } } }],
      text: 'After five attempts the user gets an error.',
    }),
    outcome('A host was still found', {
      when: [{ occurs: { kind: 'change:text', entity: '*/outcome', where: { after: 'started' } } }],
      text: 'A host accepted a program and confirmed the start. Selection does not protect it from a later crash.',
      lesson: 'remote-execution',
    }),
    outcome('The user got no result', {
      when: [{ never: { kind: 'change:text', entity: '*/outcome' } }],
      text: 'The user’s process stopped before any start was confirmed.',
    }),
  ],
  takeaway: {
    text: 'A multicast query finds a lightly loaded host with no central state. A central table needs fewer messages per job, but must count its own placements to avoid a herd.',
    today:
      'Least-connections load balancers count their own placements; DHCP clients usually take the first offer.',
    omits: 'Hosts of different speeds. The owners’ workload is invented.',
    next: 'processor-pool',
  },
}
