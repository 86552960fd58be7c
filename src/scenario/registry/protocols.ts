/** Every message code. */

import {
  COMMON_REQUESTS,
  type CodeLabels,
  type Protocol,
  RESULTS,
} from '../../simulation/kernel/message.ts'
import { protocol } from './generated/protocol.ts'

export const PROTOCOLS: readonly Protocol[] = [COMMON_REQUESTS, RESULTS, ...Object.values(protocol)]

type LabelIn<P> = P extends Protocol ? P[keyof P][1] : never
/** A comparison with a label that no protocol declares fails to compile. */
export type MessageCode = LabelIn<
  typeof COMMON_REQUESTS | typeof RESULTS | (typeof protocol)[keyof typeof protocol]
>

export const CODE_LABELS: CodeLabels = Object.fromEntries(
  PROTOCOLS.flatMap((protocol) => Object.values(protocol)),
)
