/** The names and numbers that must be unique across the systems and the shared code. */
import { COMMON_CHECKERS } from '../../simulation/checks/common-checkers.ts'
import { COMMON_REQUESTS, type Protocol, RESULTS } from '../../simulation/kernel/message.ts'
import { records as core } from '../../simulation/trace/core-records.ts'
import type { Checker, Metric } from '../../simulation/trace/fold.ts'
import { Kind, type KindName } from '../../simulation/trace/kinds.ts'
import { KERNEL_PACKETS } from '../../simulation/trace/packet-types.ts'
import { rejectDuplicates } from './duplicates.ts'
import { checkers } from './generated/checkers.ts'
import { metrics } from './generated/metrics.ts'
import { programs } from './generated/programs.ts'
import { protocol } from './generated/protocol.ts'
import { datagrams, records } from './generated/records.ts'
import { SHARED_METRICS } from './metrics.ts'

const SHARED = 'the shared code'

export function rejectDuplicateDeclarations(): void {
  const kinds = { [SHARED]: core, ...records }
  rejectDuplicates('record kind', kinds, Object.keys)
  rejectDuplicates('record id', kinds, (own) =>
    Object.keys(own).map((name) => Kind[name as KindName]),
  )
  const packets = { [SHARED]: KERNEL_PACKETS, ...datagrams }
  rejectDuplicates('packet type', packets, Object.keys)
  rejectDuplicates('packet type', packets, Object.values)
  rejectDuplicates<Protocol>(
    'message code',
    { [SHARED]: { ...COMMON_REQUESTS, ...RESULTS }, ...protocol },
    (own) => Object.values(own).map(([code]) => code),
  )
  rejectDuplicates('program', programs, (own) => own.map(({ name }) => name))
  rejectDuplicates<readonly Checker[]>('check', { [SHARED]: COMMON_CHECKERS, ...checkers }, (own) =>
    own.map(({ id }) => id),
  )
  // Metrics may share a name if each is for other programs.
  rejectDuplicates<readonly Metric[]>('metric', { [SHARED]: SHARED_METRICS, ...metrics }, (own) =>
    own.flatMap(({ name, programs }) => programs?.map((each) => `${name} of ${each}`) ?? [name]),
  )
}
