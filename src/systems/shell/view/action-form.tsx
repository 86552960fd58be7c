/** The fields and buttons that reword, retime or remove the chosen action. */

import { type FormEvent, type ReactElement, useMemo, useState } from 'react'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { Button } from '../../../ui/drawing/controls/button.tsx'
import { readTime } from '../../../ui/lesson/story/move-form.tsx'
import { useApp, useAppStore } from '../../../ui/store/context.ts'
import { asSentence } from '../../../ui/store/runs/runs.ts'
import { editAction } from './action-edits.ts'
import { lineOf, readLine, type System, systemOf, terminalOf, timeText } from './action-text.ts'
import { type ActionDraft, useDrafts } from './drafts.ts'

export const CODE_FIELD = {
  autoCapitalize: 'off',
  autoComplete: 'off',
  autoCorrect: 'off',
  spellCheck: false,
} as const

export const draftOf = (action: Intervention): ActionDraft => ({
  action,
  time: timeText(action.time),
  terminal: terminalOf(action),
  line: lineOf(action),
})

/** The action itself if no field has changed. A string says what is wrong. */
export function readDraft(draft: ActionDraft, system: System): Intervention | string {
  const { action, terminal, line } = draft
  const time = draft.time === timeText(action.time) ? action.time : readTime(draft.time, 'The time')
  if (typeof time === 'string') return time
  if (terminal !== terminalOf(action) || line !== lineOf(action))
    return line.trim() === ''
      ? 'the line is empty; write one, or press Remove'
      : readLine(time, terminal, line, system)
  const { cut: _cut, ...rest } = action
  return time === action.time ? action : { ...rest, time }
}

interface Props {
  readonly draft: ActionDraft
  /** The time of the action in the row above. */
  readonly aboveNs: number | undefined
  /** Called before the form goes. */
  readonly onLeave: () => void
}

export function ActionForm({ draft, aboveNs, onLeave }: Props): ReactElement | null {
  const store = useAppStore()
  const [document, values] = [useApp((s) => s.document), useApp((s) => s.inputs?.parameters)]
  const system = useMemo(() => document && systemOf(document, values ?? {}), [document, values])
  const [problem, setProblem] = useState({ draft, sentence: '' })
  if (!system || typeof system === 'string') return null
  const { action, time, terminal, line } = draft
  const write = (fields: Partial<ActionDraft>): void =>
    useDrafts.setState({ chosen: { ...draft, ...fields } })
  const apply = (fields: Partial<ActionDraft>): void => {
    const read = readDraft({ ...draft, ...fields }, system)
    if (typeof read === 'string') return setProblem({ draft, sentence: asSentence(read) })
    useDrafts.setState({ chosen: draftOf(read) })
    if (read !== action) editAction(store, action, read)
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    apply({})
  }
  const remove = (): void => {
    onLeave()
    editAction(store, action)
  }
  const canJoin = aboveNs !== undefined && aboveNs !== action.time
  return (
    <form className="action-form" aria-label="Change the action" onSubmit={submit}>
      <input
        {...CODE_FIELD}
        className="link-text"
        aria-label="Time"
        value={time}
        onChange={({ target }) => write({ time: target.value })}
      />
      {terminal !== undefined && system.terminals.length > 1 ? (
        <select
          className="link-text"
          aria-label="Workstation"
          value={terminal}
          onChange={({ target }) => write({ terminal: target.value })}
        >
          {system.terminals.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      ) : null}
      <input
        {...CODE_FIELD}
        className="link-text"
        aria-label="Line"
        value={line}
        onChange={({ target }) => write({ line: target.value })}
      />
      <p role="alert">{problem.draft === draft ? problem.sentence : ''}</p>
      <div>
        <Button look={readDraft(draft, system) === action ? 'line' : 'solid'} type="submit">
          Apply
        </Button>
        <Button
          look="line"
          aria-disabled={!canJoin}
          onClick={() => canJoin && apply({ time: timeText(aboveNs) })}
        >
          With the one above
        </Button>
        <Button look="line" onClick={remove}>
          Remove
        </Button>
      </div>
    </form>
  )
}
