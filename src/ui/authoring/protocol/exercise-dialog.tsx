/** Lets a teacher turn the code on screen into a repair exercise, which is tried first. */
import { type FormEvent, type ReactElement, useEffect, useRef, useState } from 'react'
import { tryExercise } from '../../../many-runs/marking/new-exercise.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { loadProtocol } from '../../../simulation/protocol/load.ts'
import { checkInWorkers } from '../../../worker/client-pool.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { TextField } from '../../drawing/controls/fields.tsx'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { HOST_LIMITS, loadDocument } from '../../store/links/own-document.ts'
import { loadCode } from './session.ts'

const SENTENCE_MAX = 300

interface Form {
  readonly goal: string
  readonly hint: string
  readonly solution: string
  readonly locked: readonly string[]
}

type Outcome =
  | { readonly kind: 'checking'; readonly what: string; readonly fraction: number }
  | { readonly kind: 'refused'; readonly sentence: string }
  | {
      readonly kind: 'warned'
      readonly warnings: readonly string[]
      readonly document: ScenarioDocument
    }

export function ExerciseDialog({ onClose }: { readonly onClose: () => void }): ReactElement {
  const store = useAppStore()
  const shown = useApp((s) => s.document?.protocol)
  const [form, setForm] = useState<Form>({
    goal: 'Repair this protocol so that it passes Check.',
    ...{ hint: '', solution: '', locked: [] },
  })
  const [outcome, setOutcome] = useState<Outcome | null>(null)
  const running = useRef<AbortController | null>(null)
  useEffect(() => () => running.current?.abort(), [])
  const { goal, hint, solution, locked } = form
  const classes = shown === undefined ? [] : loadProtocol({ protocol: shown }).classes
  const change = (fields: Partial<Form>): void => {
    running.current?.abort()
    setOutcome(null)
    setForm({ ...form, ...fields })
  }
  const refuse = (sentence: string): void => setOutcome({ kind: 'refused', sentence })
  const create = (document: ScenarioDocument): void => {
    store.getState().openRun({ document, authored: true, inputs: defaultInputs(document) })
    onClose()
  }
  const tryAndCreate = async (signal: AbortSignal): Promise<void> => {
    if (!loadCode(store)) return refuse('The code has an error. Correct it first.')
    if (goal.trim() === '') return refuse('Type the task.')
    const { protocol, protocolDisplay } = store.getState().document ?? {}
    const exercise = {
      goal: goal.trim(),
      ...(hint.trim() && { hint: hint.trim() }),
      locked: [...locked],
      starter: protocol ?? '',
      holdsAndStalls: true,
      crashesBetweenSends: true,
      lateCopies: true,
    }
    const text = JSON.stringify({ id: 'exercise', protocol, protocolDisplay, exercise })
    const load = loadDocument(text, { hosts: HOST_LIMITS.link })
    if (!load.ok) return refuse(`This cannot be an ${load.sentence}.`)
    const trial = await tryExercise(load.document, exercise, solution, (document, runs, what) => {
      const progress = (fraction: number): void => setOutcome({ kind: 'checking', what, fraction })
      if (!signal.aborted) progress(0)
      return checkInWorkers(document, runs, signal, progress)
    })
    if (!trial.ok) return refuse(trial.sentence)
    const document = { ...load.document, exercise: trial.exercise }
    if (trial.warnings.length === 0) create(document)
    else setOutcome({ kind: 'warned', warnings: trial.warnings, document })
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (outcome?.kind === 'checking') return change({})
    if (outcome?.kind === 'warned') return create(outcome.document)
    running.current = new AbortController()
    const { signal } = running.current
    tryAndCreate(signal).catch((error: Error) => {
      if (!signal.aborted) refuse(`Check failed: ${error.message}`)
    })
  }
  return (
    <Dialog title="Set as a repair exercise" onClose={onClose}>
      <form className="form" onSubmit={submit}>
        <p>
          Students start from the code on screen, with its parameters at their defaults, so plant
          the bug first. They cannot change the invariants, the goals, the faults or the machines.
          Afterwards, Share gives the link to hand out.
        </p>
        <TextField
          label="Task"
          rows={2}
          maxLength={SENTENCE_MAX}
          value={goal}
          onChange={(text) => change({ goal: text })}
        />
        <TextField
          label="Hint"
          rows={2}
          maxLength={SENTENCE_MAX}
          value={hint}
          onChange={(text) => change({ hint: text })}
        />
        {classes.map(({ cls: { name } }) => (
          <label key={name} className="form-row">
            <input
              type="checkbox"
              checked={locked.includes(name)}
              onChange={({ target }) =>
                change({
                  locked: target.checked
                    ? [...locked, name]
                    : locked.filter((each) => each !== name),
                })
              }
            />
            Lock the class {name} too
          </label>
        ))}
        <TextField
          label="Your solution (optional; it is checked, and never goes into the link)"
          placeholder="Paste the whole repaired file."
          rows={3}
          maxLength={LIMITS.protocolCharacters}
          value={solution}
          onChange={(text) => change({ solution: text })}
        />
        {outcome ? <Report outcome={outcome} /> : null}
        <Button look={outcome?.kind === 'checking' ? 'line' : 'solid'} type="submit">
          {outcome?.kind === 'checking'
            ? 'Stop checking'
            : outcome?.kind === 'warned'
              ? 'Create it anyway'
              : 'Create the exercise'}
        </Button>
      </form>
    </Dialog>
  )
}

function Report({ outcome }: { readonly outcome: Outcome }): ReactElement {
  if (outcome.kind === 'refused') return <p role="alert">{outcome.sentence}</p>
  if (outcome.kind === 'checking')
    return (
      <div className="form-row">
        <span role="status">Checking {outcome.what}…</span>
        <progress aria-label="Runs" value={outcome.fraction} />
      </div>
    )
  return (
    <p role="alert">
      <b>⚠ {outcome.warnings.slice(0, 2).join(' ')}</b> Lock a class that observes the result, such
      as a client, or add a goal with @sometimes.
    </p>
  )
}
