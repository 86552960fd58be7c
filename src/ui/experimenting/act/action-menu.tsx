/** The place of the one menu of a machine or a message. The store keeps an opened menu until its code has arrived. */
import { type ReactElement, useRef } from 'react'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { OpenMenu } from '../../site/loading/idle-parts.ts'
import { useApp } from '../../store/context.ts'
// The menu's styles load with the screen's, which override some of them.
import './act.css'
import './action-menu.css'

/** It stands in the picture's frame, where it looks for its machine. */
export function ActionMenu(): ReactElement {
  const menu = useApp((s) => s.menu)
  const run = useApp((s) => s.run)
  const model = lessonModelOf(run)
  const marker = useRef<HTMLSpanElement>(null)
  const frame = marker.current?.parentElement
  return (
    <>
      <span ref={marker} hidden />
      {menu && run && model && frame ? <OpenMenu {...{ menu, run, model, frame }} /> : null}
    </>
  )
}
