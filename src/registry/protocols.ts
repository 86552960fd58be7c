/** Every message code. */

import { COMMON_REQUESTS, type CodeLabels, type Protocol, RESULTS } from '../kernel/message.ts'
import { protocol } from './generated/protocol.ts'

export const PROTOCOLS: readonly Protocol[] = [COMMON_REQUESTS, RESULTS, ...Object.values(protocol)]

export const CODE_LABELS: CodeLabels = Object.fromEntries(
  PROTOCOLS.flatMap((protocol) => Object.values(protocol)),
)
