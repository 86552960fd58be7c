/** A teacher's own challenge, judged on the run on screen while it is written. */

import { type ReactElement, useMemo } from 'react'
import { capital } from '../../../analysis/wording/names.ts'
import { challengeTextWarnings } from '../../../explanation/warnings/rule-texts.ts'
import { budgetProblems } from '../../../many-runs/search/results/challenge.ts'
import { challengeOf } from '../../../scenario/document/annotation/annotation.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { orRefused } from '../../../scenario/document/refusal.ts'
import {
  type AnnotatedChallenge,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { isGiven, withPurpose } from '../../../sharing/links/students-challenge.ts'
import { ACTION_TABLE, type ActionInfo } from '../../../simulation/trace/actions.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { NumberField, SelectField, TextField } from '../../drawing/controls/fields.tsx'
import { VerdictBox } from '../../lesson/challenge/challenge-pane.tsx'
import { useApp } from '../../store/context.ts'
import { GoalFields } from './goal-fields.tsx'
import { whyNotReached } from './goals.ts'
import { budgetFor, withBudget } from './new-challenge.ts'

interface Props {
  readonly challenge: AnnotatedChallenge
  readonly onChange: (challenge: AnnotatedChallenge) => void
}

export function ChallengeForm({ challenge, onChange }: Props): ReactElement {
  const { actions } = challenge
  const isForCredit = withPurpose(challenge).purpose === 'credit'
  const edit = (changes: Partial<AnnotatedChallenge>): void =>
    onChange({ ...challenge, ...changes })
  return (
    <>
      <TextField
        label="Goal, as students read it"
        rows={2}
        value={challenge.goal}
        maxLength={TEXT_LIMITS.sentence}
        onChange={(goal) => edit({ goal })}
      />
      <GoalFields challenge={challenge} onChange={onChange} />
      <NumberField
        label="Number of faults allowed"
        value={challenge.faults}
        most={LIMITS.interventions}
        onChange={(faults) => onChange(withBudget(challenge, { faults }))}
      />
      <details className="drawer">
        <summary>
          Kinds of fault allowed <small>{actions.length}</small>
        </summary>
        {(Object.entries(ACTION_TABLE) as [ActionName, ActionInfo][]).map(
          ([action, { words: label }]) => (
            <label className="tick" key={action}>
              <input
                type="checkbox"
                checked={actions.includes(action)}
                onChange={({ target }) => {
                  const others = actions.filter((each) => each !== action)
                  edit({ actions: target.checked ? [...others, action] : others })
                }}
              />
              {capital(label)}
            </label>
          ),
        )}
      </details>
      <TextField
        label="Hint (optional)"
        rows={2}
        value={challenge.hint}
        maxLength={TEXT_LIMITS.sentence}
        onChange={(hint) => edit({ hint })}
      />
      <PurposeField challenge={challenge} onChange={onChange} />
      <TextField
        label={`Explanation, ${isForCredit ? 'kept from students' : 'shown once it is solved'} (optional)`}
        rows={2}
        value={challenge.explanation ?? ''}
        maxLength={TEXT_LIMITS.prose}
        onChange={(explanation) => edit({ explanation })}
      />
      <label className="tick">
        <input
          type="checkbox"
          checked={challenge.fixesSeed ?? false}
          onChange={({ target }) => edit({ fixesSeed: target.checked })}
        />
        Allow only this run’s seed
      </label>
      <Trial challenge={challenge} onChange={onChange} />
    </>
  )
}

const PURPOSES = [
  ['credit', 'For credit'],
  ['practice', 'For practice'],
] as const

function PurposeField({ challenge, onChange }: Props): ReactElement {
  const { purpose = 'credit' } = withPurpose(challenge)
  return (
    <div>
      <SelectField
        label="Purpose"
        value={purpose}
        options={PURPOSES}
        onChange={(chosen) => onChange({ ...challenge, purpose: chosen })}
      />
      <p className="form-note">
        {purpose === 'credit'
          ? 'Students get neither Show me nor your explanation, and cannot edit the challenge.'
          : 'Students get Show me, which searches for a solution, and your explanation.'}
      </p>
    </div>
  )
}

function Trial({ challenge, onChange }: Props): ReactElement | null {
  const document = useApp((s) => s.document)
  const set = useApp((s) => s.inputs?.parameters)
  const seed = useApp((s) => s.inputs?.seed ?? 1)
  const faults =
    useApp((s) => s.inputs?.interventions)?.filter((what) => !isGiven(challenge, what)) ?? []
  const trial = useMemo(
    () => orRefused(() => ({ ok: true, ...challengeOf(challenge, seed), set: set ?? {} }) as const),
    [challenge, set, seed],
  )
  if (!document || !trial.ok) return null
  const [mistake] = challengeTextWarnings({ ...document, challenges: [trial] })
  return (
    <>
      {mistake ? (
        <p className="form-note" role="status">
          ⚠ Check the explanation. {mistake.says}
        </p>
      ) : null}
      <VerdictBox document={document} challenge={trial} explain={whyNotReached} />
      {budgetProblems(trial, faults).length > 0 ? (
        <Button look="line" onClick={() => onChange(withBudget(challenge, budgetFor(faults)))}>
          Allow my faults
        </Button>
      ) : null}
      <p className="form-note">
        {faults.length > 0
          ? 'Students start with these parameters, but without your faults.'
          : 'Without faults it should not be solved. Inject faults to check that it can be.'}
      </p>
    </>
  )
}
