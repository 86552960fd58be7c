import { explain } from '../../../explanation/explain.ts'
import type { Experiment, Explanation } from '../../../explanation/explanation.ts'

/** This runs inside the store's updates, so an error in explaining a run would otherwise stop the whole page. */
export function tryToExplain(experiment: Experiment): Explanation | null {
  try {
    return explain(experiment)
  } catch (error) {
    reportError(error)
    return null
  }
}
