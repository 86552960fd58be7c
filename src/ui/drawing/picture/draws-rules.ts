import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import type { PictureRun } from './moment.ts'

export const drawsRules = (runs: readonly PictureRun[]): boolean =>
  runs.some(({ step }) => step?.figures?.includes(RULES_FIGURE))
