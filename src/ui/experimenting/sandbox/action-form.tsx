/** The field and the buttons that move or remove an action of the chosen row. */

import { type FormEvent, type ReactElement, useState } from 'react'
import { formatTime } from '../../../sharing/links/interventions.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { readTime } from '../../lesson/story/move-form.tsx'
import { editAction } from '../../store/changes/action-edits.ts'
import { useAppStore } from '../../store/context.ts'

const timeText = (ns: number): string => formatTime(ns).replace(/[a-z]+$/, ' $&')

interface Props {
  readonly action: Intervention
  /** The action in words, if its row has several. */
  readonly name: string | undefined
  /** The time of the row above. */
  readonly aboveNs: number | undefined
  /** Called before the run changes, with the action that takes this one's place. */
  readonly onEdit: (replacement?: Intervention) => void
}

export function ActionForm({ action, name, aboveNs, onEdit }: Props): ReactElement {
  const store = useAppStore()
  // A draft holds only for the action for which it was typed.
  const [draft, setDraft] = useState({ action, text: timeText(action.time), problem: '' })
  const { text, problem } =
    draft.action === action ? draft : { text: timeText(action.time), problem: '' }
  const isChanged = text !== timeText(action.time)
  const edit = (replacement?: Intervention): void => {
    onEdit(replacement)
    editAction(store, action, replacement)
  }
  const moveTo = (time: number): void => {
    const { cut: _cut, ...rest } = action
    if (time !== action.time) edit({ ...rest, time })
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    const time = isChanged ? readTime(text, 'The time') : action.time
    if (typeof time === 'string') setDraft({ action, text, problem: time })
    else moveTo(time)
  }
  const canJoin = aboveNs !== undefined && aboveNs !== action.time
  return (
    <form className="action-form" aria-label={`Change ${name ?? 'the action'}`} onSubmit={submit}>
      {name ? <p>{name}</p> : null}
      <input
        className="link-text"
        aria-label="Time"
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={({ target }) => setDraft({ action, text: target.value, problem: '' })}
      />
      <Button look={isChanged ? 'solid' : 'line'} type="submit">
        Move
      </Button>
      <Button look="line" aria-disabled={!canJoin} onClick={() => canJoin && moveTo(aboveNs)}>
        With the one above
      </Button>
      <Button look="line" onClick={() => edit()}>
        Remove
      </Button>
      <p role="alert">{problem}</p>
    </form>
  )
}
