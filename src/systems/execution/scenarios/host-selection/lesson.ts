import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, isNot, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const ASKED = { kind: 'sendOpen', entity: 'U1.user/send1' }
const LAST_OFFER = { kind: 'packetIn', entity: 'U1.user/send1/REPLY.4' }
const STARTED = {
  occurs: { kind: 'change:text', entity: '*/outcome', where: { after: 'started' } },
}
const FIVE_USERS = { hosts: 6, policy: 'polled', users: 5 }
const ALL_STARTED = { ...STARTED.occurs, nth: 5 }
const EXCHANGE = {
  show: { messages: ['QUERY', 'OFFER *', 'START*', 'REFUSED', 'accept', 'timeout'] },
}
const OWNER_RETURNS = { label: 'Let H6’s owner return', set: { happens: 'owner-returns' } }
const MULTICAST = isNot('policy', 'polled')
const UNKNOWN = { ...STARTED.occurs, where: { after: 'unknown' } }
const STAGE = { figures: ['topology'] }
const CHOSEN = { kind: 'hostChosen' }
const OFFERED = { kind: 'hostOffered' }
const ACCEPTED = { kind: 'programStarted' }

export const lesson: Lesson = {
  runs: [
    run('query', 'One multicast query', { overrides: { hosts: 6 } }),
    run('lost', 'The first offer is lost', { overrides: { hosts: 6, happens: 'reply-lost' } }),
    run('naive', 'R only polls', { overrides: { ...FIVE_USERS, placements: 'ignored' } }),
    run('five', 'Five users multicast', { overrides: { hosts: 6, users: 5 } }),
    run('counted', 'R also counts its placements', { overrides: FIVE_USERS }),
  ],
  story: [
    step('problem', 'Which host is idle?', {
      aliases: ['asks', 'offered'],
      run: 'query',
      from: ASKED,
      at: OFFERED,
      ...STAGE,
      text: 'The user U1 needs a host for a program. A host’s **load** is the number of programs that it runs, and only its own **program manager** knows it. So U1 **multicasts** one QUERY to all the managers.',
      highlight: ['QUERY'],
      ties: [{ sentence: 'So U1', at: { kind: 'packetOut', entity: 'U1.user/*' } }],
      keywords: { QUERY: 'QUERY' },
      suggestions: [
        { label: 'Crash H6 before the query', action: 'crash', target: 'H6', at: ASKED },
      ],
    }),
    step('idlest', 'The idle host replies first', {
      aliases: ['any'],
      run: 'query',
      from: OFFERED,
      at: CHOSEN,
      ...STAGE,
      text: 'A manager replies with an OFFER if its load is below 2. But on a busy host, it first waits for the CPU behind the owner’s programs. The idle H6 need not wait, so its offer arrives first.',
      note: 'The first offer is useful only because the delay depends on the load. No host has to know the load of any other, and nobody compares numbers.\n\nThe threshold does a different job. A host that is too busy stays silent, which spares U1 a reply that it would not use, and keeps further guests away from that host’s owner.',
      highlight: ['OFFER H6'],
      ties: [{ sentence: 'The idle', at: CHOSEN, highlight: ['H6'] }],
      keywords: { OFFER: 'OFFER *', 'waits for the CPU': 'waits for CPU' },
      suggestions: [OWNER_RETURNS],
    }),
    step('taken', 'The first offer wins', {
      aliases: [
        'chosen',
        'owner-returns',
        'place-kept',
        'asked-again',
        'host-dies',
        'told',
        'elsewhere',
        'ended',
        'late',
      ],
      run: 'query',
      from: CHOSEN,
      at: { kind: 'sendClose', entity: 'U1.user/send2' },
      ...STAGE,
      text: 'U1 sends START to the first host that offers, without comparing loads. H6 checks its load again, and accepts the program as a guest. U1 discards the later offers. They reserve nothing, so nothing has to be cancelled.',
      note: 'An offer describes the host at the moment when it was sent. The owner may return, or another program may start, before START arrives. So the host itself makes the final decision.\n\nIf an offer reserved a place, one query would tie up every host that answered. U1 would have to cancel all but one reservation, and a lost cancellation would waste a host until a timeout.',
      highlight: ['START', 'U1: H6'],
      ties: [
        { sentence: 'H6 checks', at: ACCEPTED, highlight: ['guest'] },
        { sentence: 'U1 discards', at: LAST_OFFER, highlight: ['guest'] },
      ],
      keywords: { START: 'START', guest: 'guest' },
    }),
    step.withoutButtons('race', 'The delay reflects the load', {
      run: 'query',
      from: ASKED,
      at: LAST_OFFER,
      show: { cards: false, axis: 'time', messages: ['QUERY', 'OFFER *', 'load *', 'idle'] },
      assumes: [is('policy', 'delayed')],
      text: 'Here is the same QUERY over time. The idle host does not have to wait. The busier hosts must wait for their CPUs, so their offers come later. H3 and H4 have a load of 2 or more, so they will make no offer.',
      highlight: ['OFFER H6'],
      ties: [
        { sentence: 'The idle', at: CHOSEN },
        { sentence: 'The busier', at: LAST_OFFER },
      ],
      keywords: { QUERY: 'QUERY', offers: 'OFFER *' },
    }),
    step.withoutButtons('ask-lost', 'What if an offer is lost?', {
      aliases: ['lost'],
      from: ASKED,
      at: { kind: 'hostOffered' },
      ...STAGE,
      text: 'U1 sends the same QUERY, but this time the network loses H6’s offer.',
      highlight: ['QUERY'],
      keywords: { QUERY: 'QUERY' },
      ask: 'first-response',
    }),
    step.withoutButtons('end', 'The alternative: a central load table', {
      aliases: ['from-table', 'five-choices'],
      from: ASKED,
      at: ASKED,
      ...STAGE,
      text: 'A **run server** R learns the hosts’ loads by polling them every 5 s. It picks the lowest load in its table, and that host must accept. Outdated entries are marked “!”.',
      note: 'The table is wrong in two ways. It lacks what the owners have done since the poll, and it lacks the effect of R’s own decisions. The second error is worse, because it sends every request to the same place.\n\nPolling more often costs more messages and only shortens the interval. Requests that arrive between two polls still see the same table.',
      ask: 'herd',
    }),
    step('ask-five', 'Counting placements avoids the herd', {
      aliases: ['five-at-once'],
      run: 'counted',
      from: ASKED,
      at: ALL_STARTED,
      ...STAGE,
      assumes: [is('placements', 'counted')],
      text: 'We start again, and R now adds 1 to a host’s entry for each program that it places there. H2 soon stops looking best. The five guests spread out, each after one request and one reply. R still misses what the owners have done since its poll.',
      highlight: ['U3: WHICH HOST?', 'USE H6'],
      note: 'Why use a table at all? Asking R takes one request and one reply, however many hosts there are. A multicast query interrupts every host, and draws an offer from each one that is lightly loaded. In return, R must poll the hosts even when nobody needs one.',
      ties: [
        { sentence: 'H2 soon', at: { kind: 'placementCounted' } },
        { sentence: 'The five', at: { ...ACCEPTED, nth: 5 }, highlight: ['guest'] },
      ],
      keywords: { guests: 'guest' },
      suggestions: [{ label: 'Stop counting placements', set: { placements: 'ignored' } }],
    }),
    step.withoutButtons('five-multicast', 'The host itself can stop the herd', {
      run: 'five',
      from: { kind: 'hostChosen' },
      at: { kind: 'sendClose', entity: 'U*.user/send2', nth: 5 },
      ...STAGE,
      show: { messages: ['START'] },
      text: 'Without R, the five users multicast, and all choose H6, whose offer comes first. H6 checks its load at each START, and accepts two guests. It refuses the other three users, who must ask again.',
      note: 'Fresh information does not prevent a herd, because all five users ask before any program has started. A single machine has to see the requests in turn and count them. With a run server that machine is R, and with multicast it is the chosen host.\n\nA refusal costs a user another query. Choosing at random among several good offers would make such conflicts less likely.',
      highlight: ['REFUSED', 'STARTED'],
      ties: [
        { sentence: 'H6 checks', at: { ...ACCEPTED, nth: 2 }, highlight: ['guest'] },
        { sentence: 'It refuses', at: { kind: 'sendClose', entity: 'U*.user/send2', nth: 3 } },
      ],
      keywords: { guests: 'guest', refuses: 'REFUSED' },
    }),
  ],
  predictions: [
    {
      id: 'first-response',
      question: 'Where does the program run?',
      run: 'lost',
      reveal: {
        from: OFFERED,
        to: { kind: 'sendClose', entity: 'U1.user/send2' },
        highlight: ['START'],
        ties: [
          { sentence: 'U1 never', at: CHOSEN },
          { sentence: 'The loss', at: ACCEPTED, highlight: ['guest'] },
        ],
        keywords: { 'lost offer': 'lost' },
      },
      metric: 'loadAtStart',
      choices: [
        answer(
          'On H6, after U1 repeats the query',
          '=',
          0,
          'U1 still gets other offers, and it cannot know that a better one was lost.',
        ),
        answer(
          'Nowhere, because the query fails',
          '=',
          'none',
          'The query went to every manager, and any one of their offers is enough.',
        ),
        answer('On a host that is already busy', '>', 0),
      ],
      because:
        'U1 never learns of the lost offer and takes the next one, from H5. The loss costs a worse placement, but no timeout.',
    },
    {
      id: 'herd',
      question: 'Five users ask R at once. How many get the same host?',
      run: 'naive',
      reveal: {
        to: { ...ACCEPTED, nth: 5 },
        highlight: ['START'],
        ties: [
          { sentence: 'Every', at: CHOSEN },
          { sentence: 'H2 gets', at: { ...ACCEPTED, nth: 5 }, highlight: ['guest'] },
        ],
      },
      metric: 'jobsOnBusiestHost',
      choices: [
        answer('All five', '=', 5),
        answerBetween(
          'Three or four',
          3,
          4,
          'Nothing changes R’s table between the five requests, so the fifth choice is made from the same numbers as the first.',
        ),
        answer(
          'One or two',
          '<',
          3,
          'The real load rises with each guest, but R sees that only at its next poll.',
        ),
      ],
      because:
        'Every choice uses the same table, in which H2 is idle. H2 gets all five guests: the **herd effect**. H6 really is idle, and gets none.',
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
    OWNER_RETURNS,
  ],
  outcomes: [
    outcome('The outcome is unknown', {
      when: [{ occurs: UNKNOWN }],
      witness: UNKNOWN,
      show: { ...EXCHANGE.show, cards: false },
      text: 'START got no reply. The user cannot tell whether the program started, and retrying elsewhere could run it twice.',
      lesson: 'lost-reply',
    }),
    outcome('The run server chooses from its table', {
      when: [is('policy', 'polled'), STARTED],
      witness: { ...STARTED.occurs, nth: -1 },
      ...STAGE,
      text: 'R knows only what it polled and, if it counts them, its own placements. The most popular host received {metric:jobsOnBusiestHost} of the programs.',
      lesson: 'processor-pool',
    }),
    outcome('An offer went out of date', {
      when: [is('atStart', 'looks-again'), is('happens', 'owner-returns'), STARTED],
      witness: { kind: 'sendClose', entity: 'U*.user/send4' },
      ...EXCHANGE,
      highlight: ['REFUSED'],
      text: 'H6’s owner has returned, so its load has risen between its OFFER and the START. It refuses the program, and the user repeats the query.',
    }),
    ...[
      { kind: 'crash', entity: 'H*' },
      { kind: 'isolated', where: { machines: 'H*' } },
    ].map((occurs) =>
      outcome('The query needs no particular host', {
        when: [MULTICAST, STARTED, { occurs }],
        witness: STARTED.occurs,
        ...EXCHANGE,
        text: 'The user keeps no list of hosts, so a host’s failure needs no detection. The user takes the first offer that does arrive.',
      }),
    ),
  ],
  notes,
  takeaway: {
    title: 'Ask every host, and take the first offer',
    picture: 'taken',
    text: 'A multicast query finds a lightly loaded host without any central state, because that host replies first. A central table makes each request cheaper, but it needs polling, goes stale and must count its own placements.',
    sources:
      'The multicast query follows Theimer, Lantz and Cheriton, “Preemptable Remote Execution Facilities for the V-System” (1985). The run server follows Amoeba’s. The time to create a process is set to the paper’s figure, quoted from memory.',
    today:
      'The NGINX load balancer also counts its own placements, so that it can choose the server with the fewest connections.',
    omits: 'All hosts have the same speed. The owners’ workload is invented.',
  },
}
