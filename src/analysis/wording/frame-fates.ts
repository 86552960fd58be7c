/** Why a frame is ignored, damaged or lost. A lesson's first load has these words, but not the descriptions of all records. */
import type { DamageReason, IgnoreReason, LossReason } from '../../simulation/trace/kinds.ts'
import type { Wording } from './descriptions.ts'

export const IGNORED: Wording<typeof IgnoreReason> = {
  oldSequence: 'its sequence number is out of date',
  nobodyWaits: 'no process is waiting for it',
  noSuchProcess: 'there is no such process',
  staleIncarnation: 'it belongs to a call from before a restart',
  checksum: 'it has a bad checksum',
  notMine: 'its destination is not on this host',
  outOfOrder: 'it is out of order and will be retransmitted',
  noMember: 'no member of the group is here',
}
export const DAMAGED: Wording<typeof DamageReason> = {
  collision: 'it collided with another signal',
  bitError: 'a bit error occurred',
  corrupted: 'an injected fault corrupted it',
  cutShort: 'it was truncated',
  ownTransmission: 'the receiver was transmitting',
}
export const LOST: Wording<typeof LossReason> = {
  intervention: 'an injected fault dropped it',
  rate: 'random packet loss',
  powerOff: 'the machine is down',
  cut: 'the network is partitioned',
}
