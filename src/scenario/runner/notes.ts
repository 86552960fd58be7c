/** What programs have written into a run. What one of them lacks, such as a disk, it says there and nowhere else. */
import type { FoldContext } from '../../simulation/trace/fold.ts'

const MOST = 50

/** Asked at the end of the run, it gives `R.reader: …` for each line, once however often it was written. */
export function watchNotes(context: FoldContext): () => readonly string[] {
  const lines = new Set<string>()
  context.on('note', ({ entity, line }) => {
    if (lines.size < MOST) lines.add(`${context.nameOf(entity)}: ${line}`)
  })
  return () => [...lines]
}
