import {
  anyFaultOf,
  crashOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  receives,
  restartOf,
  SAME_FATES,
  sends,
  silenceOf,
  some,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf, WrittenCase } from '../../../../scenario/document/schema/case-schema.ts'

/** The first fetches and W1's first store. The next opens, which show the result, follow it. */
const ROUND = { to: { ms: 3000 } }
const READERS = ['W2', 'W3']
const FRESH = metricIs('staleReads', '=', 0)
const STALE = metricIs('staleReads', '>', 0)
const HAS_COPY = receives('DATA*')
const ON_DISK = writes('disk')
const LAST_INVALIDATE = sends('INVALIDATE', -1)
const STORE_UNKNOWN = some('W1: store', { result: 'outcome unknown' })
const DROPS_CALLBACK = 'F drops {machine}’s callback*'
const USES_V0 = 'W* uses its cached v0*'
const STALE_READ = {
  kind: 'fileOpened',
  entity: 'W*.user',
  where: { version: 0 },
  after: { kind: 'fileSaved' },
}

const OF_THE_SERVER: WrittenCase[] = [
  {
    id: 'server-silent',
    situation: 'F, before it stores version 1',
    label: 'only cache hits',
    effect: 'fails',
    title: 'Only cached copies can be read',
    text: 'Nobody can fetch or store the file. A workstation that holds a **callback** goes on reading its copy without asking F. That copy is not stale, because version 0 stays the latest.',
    domains: [crashOf('F', { before: ON_DISK }), isolationOf('F', { before: receives('STORE') })],
    when: [FRESH, some('W1: *', { state: 'failed' }), { never: { kind: 'fileCommitted' } }],
  },
  {
    id: 'server-silent-in-store',
    situation: 'F, with v1, until the last INVALIDATE has left',
    label: 'store fails',
    effect: 'fails',
    title: 'Version 1 is on the disk, but version 0 is still read',
    text: 'A workstation that gets no INVALIDATE goes on reading version 0. Such a read is not stale, because F never acknowledges the store. W1 cannot tell whether its store took effect.',
    domains: [
      crashOf('F', { after: ON_DISK, before: LAST_INVALIDATE }),
      isolationOf('F', { after: receives('STORE'), before: LAST_INVALIDATE }),
    ],
    when: [FRESH, STORE_UNKNOWN, decides(USES_V0)],
  },
  {
    id: 'server-silent-later',
    situation: 'F, once the last INVALIDATE has left',
    label: 'opens fail',
    effect: 'fails',
    title: 'W2 and W3 cannot open the file',
    text: 'W2 and W3 have given up their callbacks, so they may not use version 0. They cannot fetch version 1 either. Their opens fail instead of returning stale data.',
    domains: [silenceOf('F', { after: LAST_INVALIDATE })],
    when: [FRESH, neverDecides(USES_V0), decides('W2 cannot open*'), decides('W3 cannot open*')],
  },
  {
    id: 'no-callbacks-yet',
    situation: 'F, before it answers the first FETCH',
    label: 'no change',
    effect: 'succeeds',
    title: 'F has no promise to forget',
    text: 'The restart erases F’s callback table, but no workstation relies on a **callback** yet. F records all of them afterwards, and keeps every promise.',
    domains: [restartOf('F', { before: sends('DATA*') })],
    when: [FRESH, SAME_FATES],
  },
  {
    id: 'callbacks-forgotten',
    situation: 'F, while a reader holds a callback',
    label: 'stale read',
    effect: 'harms',
    title: 'F forgets its promise, and a read is stale',
    text: 'The callback table is only in F’s memory, so the restart erases it. A reader whose **callback** is forgotten gets no INVALIDATE. It takes the silence to mean “unchanged”, and reads version 0.',
    domains: [restartOf('F', { after: sends('DATA*'), before: LAST_INVALIDATE })],
    when: [STALE, decides(USES_V0)],
    highlight: ['stale read*'],
    until: STALE_READ,
  },
  {
    id: 'stored-twice',
    situation: 'F, between the last INVALIDATE and its ACK',
    label: 'stored twice',
    effect: 'succeeds',
    title: 'F stores the same edit twice',
    text: 'W1 gets no ACK, and resends STORE. The restart has erased F’s record of that request, so F cannot recognise the **duplicate**, and stores it as version 2. Both readers have had their INVALIDATE, so no read is stale.',
    domains: [restartOf('F', { after: LAST_INVALIDATE, before: sends('ACK') })],
    when: [FRESH, decides('W1 overwrites v1*')],
  },
  {
    id: 'writer-forgotten',
    situation: 'F, after its ACK to W1',
    label: 'no stale read',
    effect: 'succeeds',
    title: 'F forgets only W1’s callback',
    text: 'W2 and W3 hold no **callback**, so they fetch the file again. W1 trusts a promise that F has forgotten. That does no harm here, but only because the next store is W1’s own.',
    domains: [restartOf('F', { after: sends('ACK') })],
    when: [FRESH],
  },
]

const OF_A_READER: WrittenCase[] = [
  {
    id: 'no-copy-yet',
    situation: 'A workstation, before it has a copy',
    label: 'no stale read',
    effect: 'succeeds',
    title: '{machine} has no copy that could go stale',
    text: 'The crash cancels any open that {machine} has begun. Its cache is empty, so it cannot read the file without a FETCH, which returns the latest version.',
    domains: [erasureOf('W*', { before: HAS_COPY })],
    when: [FRESH, neverDecides(DROPS_CALLBACK)],
  },
  {
    id: 'store-waits',
    situation: 'A reader with a copy, before its ACK',
    label: 'store delayed',
    effect: 'succeeds',
    title: 'W1’s store waits for {machine}',
    text: 'F acknowledges the store only after its INVALIDATE to {machine} has timed out, and drops that **callback**. No read is stale, because the crash also erases the copy.',
    domains: [crashOf(READERS, { after: HAS_COPY, before: sends('ACK') })],
    when: [FRESH, decides(DROPS_CALLBACK)],
    until: { kind: 'fileSaved' },
  },
  {
    id: 'reader-released',
    situation: 'A reader, after it acknowledges INVALIDATE',
    label: 'no delay',
    effect: 'succeeds',
    title: 'F owes {machine} nothing',
    text: 'A **callback** promises just one INVALIDATE, and {machine} has had it. {machine} has not fetched the file again, so it holds no new callback, and no store waits for it.',
    domains: [crashOf(READERS, { after: sends('ACK') })],
    when: [FRESH, neverDecides(DROPS_CALLBACK)],
  },
  {
    id: 'cache-erased',
    situation: 'A reader, once it has a copy',
    label: 'fetched again',
    effect: 'succeeds',
    title: '{machine} fetches the file again',
    text: 'The restart erases {machine}’s cache, so no old copy is left to trust. Its next open fetches the latest version, and gets a new **callback**.',
    domains: [restartOf(READERS, { after: HAS_COPY })],
    when: [FRESH, decides('{machine} fetches the file, because it has no cached copy*')],
    until: { kind: 'fileOpened', entity: '{machine}.user*', after: { kind: 'reboot' } },
  },
  {
    id: 'cut-off-without-copy',
    situation: 'A workstation, before it has a copy',
    label: 'opens fail',
    effect: 'fails',
    title: '{machine} cannot open the file',
    text: '{machine} has nothing in its cache, and cannot fetch the file from F. Its opens fail, so it never reads a stale version.',
    domains: [isolationOf('W*', { before: HAS_COPY })],
    when: [FRESH, every('{machine}: open', { state: 'failed' })],
  },
  {
    id: 'invalidation-cut-off',
    situation: 'A reader with a copy, before INVALIDATE',
    label: 'stale read',
    effect: 'harms',
    title: '{machine} reads a stale copy',
    text: 'F gives up on INVALIDATE, and acknowledges the store. {machine} takes the silence to mean “unchanged”, and reads version 0. A **lease**, which is a callback that expires, would limit this.',
    domains: [isolationOf(READERS, { after: HAS_COPY, before: receives('INVALIDATE') })],
    when: [decides(DROPS_CALLBACK), some('{machine}: open', { result: 'reads stale v0' })],
    highlight: ['stale read*'],
    until: { ...STALE_READ, entity: '{machine}.user' },
  },
  {
    id: 'cut-off-invalidated',
    situation: 'A reader, after INVALIDATE arrives',
    label: 'opens fail',
    effect: 'fails',
    title: '{machine} cannot open the file',
    text: '{machine} has given up its **callback**, so it may not use version 0. It cannot fetch version 1 either. Its next open fails instead of returning stale data.',
    domains: [isolationOf(READERS, { after: receives('INVALIDATE') })],
    when: [FRESH, decides('{machine} cannot open the file, because it must not use*')],
  },
]

const BEFORE_STORE = { after: HAS_COPY, before: sends('STORE') }
const V0_STAYS = [FRESH, decides('W2 uses its cached v0*'), decides('W3 uses its cached v0*')]

const OF_THE_WRITER: WrittenCase[] = [
  {
    id: 'writer-crashes',
    situation: 'W1, with a copy, before its STORE',
    label: 'not stored',
    effect: 'succeeds',
    title: 'F keeps version 0',
    text: 'W1 crashes before it sends an edit, so F has no change to report. W2 and W3 keep their **callbacks**, and rightly read version 0 from their caches.',
    domains: [erasureOf('W1', BEFORE_STORE)],
    when: V0_STAYS,
  },
  {
    id: 'never-stored',
    situation: 'W1, with a copy, before its STORE',
    label: 'not stored',
    effect: 'fails',
    title: 'F keeps version 0',
    text: 'W1’s edit never reaches F, so F has no change to report. W2 and W3 keep their **callbacks**, and rightly read version 0 from their caches.',
    domains: [isolationOf('W1', BEFORE_STORE)],
    when: V0_STAYS,
  },
  {
    id: 'stored-unconfirmed',
    situation: 'W1, while it waits for the ACK',
    label: 'stored',
    effect: 'succeeds',
    title: 'F stores version 1, but W1 is not told',
    text: 'F has the whole file, and needs nothing more from W1. The **invalidations** are F’s job, not the writer’s, so W2 and W3 are told, and fetch version 1.',
    domains: [anyFaultOf('W1', { after: sends('STORE'), before: receives('ACK') })],
    when: [FRESH, decides('W2 fetches the file, because F has invalidated its cached v0*')],
  },
  {
    id: 'store-complete',
    situation: 'W1, after the ACK',
    label: 'stored',
    effect: 'succeeds',
    title: 'Version 1 does not depend on W1',
    text: 'F sends its ACK only when version 1 is on its disk and the other copies are invalidated. W2 and W3 fetch it from F, without any help from W1.',
    domains: [anyFaultOf('W1', { after: receives('ACK') })],
    when: [FRESH, decides('W2 fetches the file, because F has invalidated its cached v0*')],
  },
]

export const whatIf: WhatIf = {
  rounds: [ROUND, { run: 'callbacks', ...ROUND }],
  cases: [
    ...OF_THE_SERVER,
    ...OF_A_READER,
    ...OF_THE_WRITER,
    lostRequest(lossOf(['FETCH', 'STORE'])),
    {
      id: 'invalidation-lost',
      situation: 'INVALIDATE',
      label: 'sent again',
      effect: 'succeeds',
      title: 'F repeats the invalidation, and the store waits',
      text: 'F resends INVALIDATE, and acknowledges W1’s store only after {receiver} has replied. The store takes longer, but no old copy is trusted once it is complete.',
      domains: [lossOf('INVALIDATE')],
      when: [FRESH, SAME_FATES, decides('F resends INVALIDATE*')],
      until: { kind: 'fileSaved' },
    },
    lostReply(lossOf(['DATA*', 'ACK'])),
  ],
}
