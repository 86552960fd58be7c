import { answer, is, type Lesson, metricIs, outcome, step } from '../../../../document/shorthand.ts'

export const lesson: Lesson = {
  story: [
    step('problem', 'Group membership', {
      at: { ms: 0 },
      text: 'Processes join groups, leave them and crash. Who keeps track of the members?\n\nThere is no membership server here. Each kernel has a table of the members on **its own host** only.',
      highlight: ['*: Table'],
      look: ['A.founder'],
    }),
    step('founded', 'Creating a group', {
      at: { kind: 'joined', where: { member: 'A.*' } },
      when: [is('place', 'global')],
      text: 'A’s kernel picks a random **group identifier** and multicasts PROBE to see whether it is in use. No host is listening, so after two timeouts A assumes that it is free.\n\nThe founder process becomes the first member.',
      highlight: ['PROBE', 'timeout', 'A: group *'],
      look: ['A.founder'],
    }),
    step('founded-local', 'Creating a local group', {
      at: { kind: 'joined', where: { member: 'A.*' } },
      when: [is('place', 'local')],
      text: 'The identifier of a **local group** names its host. All members must be on A, so A’s kernel can choose one without asking anybody.',
      highlight: ['A: group *'],
      look: ['A.founder'],
    }),
    step('remote-refused', 'Remote processes cannot join', {
      at: { kind: 'joinRefused', where: { member: 'B.*' } },
      when: [is('place', 'local')],
      text: 'B’s kernel sees from the identifier that the group is local to A, and refuses its workers.',
      highlight: ['B: * refused'],
      look: ['A.founder'],
    }),
    step('workers', 'Joining changes one table', {
      at: { kind: 'joined', where: { member: 'B.*' }, nth: 2 },
      when: [is('place', 'global')],
      text: 'Two workers on B get the ID from the founder. B’s kernel checks with PROBE that the group EXISTS, then adds them to its own table.\n\nA’s table does not change.',
      highlight: ['EXISTS', 'B: join', 'B: Table'],
      look: ['A.founder'],
    }),
    step('list', 'The application keeps its own list', {
      at: { kind: 'change:value', entity: 'A.founder/list', where: { after: 3 } },
      when: [is('place', 'global'), is('list', 'yes')],
      text: 'A helper on C joins too. No kernel knows the whole group, so the founder keeps a list: each new member sends it JOINED.',
      highlight: ['C: JOINED', 'A: List', 'C: Table'],
      look: ['A.founder'],
    }),
    step('guest', 'A restricted group', {
      at: { kind: 'joinRefused', where: { member: 'C.guest' } },
      when: [is('place', 'global'), is('group', 'restricted'), is('users', 'checked')],
      text: 'The guest on C belongs to another user. This group is **restricted** to the founder’s user, so C’s kernel refuses the join.',
      highlight: ['guest refused', 'C: Table'],
      look: ['A.founder'],
    }),
    step('unchecked', 'The access check is missing', {
      at: { kind: 'joined', where: { member: 'C.guest' } },
      when: [is('place', 'global'), is('group', 'restricted'), is('users', 'unchecked')],
      text: 'The guest belongs to another user. C’s kernel does not check that, and admits it to the restricted group.',
      highlight: ['C: Table'],
      look: ['A.founder'],
    }),
    step('unrestricted', 'An unrestricted group', {
      at: { kind: 'joined', where: { member: 'C.guest' } },
      when: [is('place', 'global'), is('group', 'open')],
      text: 'The guest belongs to another user, but any user may join this group.',
      highlight: ['C: Table'],
      look: ['A.founder'],
    }),
    step('second', 'Silence means “not in use”', {
      at: { kind: 'joined', where: { member: 'D.*' } },
      text: 'D creates a second group. Its PROBE gets no answer, which is its only evidence that the identifier is free.',
      highlight: ['D: PROBE', 'D: group *'],
      look: ['A.founder'],
    }),
    step('predict', 'What if a host crashes?', {
      at: { ms: 1250 },
      text: 'B’s table is only in its memory.',
      highlight: ['B: Table'],
      look: ['A.founder'],
      ask: 'crash',
    }),
    step('left-in-table', 'A dead process stays in the table', {
      at: { kind: 'processDestroyed', entity: 'C.helper' },
      when: [is('place', 'global'), is('ended', 'kept')],
      text: 'The helper has been terminated, but C’s kernel has not removed it. The group now has a member that will never reply.',
      highlight: ['C: Table'],
      look: ['A.founder'],
    }),
    step('crash', 'The application’s list is stale', {
      at: { kind: 'left', where: { member: 'B.*' }, nth: -1 },
      when: [is('place', 'global'), is('list', 'yes')],
      text: 'B’s members and its table vanished together, so the other kernels have nothing to correct.\n\nThe founder’s list still counts B’s workers. Keeping a full list current takes a **failure detector**.',
      highlight: ['B', 'A: List'],
      look: ['A.founder'],
    }),
    step('end', 'What if the network is partitioned?', {
      at: { kind: 'runEnd' },
      text: 'Only the PROBE keeps identifiers unique.',
      highlight: ['D: group *'],
      look: ['A.founder'],
      ask: 'partition',
    }),
  ],
  predictions: [
    {
      id: 'crash',
      question:
        'B crashes with two members on it. What do the other kernels send to update the membership?',
      overrides: { place: 'global', joinRate: 0 },
      premise: [{ occurs: { kind: 'left', where: { member: 'B.*' }, nth: 2 } }],
      reveal: {
        from: { ms: 1250 },
        to: { kind: 'runEnd' },
        highlight: ['B', 'A: Table', 'C: Table'],
      },
      metric: 'membershipFrames',
      choices: [answer('Probes, to find out who is left', '>', 0), answer('Nothing', '=', 0)],
      because:
        'No other kernel ever knew about B’s members. The next multicast simply reaches those that are left.',
    },
    {
      id: 'partition',
      question:
        'D picks the identifier that A’s group has, while a partition isolates D. What is the result after the partition heals?',
      overrides: { numbers: 1, place: 'global' },
      interventions: [
        { time: 950_000_000, action: 'cut', target: 'cable', amount: 300 },
        { time: 1_300_000_000, action: 'heal', target: 'cable' },
      ],
      premise: [
        is('numbers', 1),
        { occurs: { kind: 'sendOpen', entity: 'D.*', after: { kind: 'cableCut' } } },
        { occurs: { kind: 'cableHealed' } },
      ],
      reveal: {
        from: { kind: 'cableCut' },
        to: { kind: 'cableHealed' },
        highlight: ['A: group *', 'D: group *', 'D: PROBE'],
      },
      metric: 'groupsPerId',
      choices: [
        answer('Each identifier still belongs to one group', '<=', 1),
        answer('Two unrelated groups share one identifier', '>', 1),
      ],
      because:
        'A partition looks exactly like an unused identifier, and nothing checks again later. A multicast now reaches both groups. A large identifier space makes this unlikely, not impossible.',
    },
  ],
  invariants: ['union-is-truth', 'same-user', 'joins-finish'],
  suggestions: [
    { label: 'Crash the founder’s host now', action: 'crash', target: 'A' },
    { label: 'Let any user join', set: { group: 'open' } },
  ],
  outcomes: [
    outcome('An identifier is used twice', {
      when: [metricIs('groupsPerId', '>', 1)],
      text: 'No PROBE is answered, so a second group is created with an identifier that has been used before.',
    }),
    outcome('A process cannot find the group', {
      when: [{ occurs: { kind: 'note', where: { line: 'The founder does not answer.' } } }],
      text: 'Its GET ID request to the founder fails, so it never learns the identifier. Finding a group is a naming problem.',
      lesson: 'name-lookup',
    }),
    outcome('The founder is just another member', {
      when: [
        {
          occurs: {
            kind: 'crash',
            entity: 'A',
            after: { kind: 'joined', where: { member: 'B.*' } },
          },
        },
      ],
      text: 'A’s table and the founder’s list are lost. That changes no other kernel’s table: a group exists as long as it has a member anywhere.',
    }),
    outcome('The founder’s list is stale', {
      when: [metricIs('staleListEntries', '>', 0)],
      text: 'The list still counts processes that are no longer members. Nothing tells the founder that they are gone.',
      lesson: 'slow-or-dead',
    }),
  ],
  takeaway: {
    text: 'If each kernel knows only its local members, a crash needs no recovery. In return, nobody can say who is in the group.',
    today: 'IP multicast: hosts join locally, and senders do not know the receivers.',
    omits: 'Agreed membership views, as in Isis. The probing follows our recollection of V.',
    next: 'name-lookup',
  },
}
