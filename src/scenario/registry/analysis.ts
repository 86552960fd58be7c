/** What the systems add to the inspector. */
import type { SystemAnalysis } from '../../analysis/inspector/system-analysis.ts'
import { analysis } from './generated/analysis.ts'

export const ANALYSES: readonly SystemAnalysis[] = Object.values(analysis)
