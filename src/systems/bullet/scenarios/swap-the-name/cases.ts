import {
  anyFaultOf,
  crashOf,
  decides,
  every,
  isolationOf,
  lossOf,
  receives,
  restartOf,
  SAME_FATES,
  sends,
  silenceOf,
  some,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  Domain,
  WhatIf,
  WrittenCase,
} from '../../../../scenario/document/schema/case-schema.ts'

const ONE_SERVER = is('servers', 1)
const TWO_SERVERS = is('servers', 2)
const NO_LOST_UPDATE = metricIs('lostUpdates', '=', 0)
const ALL_SAVED = every('E*: save', { state: 'done' })
const ALL_READ = every('R*: read', { state: 'done' })
const CANNOT_OPEN = some('R*: read', { result: 'fails to open the file' })
/** The first swap of a run creates the name. */
const NEVER_SWAPPED = { never: { kind: 'intentionKept', nth: 2 } }
const REDO = { kind: 'rolledForward', where: { isRecovery: true } }
const SWAP_SENT = sends('SWAP*')
/** A server writes the commit block, then the directory block, and then empties the commit block. */
const COMMIT_POINT = writes('disk')
const EMPTIED = writes('disk', 3)

const OF_THE_CLIENTS: WrittenCase[] = [
  {
    id: 'before-swap',
    situation: 'An editor, before its SWAP',
    label: 'not saved',
    effect: 'fails',
    title: 'No reader sees {machine}’s edit',
    text: 'Files are immutable, so {machine} has changed nothing that a reader uses. No name refers to what it has written, and it holds no lock, so there is nothing to undo.',
    domains: [anyFaultOf('E*', { before: SWAP_SENT })],
    when: [some('{machine}: save', { state: 'failed' }), ALL_READ, NO_LOST_UPDATE],
  },
  {
    id: 'swap-unconfirmed',
    situation: 'E1, while it waits for the OK to its SWAP',
    label: 'saved',
    effect: 'succeeds',
    title: 'The swap takes effect, but E1 is not told',
    text: 'E1’s new file is complete, and its SWAP has left. D1 needs nothing more from E1, and points the name at that file in one **atomic** step.',
    domains: [anyFaultOf('E1', { after: SWAP_SENT, before: receives('OK', -1) })],
    when: [
      { occurs: { kind: 'intentionKept', entity: 'D1*', where: { isOwn: true }, nth: 2 } },
      ALL_READ,
    ],
  },
  {
    id: 'swap-confirmed',
    situation: 'E1, after the OK to its SWAP',
    label: 'no change',
    effect: 'succeeds',
    title: 'The update does not depend on E1',
    text: 'The new file is on a file server’s disk, and the swap is on the directory’s. E1 holds no lock, and has nothing left to do.',
    domains: [anyFaultOf('E1', { after: receives('OK', -1) })],
    when: [SAME_FATES],
  },
  {
    id: 'loser-stops',
    situation: 'E2, after its SWAP',
    label: 'not saved',
    effect: 'fails',
    title: 'Only E1’s edit counts',
    text: 'With two directory servers, E1 wins the race, so the **compare-and-swap** refuses E2’s file. It is up to the loser to retry, and E2 cannot. It holds no lock, so nobody waits for it.',
    domains: [anyFaultOf('E2', { after: SWAP_SENT })],
    when: [
      some('E2: save', { state: 'failed' }),
      some('R*: read', { result: 'reads E1’s save 2' }),
    ],
  },
  {
    id: 'reader',
    situation: 'A reader, during the update',
    label: 'only its read fails',
    effect: 'fails',
    title: 'The update goes on without {machine}',
    text: 'A reader takes no lock, because the file that it reads never changes. No swap waits for {machine}, which only misses its own next read.',
    domains: [anyFaultOf('R*')],
    when: [ALL_SAVED],
  },
]

const OF_THE_FILE_SERVERS: WrittenCase[] = [
  {
    id: 'file-unconfirmed',
    situation: 'F1, before it confirms the new file',
    label: 'not saved',
    effect: 'fails',
    title: 'Readers still get all of v1',
    text: 'An editor swaps the name only after its new file is safely stored. E1 gets no OK, so it sends no SWAP. The name still refers to v1, which nothing has overwritten.',
    domains: [anyFaultOf('F1', { before: sends('OK') })],
    when: [ONE_SERVER, NEVER_SWAPPED, ALL_READ],
  },
  {
    id: 'only-copy',
    situation: 'F1, while it has the only copy of E1’s file',
    label: 'unreadable',
    effect: 'fails',
    title: 'The name refers to a file that nobody can fetch',
    text: 'The swap is **atomic**, but it does not replicate the file. F1 has not finished its copy to F2, so the new version cannot be read until F1 answers again.',
    domains: [silenceOf('F1')],
    when: [some('R*: read', { state: 'failed' }), every('E1: save', { state: 'done' })],
  },
  {
    id: 'copy-serves',
    situation: 'F1, once F2 has received E1’s file',
    label: 'F2 serves',
    effect: 'succeeds',
    title: 'Readers fetch the new version from F2',
    text: 'The name refers to a version, not to a server. A file never changes, so F2’s copy is as good as the original on F1.',
    domains: [silenceOf('F1')],
    when: [ALL_SAVED, ALL_READ],
  },
  {
    id: 'file-on-disk',
    situation: 'F1, after it confirms the new file',
    label: 'saved',
    effect: 'succeeds',
    title: 'The new file survives the restart',
    text: 'F1 confirms a file only when it is on its disk, so the name refers to a complete file. The restart can interrupt only the copying between F1 and F2.',
    domains: [restartOf('F1')],
    when: [ALL_SAVED, ALL_READ],
  },
  {
    id: 'other-file-server',
    situation: 'F2, during the update',
    label: 'saved',
    effect: 'succeeds',
    title: 'The update does not need F2',
    text: 'E1’s new file is on F1, and the swap does not wait for the copy to F2. A client that gets no answer from F2 turns to F1, so every edit is saved and every read succeeds.',
    domains: [anyFaultOf('F2')],
    when: [ALL_SAVED, ALL_READ],
  },
]

const partnerServes = (id: string, situation: string, domain: Domain): WrittenCase => ({
  id,
  situation,
  label: 'both edits saved',
  effect: 'succeeds',
  title: 'The other directory server goes on alone',
  text: 'While both servers work, each stores a swap before its partner commits it. The other server therefore has every committed swap, and serves alone after a timeout. Its **compare-and-swap** still makes the losing editor retry.',
  domains: [domain],
  when: [
    TWO_SERVERS,
    ALL_SAVED,
    ALL_READ,
    NO_LOST_UPDATE,
    metricIs('namesForked', '=', 0),
    decides('D* serves alone*'),
  ],
})

const OF_THE_DIRECTORY: WrittenCase[] = [
  {
    id: 'directory-silent',
    situation: 'D1, before it commits the swap',
    label: 'v1, unavailable',
    effect: 'fails',
    title: 'The name keeps v1, but nobody can look it up',
    text: 'The **commit block** does not hold the swap, so the name still refers to v1. D1 is the only directory server, so readers cannot open the file, and E1 cannot learn the outcome.',
    domains: [
      crashOf('D1', { before: COMMIT_POINT }),
      isolationOf('D1', { before: receives('SWAP*') }),
    ],
    when: [ONE_SERVER, NEVER_SWAPPED, CANNOT_OPEN],
  },
  {
    id: 'directory-silent-later',
    situation: 'D1, once the swap is sure to commit',
    label: 'v2, unavailable',
    effect: 'fails',
    title: 'The name has v2, but nobody can look it up',
    text: 'One write of the **commit block** makes the swap durable. But D1 is the only directory server, so readers cannot open the file until it answers again.',
    domains: [
      crashOf('D1', { after: COMMIT_POINT }),
      isolationOf('D1', { after: receives('SWAP*') }),
    ],
    when: [ONE_SERVER, CANNOT_OPEN],
  },
  {
    id: 'swap-after-restart',
    situation: 'D1, before the commit block is written',
    label: 'saved',
    effect: 'succeeds',
    title: 'D1 performs the swap after its restart',
    text: 'Nothing of the swap is on the disk, so D1 restarts with the name at v1. E1 resends SWAP if the restart has lost it, and the comparison with v1 still succeeds.',
    domains: [restartOf('D1', { before: COMMIT_POINT })],
    when: [ONE_SERVER, SAME_FATES, { never: REDO }],
  },
  {
    id: 'swap-repeated',
    situation: 'D1, between the commit block and its OK',
    label: 'saved once',
    effect: 'succeeds',
    title: 'The swap takes effect exactly once',
    text: 'Recovery **redoes** the swap from the commit block. E1 has no OK and resends SWAP, which fails its comparison. E1 then looks up the name, and finds its own v2.',
    domains: [restartOf('D1', { after: COMMIT_POINT, before: sends('OK') })],
    when: [ONE_SERVER, SAME_FATES, { occurs: REDO }, decides('D1 refuses the swap*')],
  },
  {
    id: 'swap-redone',
    situation: 'D1, between its OK and emptying the commit block',
    label: 'redone',
    effect: 'succeeds',
    title: 'Recovery redoes the swap',
    text: 'Recovery finds the swap in the **commit block**, and writes it to the directory block, whether or not it is there already. The OK that E1 received stays true.',
    domains: [restartOf('D1', { after: sends('OK'), before: EMPTIED })],
    when: [ONE_SERVER, SAME_FATES, { occurs: REDO }],
    highlight: ['redo'],
    until: REDO,
  },
  {
    id: 'swap-complete',
    situation: 'D1, once the commit block is empty again',
    label: 'no change',
    effect: 'succeeds',
    title: 'Nothing is left to redo',
    text: 'D1 empties the **commit block** only after the directory block has the swap. It restarts with the name at v2.',
    domains: [restartOf('D1', { after: EMPTIED })],
    when: [ONE_SERVER, SAME_FATES, { never: REDO }],
  },
  partnerServes('partner-serves', 'D1 or D2, during the swaps', crashOf('D*')),
  partnerServes(
    'partner-cut-off',
    'D1 or D2, before or after the two swaps collide',
    isolationOf('D*'),
  ),
  {
    id: 'servers-diverge',
    situation: 'D1 or D2, while the two swaps collide',
    label: 'copies diverge',
    effect: 'harms',
    title: 'Each directory server commits a different swap',
    text: 'Neither server can tell a partition from a crash, so both go on alone. Each compares with its own copy of the name, finds v1, and swaps. Two servers tolerate a crash, but not a **partition**.',
    domains: [isolationOf('D*', { after: receives('SWAP*') })],
    when: [
      TWO_SERVERS,
      metricIs('namesForked', '>', 0),
      decides('D1 serves alone*'),
      decides('D2 serves alone*'),
    ],
  },
  {
    id: 'partner-rejoins',
    situation: 'D1 or D2, during the swaps',
    label: 'both edits saved',
    effect: 'succeeds',
    title: '{machine} rejoins its partner',
    text: '{machine} may have missed a swap, so it serves again only when it has the same updates as its partner. The **compare-and-swap** still lets just one editor replace v1, and the other retries.',
    domains: [restartOf('D*')],
    when: [TWO_SERVERS, ALL_SAVED, NO_LOST_UPDATE, decides('{machine} serves with its partner*')],
  },
]

export const whatIf: WhatIf = {
  rounds: [
    // From the two stored files to the loser's CONFLICT.
    { from: { ms: 4113.5 }, to: { ms: 4168 } },
    { run: 'one-editor', from: { ms: 4040 }, to: { ms: 4200 } },
  ],
  cases: [
    ...OF_THE_CLIENTS,
    ...OF_THE_FILE_SERVERS,
    ...OF_THE_DIRECTORY,
    lostRequest(lossOf(['COMMIT*', 'SWAP*', 'INTENTION'])),
    {
      id: 'winner-changes',
      situation: 'The SWAP that would have won',
      label: 'the other wins',
      effect: 'succeeds',
      title: 'The lost SWAP lets E2 win the race',
      text: 'While E1 waits to resend, E2 swaps the name. E1’s SWAP still expects v1, so the **compare-and-swap** refuses it, and E1 repeats its edit on the new version. No update is lost.',
      domains: [lossOf('SWAP*', { from: ['E1'] })],
      when: [
        TWO_SERVERS,
        ALL_SAVED,
        NO_LOST_UPDATE,
        decides('E1 cannot save, because another editor*'),
      ],
    },
    lostReply(lossOf(['OK', 'ACK', 'REFUSED', 'CONFLICT'])),
  ],
}
