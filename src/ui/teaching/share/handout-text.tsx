/** A lesson's text on paper, with the values of its run. */

import type { ReactElement } from 'react'
import { Paragraphs } from '../../drawing/controls/paragraphs.tsx'
import type { AppState } from '../../store/app-state.ts'
import { filledHere } from '../../store/story/page-text.ts'

export interface At {
  readonly state: AppState
}

export function Text({
  state,
  lead,
  text,
}: At & { readonly lead?: string; readonly text: string | undefined }): ReactElement {
  return <Paragraphs text={filledHere(state, text, lead && `${lead}.`)} />
}
