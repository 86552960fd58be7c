import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Lesson } from '../../../../scenario/document/document.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const JOINED = { ms: 850 }
const END = { kind: 'runEnd' }
const PROBING = ['PROBE', 'EXISTS', 'timeout', '* joins', 'creates *']
const FIRST_GROUP = ['A', 'B', 'C']
const FOUNDED = { kind: 'joined', where: { member: 'A.*' } }
const HELPER_PROBES = { kind: 'sendOpen', entity: 'C.helper/query1' }
const HELPER_JOINS = { kind: 'joined', where: { member: 'C.*' } }
const SENDS = { kind: 'sendOpen', entity: 'D.sender/send2' }
const DELIVERED = { kind: 'received', entity: 'D.sender/send2', nth: -1 }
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
    run('message', 'D sends a message to the group', { overrides: { ...NO_LIST, sender: 'yes' } }),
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
      figures: ['tables'],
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
      text: 'How did it begin? A picks a random **group identifier**, and multicasts PROBE to it. No host has a member of that group, so none answers. After two timeouts, A assumes that the identifier is free, and creates the group.',
      note: 'A counter on one server would guarantee unique identifiers, but nobody could create a group while that server was down. A random choice needs no server, and the probe catches most clashes: if any host answers, A picks again.\n\nA probes twice because a frame can be lost. Creation is slow, because a free identifier is exactly the case in which A must wait for both timeouts.',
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
      assumes: [is('list', 'no')],
      text: 'Two workers on B have joined. A helper on C is next, so C multicasts PROBE. Every host that has a member answers that the group EXISTS. One answer is enough: C adds the helper to its own table. The other tables do not change.',
      note: 'The PROBE does not announce the new member, and the hosts that answer record nothing. C asks only to learn that the group exists, and which user it is restricted to, if any. A kernel that already has a member knows both, so it can admit another without any message.\n\nEach join changes one table, so joins on different hosts need no lock and no agreed order.',
      ties: [{ sentence: 'One answer', at: HELPER_JOINS, highlight: ['C: Table'] }],
      keywords: { PROBE: 'PROBE', EXISTS: 'EXISTS' },
    }),
    step('message', 'A message needs no list', {
      run: 'message',
      from: SENDS,
      at: DELIVERED,
      show: { messages: ['MESSAGE', 'to *'] },
      assumes: [is('list', 'no')],
      text: 'Suppose that a process on D, which knows only the identifier, multicasts a MESSAGE to the group. Each kernel delivers it to the members in its own table. One frame thus reaches all four, including both workers on B.',
      note: 'The membership is the union of all the tables, and no machine ever has to compute it. A host that has a member tells its interface to listen to the group’s address, so the network finds the hosts, and each kernel finds the processes. The sender need not be a member.',
      ties: [{ sentence: 'Each kernel', at: DELIVERED, highlight: ['B: Table'] }],
      keywords: { MESSAGE: 'MESSAGE' },
      suggestions: [],
    }),
    step('predict', 'What if a host crashes?', {
      from: { ms: 1150 },
      at: { ms: 1390 },
      figures: ['topology'],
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
      assumes: [is('list', 'yes')],
      text: 'Suppose that the founder on A keeps a list of the other three members, who report when they join. B crashes, and nothing reports that. The list still names both workers.\n\nTo keep such a list correct, the founder would need a **failure detector**.',
      note: 'A **failure detector** checks on other machines, usually with regular messages, and suspects those that stay silent. It costs traffic even when nothing fails, and it can mistake a slow host for a crashed one.\n\nThe kernels’ tables need none, because each entry is kept on the same machine as the process that it describes. The two are lost together, which is called **fate sharing**.',
      ties: [{ sentence: 'B crashes', at: { kind: 'crash' } }],
      keywords: { crashes: 'crashed', 'both workers': 'A: worker*stale' },
    }),
    step('end', 'What if the network is partitioned?', {
      aliases: ['end-at-home', 'end-unlisted'],
      from: { ms: 940 },
      at: { ms: 1150 },
      show: { lanes: ['A', 'D'], messages: [...PROBING, 'A: in group *'] },
      text: 'We start again, without a list, and A’s group has the identifier 256. During a partition, D happens to pick 256 for its own group, and sends PROBE.',
      note: 'Healing the partition does not repair this, because the kernels never compare their tables. A message to 256 would then reach the members of both groups.\n\nWith k groups out of reach and N possible identifiers, a new group clashes with a probability of about k/N. The model normally has 16,000 identifiers. This run allows only one, to force the clash.',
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
        answer(
          'One multicast that reports the crash',
          '=',
          1,
          'No other kernel watches B, and none has an entry for B’s members to remove.',
        ),
        answer(
          'Probes, to find out who is left',
          '>',
          1,
          'A PROBE asks only whether a group exists, and no kernel watches the members on other hosts.',
        ),
      ],
      reveal: {
        to: END,
        ties: [
          { sentence: 'B’s members', at: { kind: 'crash' }, highlight: ['A: Table', 'C: Table'] },
        ],
      },
      because:
        'B’s members and its table vanish together. No other kernel knew of them, so the other tables are still correct. Nobody has anything to send.',
    },
    {
      id: 'partition',
      run: 'partitioned',
      question: 'What happens to that identifier once the partition heals?',
      metric: 'groupsPerId',
      choices: [
        answer(
          'Both groups must give it up',
          '=',
          0,
          'A kernel knows only its own table, so none of them can see that the identifier is used twice.',
        ),
        answer(
          'Only A’s group keeps it',
          '=',
          1,
          'D would try another identifier only if it heard EXISTS, and it does not probe again once it has created its group.',
        ),
        answer('Both groups keep it', '>', 1),
      ],
      reveal: {
        to: { ms: 1350 },
        ties: [
          {
            sentence: 'D hears',
            at: { kind: 'joined', where: { member: 'D.*' } },
            highlight: ['D: Table'],
          },
        ],
      },
      because:
        'D hears no answer, and creates another group 256. No kernel checks again when the partition heals. Long random identifiers make such a clash unlikely, but not impossible.',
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
  notes,
  takeaway: {
    title: 'Nobody holds the list',
    text: 'If each kernel knows only its local members, a join changes one table and a crash needs no recovery. In return, no host can say who is in the group.',
    picture: 'problem',
    today:
      'In IP multicast, a sender does not know the members either. Unlike these kernels, a host reports its groups to the local routers.',
    sources:
      'The tables and the probing follow Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. The number of probes and their timeout are our own.',
    omits:
      'The model has no agreed membership views, as Isis has. In every run, a guest on C also tries to join, D creates a second group, and B crashes in the end. Each new member also reports to the founder in every run. The kernels make no use of these reports, so only the step about the founder’s list draws them.',
  },
}
