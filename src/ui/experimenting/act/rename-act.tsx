/** The entry Rename of a machine's menu, which turns into a field. */

import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { capital } from '../../../analysis/wording/names.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { offersRename, renameMachine, standardNameOf } from './rename.ts'
import './rename-act.css'

export function RenameAct({ entity }: { readonly entity: string }): ReactElement | null {
  const store = useAppStore()
  const state = store.getState()
  const [typed, setTyped] = useState<string | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const problemId = useId()
  if (!offersRename(state) || !state.run?.setup.hosts.some(({ name }) => name === entity))
    return null
  if (typed === null)
    return (
      <button type="button" className="act" onClick={() => setTyped(entity)}>
        Rename…
      </button>
    )
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    const refusal = renameMachine(store, entity, typed)
    if (refusal) setProblem(`${capital(refusal)}.`)
    else store.setState({ menu: null })
  }
  return (
    <form className="rename" onSubmit={submit}>
      <input
        // biome-ignore lint/a11y/noAutofocus: it takes the place of the button that had the focus
        autoFocus
        className="link-text"
        aria-label={`New name for ${entity}`}
        aria-invalid={problem !== null}
        aria-describedby={problemId}
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
        placeholder={standardNameOf(state, entity)}
        value={typed}
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => setTyped(target.value)}
      />
      <Button type="submit" look="solid">
        Rename
      </Button>
      <p id={problemId} role="alert">
        {problem}
      </p>
    </form>
  )
}
