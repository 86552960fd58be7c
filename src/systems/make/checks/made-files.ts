/** File names and recipe times, for the checks. */
import type { FoldContext } from '../../../simulation/checks/api.ts'

export class MadeFiles {
  private readonly names = new Map<number, string>()
  private readonly ms = new Map<number, number>()

  constructor(context: FoldContext) {
    context.on('fileNamed', ({ file, label }) => void this.names.set(file, label))
    context.on('jobKnown', ({ file, durationMs }) => void this.ms.set(file, durationMs))
  }

  name(file: number): string {
    return this.names.get(file) ?? `file ${file}`
  }
  isMade(file: number): boolean {
    return this.ms.has(file)
  }
  /** ms of each file’s recipe. */
  get times(): ReadonlyMap<number, number> {
    return this.ms
  }
}
