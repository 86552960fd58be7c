/** What the systems add to the inspector and the stage. */
import type { SystemAnalysis } from '../analysis/system-analysis.ts'
import { analysis } from './generated/analysis.ts'

export const ANALYSES: readonly SystemAnalysis[] = Object.values(analysis)
