import {
  anyFaultOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  restartOf,
  sends,
  silenceOf,
  some,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

/** A's first write, and the quiet time after it. The next reads show the result. */
const ROUND = { from: { ms: 200 }, to: { ms: 282 } }
const WRITE_QUORUM = ['S1', 'S2', 'S3']
const OTHERS = ['S4', 'S5']
const FRESH = metricIs('staleReads', '=', 0)
const ALL_DONE = every('*', { state: 'done' })
const STORED = { kind: 'copyStored' }
const COMMITTED = { kind: 'copyWriteCommitted' }
const NEXT_READ = { kind: 'copyReadEnded', entity: 'B/file', after: COMMITTED }
const THIRD_WRITE = sends('WRITE*', 3)

export const whatIf: WhatIf = {
  rounds: [ROUND, { run: 'majority', ...ROUND }],
  cases: [
    {
      id: 'another-quorum',
      situation: 'S1, S2 or S3, before its ACK',
      label: 'S4 steps in',
      effect: 'succeeds',
      title: 'The write commits without {machine}',
      text: 'A times out on {machine}, and uses S4 instead. A **write quorum** is any three of the five replicas, so this one too overlaps every read quorum.',
      domains: [silenceOf(WRITE_QUORUM, { before: sends('ACK') })],
      when: [FRESH, ALL_DONE, decides('A skips {machine}*'), decides('A commits v1, because *S4*')],
      until: COMMITTED,
    },
    {
      id: 'two-copies-left',
      situation: 'S1, S2 or S3, after its ACK',
      label: 'reads find v1',
      effect: 'succeeds',
      title: 'Reads find the write without {machine}',
      text: 'The other two replicas of the write quorum store v1 as well. A **read quorum** is now three of the remaining four replicas, so it includes at least one of those two.',
      domains: [silenceOf(WRITE_QUORUM, { after: sends('ACK') })],
      when: [FRESH, ALL_DONE, decides('A skips {machine}*')],
      until: NEXT_READ,
    },
    {
      id: 'another-reader',
      situation: 'S4 or S5, outside the write quorum',
      label: 'S2 steps in',
      effect: 'succeeds',
      title: 'B reads from another replica',
      text: 'A’s write does not use {machine}. B times out on it, and asks S2 instead. Because **R + W > N**, any three replicas include one with the latest write.',
      domains: [silenceOf(OTHERS)],
      when: [FRESH, ALL_DONE, decides('B skips {machine}*'), decides('B returns *S2*')],
      until: { kind: 'copyReadEnded', entity: 'B/file', nth: 2 },
    },
    {
      id: 'restarts-with-v0',
      situation: 'S1, S2 or S3, before v1 is on its disk',
      label: 'commits',
      effect: 'succeeds',
      title: 'The write commits all the same',
      text: '{machine} restarts with v0, but has not acknowledged v1, so A does not count it yet. A resends any request that the restart has lost, and commits only when it has three ACKs.',
      domains: [restartOf(WRITE_QUORUM, { before: writes('disk') })],
      when: [FRESH, ALL_DONE, decides('{machine} serves v0 at once*')],
      until: COMMITTED,
    },
    {
      id: 'restarts-with-v1',
      situation: 'S1, S2 or S3, once v1 is on its disk',
      label: 'keeps v1',
      effect: 'succeeds',
      title: '{machine} still has v1',
      text: 'A replica writes a version to its disk before it sends its ACK, so a restart cannot erase an acknowledged write. The whole **write quorum** keeps v1, and every read quorum overlaps it.',
      domains: [restartOf(WRITE_QUORUM, { after: writes('disk') })],
      when: [FRESH, ALL_DONE, decides('{machine} serves v1 at once*')],
    },
    {
      id: 'old-but-harmless',
      situation: 'S4 or S5, outside the write quorum',
      label: 'no stale read',
      effect: 'succeeds',
      title: '{machine} serves its old version at once',
      text: '{machine} restarts with v0, and need not catch up. A reader takes the highest version of a whole **read quorum**, so an old copy cannot hide a committed write.',
      domains: [restartOf(OTHERS)],
      when: [FRESH, ALL_DONE, decides('{machine} serves v0 at once*')],
    },
    {
      id: 'nothing-written',
      situation: 'A, before its first WRITE',
      label: 'not written',
      effect: 'fails',
      title: 'Every replica keeps v0',
      text: 'Asking for the current version changes no replica, so B goes on reading v0, which is still the latest. In this model every write goes through A, so B’s writes fail too.',
      domains: [anyFaultOf('A', { before: sends('WRITE*') })],
      when: [FRESH, { never: STORED }, every('B: write', { state: 'failed' })],
    },
    {
      id: 'partly-written',
      situation: 'A, between its first and third WRITE',
      label: 'partly written',
      effect: 'fails',
      title: 'The write fails halfway',
      text: 'Fewer than three replicas store v1, and nothing undoes that. **R + W > N** protects only a write that has reached a full quorum: B misses v1, although a read that asked S1 would return it.',
      domains: [anyFaultOf('A', { after: sends('WRITE*'), before: THIRD_WRITE })],
      when: [{ occurs: STORED }, { never: COMMITTED }, neverDecides('B returns v1*')],
      until: STORED,
    },
    {
      id: 'quorum-reached',
      situation: 'A, after its third WRITE',
      label: 'v1 kept, B cannot write',
      effect: 'fails',
      title: 'B reads v1, but cannot write',
      text: 'A full **write quorum** stores v1, so every later read finds it, whether or not A gets the ACKs. In this model every write goes through A, so B’s writes fail.',
      domains: [anyFaultOf('A', { after: THIRD_WRITE })],
      when: [FRESH, decides('B returns v1*'), every('B: write', { state: 'failed' })],
    },
    {
      id: 'reader-crashes',
      situation: 'B, during or between its reads',
      label: 'only B stops',
      effect: 'fails',
      title: 'Only B’s own work stops',
      text: 'In this run a read takes no lock and changes no replica. B therefore leaves nothing behind, and A’s reads and writes go on.',
      domains: [erasureOf('B')],
      when: [FRESH, every('A: *', { state: 'done' })],
    },
    {
      id: 'reader-cut-off',
      situation: 'B, during or between its reads',
      label: 'B’s reads fail',
      effect: 'fails',
      title: 'B’s reads fail, and A goes on',
      text: 'B cannot gather a **read quorum**, so its reads fail instead of returning stale data. A still reaches all five replicas. Only the side of a partition that has a quorum can work.',
      domains: [isolationOf('B')],
      when: [
        FRESH,
        every('A: *', { state: 'done' }),
        some('B: read', { result: 'finds too few replicas' }),
      ],
      until: { kind: 'copyReadRefused', entity: 'B/file' },
    },
    lostRequest(lossOf(['VERSION?', 'WRITE*', 'READ'])),
    lostReply(lossOf(['v0', 'v1', 'ACK'])),
  ],
}
