/** How a scenario's kernels behave: V's own defaults where the document does not say otherwise. */

import { BadInput } from '../../simulation/engine/assert.ts'
import { DEFAULT_OPTIONS, type KernelOptions } from '../../simulation/kernel/options.ts'
import type { BoundOptions } from '../document/binding/bound.ts'
import { numberOr, wordOr } from './options.ts'

const SURVEY_OPTIONS = ['hardwareMicros', 'schedulingMicros', 'protocolMicros', 'mips']
/** Descriptors are made when a kernel boots: a pool beyond any use would fill the memory of the reader's machine. */
const ALIENS_MAX = 1_024
const KERNEL_OPTIONS = [
  'retransmitMs',
  'retriesMax',
  'alienRetentionMs',
  'aliens',
  'duplicateTable',
  'binding',
  'localTransfer',
  'liveness',
  'enquireMs',
  'probeMs',
  'silenceMs',
  'orphanExtermination',
  'segments',
  'grantCheck',
  'bulk',
  'onError',
  'windowPackets',
  'groupUsers',
  'groupMatch',
  'groupNack',
  'groupProbes',
  'groupNumbers',
  'lateReplies',
  'replyJitter',
  'replyJitterMs',
  'headers',
  'groupDead',
  'guests',
]

export function kernelOptions(
  options: BoundOptions,
  transportKeys: readonly string[] = [],
): KernelOptions {
  const given = { of: options, place: 'kernel.options' }
  for (const key of Object.keys(options)) {
    if (![...KERNEL_OPTIONS, ...SURVEY_OPTIONS, ...transportKeys].includes(key)) {
      throw new BadInput(
        `The kernel has no option “${key}”: ${KERNEL_OPTIONS.join(', ')}.`,
        given.place,
      )
    }
  }
  const d = DEFAULT_OPTIONS
  return {
    retransmitNs: Math.round(numberOr(given, 'retransmitMs', d.retransmitNs / 1e6) * 1e6),
    retriesMax: numberOr(given, 'retriesMax', d.retriesMax),
    alienRetentionNs: Math.round(
      numberOr(given, 'alienRetentionMs', d.alienRetentionNs / 1e6) * 1e6,
    ),
    aliens: numberOr(given, 'aliens', d.aliens, ALIENS_MAX),
    duplicateTable: wordOr(given, 'duplicateTable', d.duplicateTable, ['off', 'volatile', 'kept']),
    binding: wordOr(given, 'binding', d.binding, ['unchecked', 'checked']),
    localTransfer: wordOr(given, 'localTransfer', d.localTransfer, ['memory', 'registers']),
    liveness: wordOr(given, 'liveness', d.liveness, ['bare-timeout', 'reply-pending', 'probe']),
    enquireNs: Math.round(numberOr(given, 'enquireMs', d.enquireNs / 1e6) * 1e6),
    probeNs: Math.round(numberOr(given, 'probeMs', d.probeNs / 1e6) * 1e6),
    silenceNs: Math.round(numberOr(given, 'silenceMs', d.silenceNs / 1e6) * 1e6),
    orphans:
      wordOr(given, 'orphanExtermination', 'off', ['off', 'on']) === 'on' ? 'exterminated' : 'left',
    segments: wordOr(given, 'segments', d.segments, ['on', 'off']),
    grantCheck: wordOr(given, 'grantCheck', d.grantCheck, ['on', 'off']),
    bulk: wordOr(given, 'bulk', d.bulk, ['blast', 'window', 'stop-and-wait']),
    onError: wordOr(given, 'onError', d.onError, ['whole', 'go-back-n', 'selective']),
    windowPackets: Math.max(1, Math.round(numberOr(given, 'windowPackets', d.windowPackets))),
    groupUsers: wordOr(given, 'groupUsers', d.groupUsers, ['checked', 'unchecked']),
    groupMatch: wordOr(given, 'groupMatch', d.groupMatch, ['identifier', 'address']),
    groupNack: wordOr(given, 'groupNack', d.groupNack, ['never', 'always']),
    groupProbes: numberOr(given, 'groupProbes', d.groupProbes),
    groupNumbers: numberOr(given, 'groupNumbers', d.groupNumbers),
    lateReplies: wordOr(given, 'lateReplies', d.lateReplies, ['discarded', 'accepted']),
    replyJitterNs:
      wordOr(given, 'replyJitter', 'on', ['off', 'on']) === 'off'
        ? 0
        : Math.round(numberOr(given, 'replyJitterMs', d.replyJitterNs / 1e6) * 1e6),
    groupDead: wordOr(given, 'groupDead', d.groupDead, ['removed', 'kept']),
    guests: wordOr(given, 'guests', d.guests, ['behind', 'equal']),
  }
}
