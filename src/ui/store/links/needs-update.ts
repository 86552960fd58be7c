import { NEWER_VERSION } from '../../../scenario/document/refusal.ts'
import type { AppState } from '../app-state.ts'

/** Whether the notice is about a link or a file that a newer version may open. */
export const needsUpdate = ({ notice }: AppState): boolean =>
  notice?.sentence.includes(NEWER_VERSION) ?? false
