import type { ScenarioDocument } from './document.ts'

export type UsedNames = Readonly<Record<'programs' | 'checks' | 'metrics', readonly string[]>>

/** What a document's runs can ask of the systems, whatever their inputs. Null for a Python protocol, which asks nothing of them. */
export function namesUsedBy(document: ScenarioDocument): UsedNames | null {
  if (document.protocol !== undefined) return null
  return {
    programs: document.processes.map(({ program }) => program),
    checks: document.checks ?? [],
    metrics: document.metrics.filter(({ kind }) => kind === 'run').map(({ name }) => name),
  }
}
