/** Resolves a scenario's text for a test, and reads its lines' results. */
import { TextMemory } from '../../many-runs/text/memory.ts'
import { type ResolveOptions, resolveText } from '../../many-runs/text/resolve.ts'
import { lineResults } from '../../many-runs/text/results/line-results.ts'
import { setupEndNs } from '../../many-runs/text/results/setup-end.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { parseText, systemIn } from '../../scenario/text/parse.ts'

/** A refused text has its `problems`, and no `runs`. */
export async function resolvedText(text: string, options: ResolveOptions = {}) {
  const document = libraryDocument(systemIn(text) ?? 'whole-system') as ScenarioDocument
  const { memory = new TextMemory() } = options
  const resolution = await resolveText(document, text, { ...options, memory })
  const parsed = parseText(text)
  const { steps } = parsed
  const runs = []
  for (const resolved of resolution.ok ? Object.values(resolution.resolved) : []) {
    const run = await memory.runOf(
      document,
      resolved.inputs,
      undefined,
      setupEndNs(parsed, resolved),
    )
    runs.push({ ...resolved, run, results: lineResults(run, run.model, resolved, steps)() })
  }
  const problems = resolution.ok ? [] : resolution.problems.map(({ sentence }) => sentence)
  return { runs, steps, problems }
}
