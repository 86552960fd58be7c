/** Everything that this build has. */

import { COMMON_CHECKERS } from '../../simulation/checks/common-checkers.ts'
import { COMMON_METRICS } from '../../simulation/metrics/common-metrics.ts'
import { diskImage } from '../../systems/files/model/file-server/image.ts'
import type { Registry } from '../runner/registry.ts'
import { CHECKERS } from './checkers.ts'
import { rejectDuplicateDeclarations } from './declarations.ts'
import { extension } from './generated/extension.ts'
import { METRICS } from './metrics.ts'
import { PROGRAMS } from './programs.ts'
import { CODE_LABELS } from './protocols.ts'

rejectDuplicateDeclarations()

export const WHOLE: Registry = {
  codeLabels: CODE_LABELS,
  diskImage,
  extensions: Object.values(extension),
  programs: PROGRAMS,
  checkers: CHECKERS,
  metrics: METRICS,
  common: { checkers: COMMON_CHECKERS, metrics: COMMON_METRICS },
}
