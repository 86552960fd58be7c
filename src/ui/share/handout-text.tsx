/** A lesson's text on paper, with the values of its run. */

import type { ReactElement } from 'react'
import { filled } from '../../analysis/placeholders.ts'
import { directionOf } from '../../trace/text-direction.ts'
import { Bold } from '../controls/bold.tsx'
import type { AppState } from '../store/app-state.ts'
import { figuresOfRun } from '../story/prose.tsx'

export interface At {
  readonly state: AppState
}

export function Text({
  state,
  lead,
  text,
}: At & { readonly lead?: string; readonly text: string | undefined }): ReactElement[] {
  const { document } = state
  if (!document || !text) return []
  const values = figuresOfRun({ ...state, document })
  return (lead ? `**${lead}.** ${text}` : text).split(/\n\s*\n/).map((paragraph) => (
    <p key={paragraph} dir={directionOf(paragraph)}>
      <Bold text={filled(paragraph, values)} />
    </p>
  ))
}
