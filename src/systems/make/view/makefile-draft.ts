/** The text of “Your own makefile” that has not been made yet. It outlasts the dialog, and a reload of the tab. */
import { recallMakefile, rememberMakefile } from '../../../ui/store/memory.ts'

interface Draft {
  /** The text that it continues from, so that it never hides the makefile of another link. */
  readonly original: string
  readonly text: string
}

function stored(): Draft | null {
  try {
    const { original, text } = JSON.parse(recallMakefile() ?? '')
    return typeof text === 'string' ? { original, text } : null
  } catch {
    return null
  }
}

/** Storage may be full or forbidden, so the draft is held here too. */
let draft = stored()

export const draftOf = (original: string): string =>
  draft?.original === original ? draft.text : original

export function keepDraft(original: string, text: string): void {
  if (text === draftOf(original)) return
  draft = { original, text }
  rememberMakefile(JSON.stringify(draft))
}

export function forgetDraft(): void {
  draft = null
  rememberMakefile(null)
}
