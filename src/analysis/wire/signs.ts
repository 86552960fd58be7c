/** Labelled signs that show what happened to a signal at a tap, stored in the order of the run. */
import { DamageReason, LossReason } from '../../trace/kinds.ts'
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import { countWhile } from '../../trace/search.ts'

export const SignKind = {
  /** The sender detects another signal and jams. */
  collision: 1,
  /** A collision after the slot time, by which a sender on a correct cable would have acquired it. */
  late: 2,
  /** Another signal corrupted a whole frame at this tap, and the sender did not detect it. */
  spoiled: 3,
  damaged: 4,
  lost: 5,
  overrun: 6,
  abandoned: 7,
} as const
export type SignKind = (typeof SignKind)[keyof typeof SignKind]

const SIGN_WORDS: Readonly<Record<SignKind, string>> = {
  [SignKind.collision]: 'collision',
  [SignKind.late]: 'late collision',
  [SignKind.spoiled]: 'undetected collision',
  [SignKind.damaged]: 'damaged',
  [SignKind.lost]: 'lost',
  [SignKind.overrun]: 'no buffer free',
  [SignKind.abandoned]: 'abandoned',
}

const DAMAGES: Readonly<Record<number, string>> = {
  [DamageReason.bitError]: 'bit error',
  [DamageReason.corrupted]: 'corrupted',
  [DamageReason.cutShort]: 'truncated',
  [DamageReason.ownTransmission]: 'was transmitting',
}
const LOSSES: Readonly<Record<number, string>> = {
  [LossReason.powerOff]: 'host down',
  [LossReason.cut]: 'lost at the cut',
}

export interface WireSign {
  readonly time: number
  /** The ordinal of the machine at whose tap it occurred, or -1 for the wire itself. */
  readonly host: number
  readonly kind: SignKind
  readonly record: RecordIndex
  readonly frame: EntityId
  /** The reason code stored in the trace. */
  readonly reason: number
}

/** Returns the short label shown beside the sign. */
export function signWord({ kind, reason }: Pick<WireSign, 'kind' | 'reason'>): string {
  const own = kind === SignKind.damaged ? DAMAGES : kind === SignKind.lost ? LOSSES : undefined
  return own?.[reason] ?? SIGN_WORDS[kind]
}

export class Signs {
  private readonly list: WireSign[] = []

  push(sign: WireSign): void {
    this.list.push(sign)
  }
  get count(): number {
    return this.list.length
  }
  at(i: number): WireSign {
    return this.list[i] as WireSign
  }
  /** Returns the position of the first sign at or after `time`. */
  from(time: number): number {
    return countWhile(this.list, (sign) => sign.time < time)
  }
}
