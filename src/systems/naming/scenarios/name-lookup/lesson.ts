import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const MOVED = { kind: 'nameHeld', entity: 'F2.manager', where: { entry: 0, isManager: true } }
const MOVED_AGAIN = { ...MOVED, entity: 'F3.manager' }
const SOUGHT = { kind: 'nameSought' }
const OPENED = { kind: 'nameOpened', where: { outcome: 'opened' } }
const FAILED = { kind: 'nameOpened', where: { outcome: 'failed' } }
const OPENING = ['LOOKUP *', 'OPEN *', 'NOT HERE', 'stale hint', 'open fails']
const SERVERS = { lanes: ['C1', 'F*'], messages: OPENING }
const WITH_N = {
  lanes: ['C1', 'N', 'F*'],
  messages: OPENING,
}
const NO_CACHE = { label: 'Turn off the name cache', set: { hints: 'off' } }
const FOUND = { kind: 'sendClose', entity: 'C1.client/send1' }
const REFUSED = { kind: 'nameOpened', where: { outcome: 'hintFailed' } }

export const lesson: Lesson = {
  runs: [
    run('multicast', 'Lookup by multicast', { overrides: { clients: 1, dies: 'nobody' } }),
    run('server', 'The name server runs', {
      overrides: { clients: 1, scheme: 'central', dies: 'nobody' },
    }),
    run('central', 'Lookup at a name server', { overrides: { clients: 1, scheme: 'central' } }),
  ],
  story: [
    step('problem', 'Which server has the file?', {
      aliases: ['asked-all', 'asked-one', 'one-answers', 'multicast', 'ten-opens'],
      run: 'multicast',
      from: SOUGHT,
      at: FOUND,
      text: 'Client C1 wants the file n0. The name does not say where the file is. This is **location transparency**. C1 multicasts LOOKUP, a single frame, to the group of file servers. F1 has n0 and answers FOUND; the others stay silent.',
      note: 'The server that stores a file is also the one that answers for its name. There is no separate table that could disagree with the servers, or be down while they are up.\n\nThe other servers stay silent because a group Send ends with its first reply. A quick “not here” would end it before the owner had answered. In return, a name that does not exist is discovered only by a timeout.',
      show: SERVERS,
      ties: [
        { sentence: 'C1 multi', at: { kind: 'received', entity: 'C1.*' } },
        { sentence: 'F1 has', at: FOUND, highlight: ['F1: Files'] },
      ],
      keywords: { LOOKUP: 'LOOKUP *', FOUND: 'FOUND' },
    }),
    step('hit', 'The client caches the answer', {
      aliases: ['straight', 'not-remembered', 'cached', 'uncached'],
      run: 'multicast',
      historyFrom: SOUGHT,
      from: FOUND,
      at: { ...OPENED, nth: 2 },
      assumes: [is('hints', 'on')],
      text: 'C1 opens the file at F1. It stores the **binding** n0→F1 in its **name cache**. The next OPEN goes straight to F1, and interrupts no other server.',
      show: SERVERS,
      ties: [
        { sentence: 'It stores', at: OPENED, highlight: ['C1: Bindings'] },
        { sentence: 'The next', at: { ...OPENED, nth: 2 } },
      ],
      keywords: { 'n0→F1': 'C1: Bindings', OPEN: 'OPEN *' },
    }),
    step('moved', 'The file moves', {
      run: 'multicast',
      from: { kind: 'sendOpen', entity: 'O.mover/send1' },
      at: { kind: 'sendClose', entity: 'O.mover/send2' },
      assumes: [is('hints', 'on')],
      text: 'Operator O moves F1’s files, including n0, to F2. It tells F1 to RELEASE their names, and F2 to TAKE them. Nobody tells C1, whose entry for n0 still points to F1. That entry is now **stale**.',
      show: { lanes: ['O', 'F*'], messages: ['RELEASE', 'TAKE'] },
      ties: [{ sentence: 'Nobody', at: MOVED, highlight: ['C1: Bindings', 'F2: Files'] }],
      keywords: { RELEASE: 'RELEASE', TAKE: 'TAKE' },
      suggestions: [{ label: 'Crash F2, the new owner', action: 'crash', target: 'F2' }],
    }),
    step('predict', 'What does a stale entry cost?', {
      aliases: ['old-hint'],
      from: { ...SOUGHT, after: MOVED },
      at: { kind: 'received', entity: 'C1.*', after: MOVED },
      text: 'C1 trusts its old entry, and sends OPEN to F1. At each OPEN, F1 checks that it still has the file. It keeps no record of where n0 went.',
      note: 'The four frames are the wasted OPEN, its refusal, the LOOKUP and its answer. A correct hint saves the two frames of a lookup, and a stale one wastes two. Counted in frames, the cache therefore pays whenever more than half of its hints are right.\n\nThe check needs no message of its own, because the client has to contact the server anyway to open the file.',
      show: SERVERS,
      keywords: { OPEN: 'OPEN *' },
      ask: 'moved-names',
      suggestions: [NO_CACHE],
    }),
    step('central', 'The alternative: a name server', {
      aliases: ['table-answers'],
      run: 'server',
      from: SOUGHT,
      at: OPENED,
      text: 'We start again, with n0 on F1. File servers now register their names with a **name server**, N. C1 sends its LOOKUP to N alone, whose table says that n0 is on F1. C1 opens the file there. But every move must now update N.',
      note: 'A multicast lookup interrupts every file server, so each server’s load grows with the lookups of the whole system. Such a lookup reaches only as far as the network carries multicasts.\n\nA name server spares the file servers and works across networks, but must handle every lookup itself. N’s table is a second copy of what the file servers know, so every move must update that table.',
      show: WITH_N,
      ties: [
        {
          sentence: 'C1 sends',
          at: { kind: 'received', entity: 'C1.*' },
          highlight: ['N: Bindings'],
        },
        { sentence: 'C1 opens', at: OPENED },
      ],
      keywords: { LOOKUP: 'LOOKUP *' },
      suggestions: [NO_CACHE],
    }),
    step.withoutButtons('end', 'What if the name server crashes?', {
      aliases: [
        'n-dies',
        'n-dies-central',
        'owner-dies',
        'n-crashes',
        'n-crashes-central',
        'owner-crashes',
      ],
      from: { ...SOUGHT, after: MOVED_AGAIN },
      at: { kind: 'received', entity: 'C1.*', after: MOVED_AGAIN },
      text: 'C1 has followed n0 to F2. Then N crashes, and n0 moves to F3.',
      note: 'The cache hides N’s crash for as long as the hints are right, so the failure shows only when a file moves or a client needs a new name.\n\nWith multicast, the same open succeeds, because it needs only the client and the file’s owner. Systems that use a name server usually replicate it, and must then keep its copies up to date.',
      show: { ...WITH_N, lanes: ['C1', 'N', 'F2'] },
      keywords: { crashes: 'crashed' },
      ask: 'central',
    }),
  ],
  predictions: [
    {
      id: 'moved-names',
      run: 'multicast',
      question: 'An open usually takes two frames. How many extra frames does this one take?',
      metric: 'staleHintExtraFrames',
      choices: [
        answer(
          'None',
          '=',
          0,
          'F1 no longer has n0, and cannot pass the request on, because it does not know the new owner.',
        ),
        answerBetween(
          'Two',
          1,
          3,
          'That counts the new lookup, but not the wasted exchange with F1 that comes before it.',
        ),
        answer('Four', '=', 4),
        answer(
          'Six',
          '>',
          4,
          'Six is the total, which includes the usual two. A multicast is one frame, and only the owner answers it.',
        ),
      ],
      because:
        'F1 answers NOT HERE. C1 multicasts LOOKUP and opens n0 at F2, at a cost of {metric:staleHintExtraFrames} extra frames. An entry that is checked on use is a **hint**: nobody needs to keep it current.',
      reveal: {
        to: { ...OPENED, after: MOVED },
        ties: [
          { sentence: 'F1 ans', at: REFUSED },
          { sentence: 'C1 multi', at: { ...OPENED, after: MOVED }, highlight: ['C1: Bindings'] },
        ],
        keywords: { 'NOT HERE': 'NOT HERE', LOOKUP: 'LOOKUP *' },
      },
    },
    {
      id: 'central',
      run: 'central',
      question: 'Can C1 still open n0?',
      metric: 'opensFailed',
      choices: [
        answer('No: every further open fails', '>', 1),
        answer(
          'Yes: the old owner passes the OPEN on',
          '=',
          0,
          'A server keeps no record of where a file went, so only N could tell C1 the new owner.',
        ),
        answer(
          'Yes, after one open has failed',
          '=',
          1,
          'A failed open teaches C1 nothing, because in this design only N can tell it the new owner.',
        ),
      ],
      because:
        'C1’s hint is stale, so it must ask N. Its LOOKUP is never answered, and each later open needs N too. The file is intact on F3 but cannot be found: N is a **single point of failure**.',
      reveal: {
        to: FAILED,
        waits: [
          {
            lane: 'C1',
            from: { kind: 'sendOpen', entity: 'C1.*', nth: 2, after: MOVED_AGAIN },
            to: FAILED,
          },
        ],
        ties: [
          { sentence: 'C1’s hint', at: { ...REFUSED, after: MOVED_AGAIN } },
          { sentence: 'Its LOOKUP', at: FAILED, highlight: ['F3: Files'] },
        ],
        keywords: { stale: 'stale hint', LOOKUP: 'LOOKUP *' },
      },
    },
  ],
  invariants: ['hint-checked', 'found-while-up', 'lookups-finish'],
  suggestions: [
    NO_CACHE,
    { label: 'Crash the owner, F1', action: 'crash', target: 'F1', at: { ms: 500 } },
  ],
  outcomes: [
    outcome('The name cannot be resolved', {
      when: [is('scheme', 'multicast')],
      witness: FAILED,
      text: 'Only a name’s owner answers for it. The client cannot tell a crashed or unreachable owner from a name that does not exist.',
      figures: ['sequence'],
      show: { messages: [...OPENING, 'restart'] },
      highlight: ['open fails'],
      lesson: 'slow-or-dead',
    }),
    outcome('Every open needs a lookup', {
      when: [is('hints', 'off'), is('clients', 1)],
      witness: { ...OPENED, nth: 3 },
      text: 'Without a cache no entry can be stale, but each OPEN is preceded by a LOOKUP. In the whole run they take {metric:lookupFrames} frames.',
      figures: ['sequence'],
      highlight: ['LOOKUP *'],
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    title: 'Ask the owners, and cache a hint',
    text: 'With multicast, a name can be resolved whenever its owner can be reached, so naming adds no single point of failure. Caching the answer as a hint, checked on use, makes multicasts rare.',
    picture: 'predict',
    today:
      'Multicast DNS also finds a name, such as a printer’s, without a name server: the owner answers, and the client caches the answer.',
    sources:
      'The scheme follows the decentralised naming of V (Cheriton and Mann), from memory. That a lookup waits for a slow server is our design choice.',
    omits: 'Names are flat, and a move does not survive a crash.',
  },
  challenges: [
    {
      id: 'single-point-of-failure',
      goal: 'Make at least 50 of the 60 opens fail with one crash.',
      hint: 'Without cached hints, which machine takes part in every open?',
      set: { scheme: 'central', dies: 'nobody', hints: 'off' },
      budget: { faults: 1, actions: ['crash'] },
      metWhen: [{ ...metricIs('opensFailed', '>=', 50), says: 'At least 50 opens fail.' }],
      explanation:
        'Without cached hints, every open begins at the central name server. It is a **single point of failure**: while it is down, no file can be opened, although the file servers are running.',
    },
  ],
}
