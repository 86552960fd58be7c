/** The list of a session's actions, or its text in the list's place. */

import { type ReactElement, useRef, useState } from 'react'
import { ActionList } from '../../../ui/experimenting/sandbox/action-list.tsx'
import { useDrafts, useSessionKey } from './drafts.ts'
import { TextForm } from './text-form.tsx'

export function SessionActions(): ReactElement {
  const session = useSessionKey()
  const isText = useDrafts((s) => s.textOpenIn === session)
  const [wasAsked, setAsked] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const showText = (isShown: boolean): void => {
    setAsked(isShown)
    useDrafts.setState({ textOpenIn: isShown ? session : null })
  }
  const closeText = (): void => {
    if (document.activeElement?.closest('.text-form')) button.current?.focus()
    showText(false)
  }
  return (
    <ActionList body={isText ? <TextForm takesFocus={wasAsked} onClose={closeText} /> : null}>
      <button type="button" ref={button} onClick={() => showText(!isText)}>
        {isText ? 'Show the list' : 'Edit as text'}
      </button>
    </ActionList>
  )
}
