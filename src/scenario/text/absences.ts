import type { Step } from './parsed-text.ts'
import type { ResolvedText } from './resolved-text.ts'

/**
 * A sentence for each line that occurs in none of the text's runs. Such a line is probably mistyped, and a caption or a figure
 * would tell of a fault that never happens. A line that only the compared values remove is no mistake.
 */
export const absencesIn = (steps: readonly Step[], { main, compared }: ResolvedText): string[] =>
  main.lines.flatMap(({ missing }, i) =>
    missing && (!compared || compared.lines[i]?.missing)
      ? `Line ${steps[i]?.line.number}: ${missing}`
      : [],
  )
