/** The title in the top bar, which can be typed over. */
import { type ReactElement, useState } from 'react'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { UNTITLED } from '../../store/own-scenario.ts'
import './title-field.css'

export function TitleField(): ReactElement {
  const store = useAppStore()
  // A reader seldom types here, so the storage loads with the first letter. Until then, the field keeps the title.
  const [typed, setTyped] = useState<string | null>(null)
  const title = useApp((s) => typed ?? s.ownScenario?.title ?? '')
  const retitle = (words: string): void => {
    setTyped(words)
    import('./keeping.ts')
      .then(({ reword }) => reword(store, { title: words }))
      .catch(() => store.getState().notify(loadFailure('The storage of your scenarios')))
      .finally(() => setTyped((latest) => (latest === words ? null : latest)))
  }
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
        onChange={({ target }) => retitle(target.value.replace(/\s/g, ' '))}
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
