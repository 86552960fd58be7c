import {
  begins,
  crashOf,
  decides,
  ends,
  erasureOf,
  every,
  restartOf,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  CaseCondition,
  Domain,
  WhatIf,
  WrittenCase,
} from '../../../../scenario/document/schema/case-schema.ts'

const SECOND_PUT = { kind: 'stablePutOpen', nth: 2 }
const OLD = every('S: balance', { state: 'done', result: 'reads 100' })
const NEW = every('S: balance', { state: 'done', result: 'reads 70' })
const UNAVAILABLE = every('S: balance', { state: 'waiting' })
const NO_REPAIR = decides('S repairs nothing*')
const REPAIRS_DISK_1 = decides('S repairs disk 1 from disk 2*')
const CLEANED = { kind: 'cleanupClose', after: { kind: 'reboot' }, nth: -1 }
/** A block can tear only from the instant at which the head reaches it. */
const HEAD_AT_DISK_1 = begins('overwriting')
const HEAD_AT_DISK_2 = begins('overwriting', 2)
const FIRST_WRITE_ENDS = ends('write 70')

const staysDown = (
  id: string,
  situation: string,
  text: string,
  domain: Domain,
  cutAfter: CaseCondition,
): WrittenCase => ({
  id,
  situation,
  label: 'unavailable',
  effect: 'harms',
  title: 'The balance is safe, but unavailable',
  text: `${text} But both disks belong to S, so nobody can read the balance until S restarts.`,
  domains: [domain],
  when: [cutAfter, UNAVAILABLE],
})

export const whatIf: WhatIf = {
  rounds: [
    { from: SECOND_PUT },
    ...['no-crash', 'second', 'between'].map((run) => ({ run, from: SECOND_PUT })),
  ],
  cases: [
    {
      id: 'nothing-written',
      situation: 'S, before the write reaches disk 1',
      label: 'old balance',
      effect: 'fails',
      title: 'The balance is still 100',
      text: 'The disk’s head has not reached the block, so the crash only cancels the write. **Cleanup** finds two good copies of 100, and repairs nothing.',
      domains: [erasureOf('S', { before: HEAD_AT_DISK_1 })],
      when: [OLD, NO_REPAIR, { never: { kind: 'blockTorn' } }],
      until: CLEANED,
    },
    {
      id: 'first-torn',
      situation: 'S, while it overwrites the block on disk 1',
      label: 'old balance',
      effect: 'fails',
      title: 'Cleanup restores the old balance',
      text: 'The block on disk 1 is **torn**, and fails its checksum. S has not touched disk 2 yet, so Cleanup repairs disk 1 from it. The balance is 100, as if the write had never begun.',
      domains: [erasureOf('S', { after: HEAD_AT_DISK_1, before: FIRST_WRITE_ENDS })],
      when: [OLD, REPAIRS_DISK_1],
      highlight: ['S: Disk 1'],
      until: CLEANED,
    },
    {
      id: 'copies-differ',
      situation: 'S, when only disk 1 has 70',
      label: 'new balance',
      effect: 'succeeds',
      title: 'Cleanup completes the write',
      text: 'Both copies are good, but they differ. Disk 1 is always written first, so it has the newer one. **Cleanup** copies 70 to disk 2.',
      domains: [erasureOf('S', { after: FIRST_WRITE_ENDS, before: HEAD_AT_DISK_2 })],
      when: [NEW, decides('S copies disk 1 to disk 2*')],
      highlight: ['S: Disk 2'],
      until: CLEANED,
    },
    {
      id: 'second-torn',
      situation: 'S, while the block on disk 2 is half written',
      label: 'new balance',
      effect: 'succeeds',
      title: 'Cleanup repairs disk 2, and completes the write',
      text: 'The block on disk 2 is **torn**. S began that write only after it had verified 70 on disk 1, so Cleanup has a good copy to repair it from.',
      domains: [erasureOf('S', { after: HEAD_AT_DISK_2, before: writes('disk2') })],
      when: [NEW, decides('S repairs disk 2 from disk 1*')],
      highlight: ['S: Disk 2'],
      until: CLEANED,
    },
    {
      id: 'both-written',
      situation: 'S, once both disks have 70',
      label: 'new balance',
      effect: 'succeeds',
      title: 'The balance is 70',
      text: 'The crash erases only S’s memory. **Cleanup** finds two good copies of 70, and repairs nothing.',
      domains: [restartOf('S', { after: writes('disk2') })],
      when: [NEW, NO_REPAIR],
      until: CLEANED,
    },
    {
      id: 'restarts-sooner',
      situation: 'S, while it is down',
      label: 'old balance',
      effect: 'fails',
      title: 'Cleanup restores the old balance, as before',
      text: '**Cleanup** decides only from what the disks hold, so it does not matter when S restarts. Disk 1 is torn, and Cleanup repairs it from disk 2.',
      domains: [restartOf('S', { after: begins('crashed'), before: begins('restart') })],
      when: [OLD, REPAIRS_DISK_1],
      until: CLEANED,
    },
    {
      id: 'cleanup-again',
      situation: 'S, during Cleanup, before disk 1 is repaired',
      label: 'old balance',
      effect: 'fails',
      title: 'Cleanup starts again',
      text: '**Cleanup** never writes to the only good copy, so it can be interrupted any number of times. Disk 2 still has 100, and the next Cleanup repairs disk 1 from it.',
      domains: [restartOf('S', { after: begins('restart'), before: writes('disk1') })],
      when: [OLD, REPAIRS_DISK_1],
      highlight: ['S: Disk 1'],
      until: CLEANED,
    },
    {
      id: 'repaired',
      situation: 'S, once disk 1 is repaired',
      label: 'old balance',
      effect: 'fails',
      title: 'Nothing is left to repair',
      text: 'The first **Cleanup** has already restored disk 1. The second finds two good copies of 100, and leaves them as they are.',
      domains: [restartOf('S', { after: writes('disk1') })],
      when: [OLD, NO_REPAIR],
      until: CLEANED,
    },
    staysDown(
      'down-with-old',
      'S, before disk 1 has 70',
      'Disk 2 is untouched, so **Cleanup** will find the old balance, 100.',
      crashOf('S', { before: FIRST_WRITE_ENDS }),
      is('cutAfter', 0),
    ),
    staysDown(
      'down-with-new',
      'S, when only disk 1 has 70',
      'Disk 1 has a good copy of 70, and **Cleanup** will keep that value.',
      crashOf('S', { after: FIRST_WRITE_ENDS, before: writes('disk2') }),
      isNot('cutAfter', 1),
    ),
    staysDown(
      'down-with-both',
      'S, once both disks have 70',
      'Each disk has a good copy of 70, and the crash erases only S’s memory.',
      crashOf('S', { after: writes('disk2') }),
      isNot('cutAfter', 1),
    ),
    staysDown(
      'down-again',
      'S, after its restart',
      '**Cleanup** never writes to the only good copy, so disk 2 still has 100.',
      crashOf('S', { after: begins('restart') }),
      is('cutAfter', 1),
    ),
  ],
}
