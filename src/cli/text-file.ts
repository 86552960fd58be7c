/** A scenario's text as `--file`. The resolver loads on demand, because it needs the systems' descriptions. */

import { basename } from 'node:path'
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'
import { NS_PER_MS } from '../base/time-units.ts'
import type { TextMemory } from '../many-runs/text/memory.ts'
import type { Resolution, ResolveOptions } from '../many-runs/text/resolve.ts'
import type { PlannedRun } from '../many-runs/text/results/outcome.ts'
import type { TextRun } from '../many-runs/text/results/remarks.ts'
import { setupEndNs } from '../many-runs/text/results/setup-end.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { gallery, libraryDocument } from '../scenario/registry/catalogue.ts'
import { absencesIn } from '../scenario/text/absences.ts'
import { parseText, systemIn } from '../scenario/text/parse.ts'
import type { ResolvedRun, ResolvedText } from '../scenario/text/resolved-text.ts'
import { isTextFile, systemProblem } from '../scenario/text/text-file.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import { encodingProblem } from '../ui/site/loading/encoding-problem.ts'
import { readInput } from './file-access.ts'

const SENTENCES_MAX = 20

/** A file that is wrong throughout would otherwise fill the terminal. */
function firstOf(sentences: readonly string[]): readonly string[] {
  if (sentences.length <= SENTENCES_MAX) return sentences
  const limit = `Only the first ${SENTENCES_MAX} of ${sentences.length} problems are listed.`
  return [...sentences.slice(0, SENTENCES_MAX), limit]
}

export class TextFile {
  readonly document: ScenarioDocument
  readonly text: string
  private memory: TextMemory | undefined

  constructor(document: ScenarioDocument, text: string) {
    this.document = document
    this.text = text
  }

  /** Undefined for any other kind of file. */
  static read(path: string, text: string): TextFile | undefined {
    if (
      !isTextFile(
        basename(path),
        text,
        gallery.map(({ id }) => id),
      )
    )
      return undefined
    const problem = systemProblem(text, gallery)
    if (problem) throw new BadInput(problem.sentence)
    return new TextFile(libraryDocument(systemIn(text) ?? '') as ScenarioDocument, text)
  }

  async resolution(options: ResolveOptions): Promise<Resolution> {
    const { resolveText } = await import('../many-runs/text/resolve.ts')
    return resolveText(this.document, this.text, { ...options, memory: await this.remembered() })
  }

  async resolved(options: ResolveOptions): Promise<ResolvedText> {
    const resolution = await this.resolution(options)
    if (resolution.ok) return resolution.resolved
    throw new BadInput(firstOf(resolution.problems.map(({ sentence }) => sentence)).join(' '))
  }

  setupEndNs(resolved: ResolvedRun): number {
    return setupEndNs(parseText(this.text), resolved)
  }

  /** The fields of `sim run`. `inputs` begin with those of `resolved`, and may have further faults. */
  async report(resolved: ResolvedRun, inputs: RunInputs): Promise<object> {
    const { lineResults } = await import('../many-runs/text/results/line-results.ts')
    const memory = await this.remembered()
    const run = await memory.runOf(this.document, inputs, undefined, this.setupEndNs(resolved))
    const { steps } = parseText(this.text)
    const lines = lineResults(run, run.model, resolved, steps)().map(
      ({ state, words, note }, i) => {
        const { ns = 0, missing } = resolved.lines[i] ?? {}
        const { number, text } = steps[i]?.line ?? {}
        return {
          line: number,
          text,
          atMs: missing ? null : ns / NS_PER_MS,
          state,
          result: words,
          note,
        }
      },
    )
    return { lines, finalMs: resolved.endNs / NS_PER_MS }
  }

  /** Refuses a text with a line that occurs in neither run. */
  requireOccurring(resolved: ResolvedText): void {
    const { steps } = parseText(this.text)
    const absences = absencesIn(steps, resolved)
    if (absences.length > 0) throw new BadInput(firstOf(absences).join(' '))
  }

  /** Says on standard error which lines have no effect, or not the one that they seem to have. */
  async warn(
    { main, compared }: ResolvedText,
    recorded: readonly PlannedRun[] = [],
  ): Promise<void> {
    const [{ warningsOf }, memory] = [await import('./text-warnings.ts'), await this.remembered()]
    const runOf = async (resolved: ResolvedRun, i: number): Promise<TextRun> => ({
      resolved,
      run:
        recorded[i] ??
        (await memory.runOf(this.document, resolved.inputs, undefined, this.setupEndNs(resolved))),
    })
    const runs = [await runOf(main, 0), ...(compared ? [await runOf(compared, 1)] : [])] as const
    for (const sentence of firstOf(warningsOf(this.document, this.text, runs)))
      process.stderr.write(`${sentence}\n`)
  }

  private async remembered(): Promise<TextMemory> {
    this.memory ??= new (await import('../many-runs/text/memory.ts')).TextMemory()
    return this.memory
  }
}

/** Reads UTF-8, or UTF-16 if a byte order mark says so. `scenario` is present if the file is a scenario's text. */
export function readNamedFile(path: string): { text: string; scenario: TextFile | undefined } {
  const bytes = readInput(path)
  const text = legacyHookDecode(bytes)
  const scenario = TextFile.read(path, text)
  const problem = scenario && encodingProblem(bytes)
  if (problem) throw new BadInput(problem, path)
  return { text, scenario }
}
