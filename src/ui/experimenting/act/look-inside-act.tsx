/** The entry of a message's menu, and of its Details, that opens its level. */

import type { ReactElement } from 'react'
import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Mark } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { lookInside } from '../../store/inside/entering.ts'
import { shownLevel } from '../../store/inside/level-here.ts'

export function LookInsideAct({ subject }: { readonly subject: Mark }): ReactElement | null {
  const store = useAppStore()
  const state = store.getState()
  const inside = shownLevel(state)?.name
  const model = lessonModelOf(state.run)
  const level = model && levelOfPacket(model, subject, inside)
  if (!level || state.other || subject.comparedRun === 2 || level.name === inside) return null
  return (
    <button type="button" className="act" onClick={() => lookInside(store, level.name)}>
      Look inside
    </button>
  )
}
