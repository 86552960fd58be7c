/** A scenario's text as `--file`. The resolver loads on demand, because it needs the systems' descriptions. */

import { basename } from 'node:path'
import { NS_PER_MS } from '../base/time-units.ts'
import type { TextMemory } from '../many-runs/text/memory.ts'
import type { Resolution, ResolveOptions } from '../many-runs/text/resolve.ts'
import { setupEndNs } from '../many-runs/text/results/setup-end.ts'
import { runsShell } from '../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { gallery, libraryDocument } from '../scenario/registry/catalogue.ts'
import { absencesIn } from '../scenario/text/absences.ts'
import { parseText, systemIn } from '../scenario/text/parse.ts'
import type { ResolvedRun, ResolvedText } from '../scenario/text/resolved-text.ts'
import { isTextFile, systemProblem } from '../scenario/text/text-file.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'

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
    throw new BadInput(resolution.problems.map(({ sentence }) => sentence).join(' '))
  }

  setupEndNs(resolved: ResolvedRun): number {
    return setupEndNs(parseText(this.text, runsShell(this.document)), resolved)
  }

  /** The fields of `sim run`. `inputs` begin with those of `resolved`, and may have further faults. */
  async report(resolved: ResolvedRun, inputs: RunInputs): Promise<object> {
    const { lineResults } = await import('../many-runs/text/results/line-results.ts')
    const memory = await this.remembered()
    const run = await memory.runOf(this.document, inputs, undefined, this.setupEndNs(resolved))
    const { steps } = parseText(this.text, runsShell(this.document))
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

  /** A sentence for each line that occurs in neither of these runs. */
  absences(main: ResolvedRun, compared?: ResolvedRun): string[] {
    const { steps } = parseText(this.text, runsShell(this.document))
    return absencesIn(steps, { main, compared })
  }

  private async remembered(): Promise<TextMemory> {
    this.memory ??= new (await import('../many-runs/text/memory.ts')).TextMemory()
    return this.memory
  }
}
