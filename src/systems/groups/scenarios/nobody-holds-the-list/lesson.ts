import type { Lesson } from '../../../../document/document.ts'
import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { whatIf } from './cases.ts'

const JOINED = { ms: 850 }
const END = { kind: 'runEnd' }
const PROBING = ['PROBE', 'EXISTS', 'timeout', '* joins', 'creates *']
const FIRST_GROUP = ['A', 'B', 'C']
const MEMBERSHIP = { messages: ['* joins', 'creates *'] }
const FOUNDED = { kind: 'joined', where: { member: 'A.*' } }
const HELPER_PROBES = { kind: 'sendOpen', entity: 'C.helper/query1' }
const HELPER_JOINS = { kind: 'joined', where: { member: 'C.*' } }
const NO_LIST = { list: 'no' }
const TABLES = { figures: ['tables'], show: { machines: FIRST_GROUP } }
const crashOf = (host: string) => ({
  kind: 'left',
  where: { member: `${host}.*`, reason: 'crash' },
})
const ONE_TABLE =
  'The host’s members and its table vanish together. No other kernel knew of them, so no other table changes.'

export const lesson: Lesson = {
  runs: [
    run('usual', 'The members have joined', { overrides: NO_LIST }),
    run('listed', 'The founder keeps a list'),
    run('later', 'Host B has crashed, and no other table has changed', { overrides: NO_LIST }),
    run('partitioned', 'D is partitioned from the others', {
      overrides: { ...NO_LIST, numbers: 1 },
      interventions: [
        { time: 950_000_000, action: 'cut', target: 'cable', amount: 300 },
        { time: 1_300_000_000, action: 'heal', target: 'cable' },
      ],
    }),
  ],
  story: [
    step('problem', 'Who knows the members?', {
      run: 'usual',
      from: { ms: 150 },
      at: JOINED,
      show: MEMBERSHIP,
      text: 'Processes on several hosts form a group, without any membership server. Each kernel’s table lists only the members on **its own host**. The group has four members, and no host knows them all.',
      ties: [
        { sentence: 'Each kernel', at: FOUNDED },
        { sentence: 'The group has', at: HELPER_JOINS },
      ],
      keywords: { group: 'in group *' },
    }),
    step('founded', 'Creating a group', {
      aliases: ['founded-at-home', 'second', 'founded-local'],
      run: 'usual',
      from: { ms: 0 },
      at: { ms: 210 },
      show: { messages: PROBING },
      text: 'How did it begin? A picks a random **group identifier**, and multicasts PROBE to it. No host has a member of that group, so none answers. After two timeouts, A takes the identifier as free and creates the group.',
      ties: [
        { sentence: 'No host', at: { kind: 'frameDone' } },
        { sentence: 'After two', at: FOUNDED, highlight: ['A: Table'] },
      ],
      keywords: { PROBE: 'PROBE', timeouts: 'timeout' },
      suggestions: [
        { label: 'Crash A before the others join', action: 'crash', target: 'A', at: { ms: 500 } },
      ],
    }),
    step('workers', 'Joining changes one table', {
      aliases: [
        'workers-away',
        'guest',
        'anybody',
        'let-in',
        'guest-away',
        'remote-refused',
        'unchecked',
        'unrestricted',
      ],
      run: 'usual',
      from: HELPER_PROBES,
      at: { ms: 805 },
      show: { messages: PROBING },
      text: 'Two workers on B have joined. Now a helper on C wants to, so C multicasts PROBE. Every host hears it, and those with a member answer. One answer that the group EXISTS is enough: C adds the helper to its own table. The other tables do not change.',
      ties: [{ sentence: 'One answer', at: HELPER_JOINS, highlight: ['C: Table'] }],
      keywords: { PROBE: 'PROBE', EXISTS: 'EXISTS' },
    }),
    step('predict', 'What if a host crashes?', {
      historyFrom: HELPER_PROBES,
      from: { ms: 1150 },
      at: { ms: 1390 },
      show: { messages: PROBING },
      text: 'D has founded an unrelated group. Now suppose that B crashes, with two members on it.',
      highlight: ['B: Table'],
      ask: 'crash',
    }),
    step.withoutButtons('crash', 'The alternative: a full list goes stale', {
      aliases: ['left-in-table', 'crash-elsewhere', 'list'],
      run: 'listed',
      historyFrom: { ms: 150 },
      from: { ms: 1300 },
      at: END,
      show: { messages: ['JOINED', 'LEFT'] },
      text: 'Suppose that every member had reported to the founder, which keeps a full list. B crashes, and nothing reports that. The list still names both workers.\n\nKeeping a full list current takes a **failure detector**.',
      ties: [{ sentence: 'B crashes', at: { kind: 'crash' } }],
      keywords: { crashes: 'crashed', 'both workers': 'A: worker*stale' },
    }),
    step('end', 'What if the network is partitioned?', {
      aliases: ['end-at-home', 'end-unlisted'],
      from: { ms: 940 },
      at: { ms: 1150 },
      formerlyAt: [{ kind: 'joined', where: { member: 'D.*' } }],
      show: { lanes: ['A', 'D'], messages: [...PROBING, 'A: in group *'] },
      text: 'This time A’s group is 256. During a partition, D also picks 256, and sends PROBE.',
      keywords: { partition: 'partition', PROBE: 'PROBE' },
      ask: 'partition',
    }),
  ],
  predictions: [
    {
      id: 'crash',
      run: 'usual',
      question: 'What do the other kernels send to update the membership?',
      metric: 'membershipFrames',
      choices: [
        answer('No message of any kind', '=', 0),
        answer('One multicast with the new list', '=', 1),
        answer('Probes, to find out who is left', '>', 1),
      ],
      reveal: {
        to: END,
        ties: [
          { sentence: 'B’s members', at: { kind: 'crash' }, highlight: ['A: Table', 'C: Table'] },
        ],
      },
      because:
        'B’s members and its table vanish together. No other kernel knew of them, so the other tables are still correct, and the cable stays silent.',
    },
    {
      id: 'partition',
      run: 'partitioned',
      question: 'How many groups have the identifier 256 afterwards?',
      metric: 'groupsPerId',
      choices: [
        answer('None: the kernels withdraw it', '=', 0),
        answer('One: D picks another identifier', '=', 1),
        answer('Two: D creates its group anyway', '>', 1),
      ],
      reveal: {
        to: { ms: 1210 },
        ties: [
          {
            sentence: 'It creates',
            at: { kind: 'joined', where: { member: 'D.*' } },
            highlight: ['D: Table'],
          },
        ],
      },
      because:
        'To D, a partition and a free identifier are both silence. It creates another group 256. Long random identifiers make this unlikely, but not impossible.',
    },
  ],
  invariants: ['union-is-truth'],
  suggestions: [
    { label: 'Crash the founder’s host', action: 'crash', target: 'A' },
    { label: 'Crash C', action: 'crash', target: 'C' },
  ],
  outcomes: [
    outcome('The group outlives its founder', {
      when: [{ occurs: { ...crashOf('A'), after: { kind: 'joined', where: { member: 'C.*' } } } }],
      witness: crashOf('A'),
      ...TABLES,
      text: 'The founder is just another member. Only A’s table is lost, and a group exists as long as any table lists a member.',
    }),
    outcome('Only C’s table is lost', {
      witness: crashOf('C'),
      ...TABLES,
      text: ONE_TABLE,
    }),
    ...Object.entries({ B: 'worker*', C: 'helper' }).map(([host, process]) =>
      outcome('A process cannot find the group', {
        witness: {
          kind: 'note',
          entity: `${host}.${process}`,
          where: { line: 'The founder does not answer.' },
        },
        text: 'To join, a process needs the identifier, and here it must ask the founder for it with GET ID. Finding a group is a naming problem.',
        figures: ['sequence'],
        show: {
          machines: ['A', host],
          lanes: ['A', host],
          messages: ['GET ID', '* gives up', 'creates *'],
        },
        highlight: ['* gives up'],
        lesson: 'name-lookup',
      }),
    ),
  ],
  whatIf,
  takeaway: {
    title: 'Nobody holds the list',
    text: 'If each kernel knows only its local members, a join changes one table and a crash needs no recovery. In return, no host can say who is in the group.',
    picture: 'problem',
    today: 'In IP multicast, hosts join locally and senders do not know the receivers.',
    sources:
      'The tables and the probing follow Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. The number of probes and their timeout are our own.',
    omits:
      'The model has no agreed membership views, as Isis has. In every run, a guest on C also tries to join, D creates a second group, and B crashes in the end.',
    next: 'name-lookup',
  },
}
