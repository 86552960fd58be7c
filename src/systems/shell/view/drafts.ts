/** What the user has typed but not sent. It is kept outside the fields, which go when a pane, a level or another place takes their room. */
import { create } from 'zustand'
import type { Intervention } from '../../../trace/run-inputs.ts'

/** The fields of the chosen action. */
export interface ActionDraft {
  readonly action: Intervention
  readonly time: string
  readonly terminal: string | undefined
  readonly line: string
}

export interface TextDraft {
  /** The text of the session when the user began to change it. */
  readonly original: string
  readonly text: string
}

interface Drafts {
  /** The line at each prompt, by lesson and by the terminal's place, which a new name does not change. */
  readonly lines: Readonly<Record<string, string>>
  readonly chosen: ActionDraft | null
  /** The lesson whose session is being edited as text. */
  readonly textOpenIn: string | null
  /** By lesson. There is none until the user has changed the text. */
  readonly texts: Readonly<Record<string, TextDraft | undefined>>
}

export const useDrafts = create<Drafts>(() => ({
  lines: {},
  chosen: null,
  textOpenIn: null,
  texts: {},
}))
