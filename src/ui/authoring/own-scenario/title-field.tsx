/** The title in the top bar, which can be typed over. */
import type { ReactElement } from 'react'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { UNTITLED } from '../../store/own-scenario.ts'
import { reword } from './keeping.ts'
import './title-field.css'

export function TitleField(): ReactElement {
  const store = useAppStore()
  const title = useApp((s) => s.ownScenario?.title ?? '')
  const placeholder = useApp((s) => (s.ownScenario ? UNTITLED : s.document?.title))
  return (
    // The text gives the field its size, and the heading its words while the field is empty.
    <span className="title-field">
      <span aria-hidden={title !== ''}>{title || placeholder}</span>
      <textarea
        aria-label="The scenario’s title"
        title={`Type a title of up to ${LIMITS.titleCharacters} characters.`}
        rows={1}
        value={title}
        placeholder={placeholder}
        maxLength={LIMITS.titleCharacters}
        spellCheck={false}
        enterKeyHint="done"
        onChange={({ target }) => reword(store, { title: target.value.replace(/\s/g, ' ') })}
        onKeyDown={(event) => {
          if (!['Enter', 'Escape'].includes(event.key) || event.nativeEvent.isComposing) return
          event.preventDefault()
          event.stopPropagation()
          event.currentTarget.closest('h1')?.focus()
        }}
      />
    </span>
  )
}
