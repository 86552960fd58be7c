/** A question. The teacher marks the correct choice, or says what each claims about the run, which then decides. */

import { dequal } from 'dequal'
import type { ReactElement } from 'react'
import { passes } from '../../../analysis/story/predictions.ts'
import { moment, valueWords } from '../../../analysis/wording/numbers.ts'
import { testOf } from '../../../scenario/document/annotation/annotation.ts'
import {
  type AnnotatedQuestion,
  CHOICES_MAX,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { SelectField, TextField } from '../../drawing/controls/fields.tsx'
import { useApp } from '../../store/context.ts'
import { deciderOf, EMPTY_CHOICE, keyOf, suggestedChoices, useDeciders } from './deciders.ts'
import { COMPARISONS } from './metrics.ts'
import { ValueField } from './value-field.tsx'

interface Props {
  readonly question: AnnotatedQuestion
  /** The step's instant, ns. */
  readonly time: number
  /** The teacher must mark the correct choice, and cannot leave it to the run. */
  readonly isMarked?: boolean
  readonly onChange: (question: AnnotatedQuestion) => void
}

export function QuestionForm({ question, time, isMarked, onChange }: Props): ReactElement {
  const deciders = useDeciders(question)
  const { text, choices, because, until } = question
  const key = keyOf(question)
  const edit = (changes: Partial<AnnotatedQuestion>): void => onChange({ ...question, ...changes })
  const result = deciders.resultOf(question)
  const isCorrect = choices.map((choice, i) =>
    key ? passes(testOf(choice), result, deciders.metrics) : i === question.correct,
  )
  const correct = isCorrect.filter(Boolean).length
  const decide = (next: string, at: number | undefined): void => {
    const named = deciderOf(next)
    const decider = at === undefined || !next || named.metric ? named : { ...named, until: at }
    const suggested = suggestedChoices(deciders, decider)
    // Choices that the teacher has changed are kept.
    const isUntouched = dequal(choices, suggestedChoices(deciders, question))
    onChange({ text, because, ...decider, choices: isUntouched ? suggested : choices })
  }
  const isListed = !key || deciders.options.some(([each]) => each === key)
  return (
    <>
      <TextField
        label="Question"
        rows={2}
        value={text}
        maxLength={TEXT_LIMITS.sentence}
        onChange={(value) => edit({ text: value })}
      />
      {isMarked ? null : (
        <SelectField
          label="Result that decides the answer"
          value={key}
          options={[
            ['', 'None: I mark the correct choice'],
            ...deciders.options,
            ...(isListed ? [] : [[key, `Not in this run: ${key}`] as const]),
          ]}
          onChange={(next) => decide(next, until)}
        />
      )}
      {key && !question.metric ? (
        <ReadAt {...{ time, until }} value={valueWords(result, '')} set={(at) => decide(key, at)} />
      ) : null}
      {isCorrect.map((each, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: choices are never reordered
        <Choice key={i} index={i} isCorrect={each} {...{ question, result, onChange }} />
      ))}
      {correct === 1 || !key ? null : (
        <p role="alert">
          {correct === 0 ? 'No choice is' : `${correct} choices are`} correct in this run.
        </p>
      )}
      {choices.length < CHOICES_MAX ? (
        <Button look="line" onClick={() => edit({ choices: [...choices, EMPTY_CHOICE] })}>
          Add a choice
        </Button>
      ) : null}
      <TextField
        label="Explanation, shown with the answer (optional)"
        rows={2}
        value={because}
        maxLength={TEXT_LIMITS.prose}
        onChange={(value) => edit({ because: value })}
      />
    </>
  )
}

interface ReadAtProps {
  readonly time: number
  readonly until: number | undefined
  readonly value: string
  readonly set: (until: number | undefined) => void
}

/** The instant at which a variable or invariant is read. */
function ReadAt({ time, until, value, set }: ReadAtProps): ReactElement {
  const now = useApp((s) => (s.playing ? time : Math.max(time, Math.round(s.cursor.time))))
  const instants = [...new Set([until ?? now, now])]
  return (
    <>
      <SelectField
        label="When it is read"
        value={`${until ?? ''}`}
        options={[
          ['', 'At the end of the run'],
          ...instants.map((at) => [`${at}`, `At ${moment(at)}`] as const),
        ]}
        onChange={(at) => set(at === '' ? undefined : Number(at))}
      />
      <p className="form-note">
        The result then: <b>{value}</b>. For another instant, move there and choose it above.
      </p>
    </>
  )
}

type ChoiceProps = Omit<Props, 'time'> & {
  readonly index: number
  readonly isCorrect: boolean
  readonly result: unknown
}

function Choice({ question, onChange, index, isCorrect, result }: ChoiceProps): ReactElement {
  const { correct, ...unmarked } = question
  const { choices } = question
  const choice: (typeof choices)[number] = choices[index] ?? EMPTY_CHOICE
  const isDecided = keyOf(question) !== ''
  const change = (changes: Partial<typeof choice>): void =>
    onChange({ ...question, choices: choices.with(index, { ...choice, ...changes }) })
  const remove = (): void =>
    onChange({
      ...unmarked,
      choices: choices.toSpliced(index, 1),
      ...(correct === undefined || correct === index
        ? {}
        : { correct: correct > index ? correct - 1 : correct }),
    })
  return (
    <fieldset className="form">
      <legend>
        Choice {index + 1}
        {isCorrect && isDecided ? ' ✓ correct in this run' : ''}
      </legend>
      <TextField
        label="Text"
        value={choice.text}
        maxLength={TEXT_LIMITS.choice}
        onChange={(text) => change({ text })}
      />
      {isDecided ? (
        <div className="form-row">
          <SelectField
            label="Correct if the result"
            value={choice.is}
            options={COMPARISONS}
            onChange={(is) => change({ is })}
          />
          <ValueField
            value={choice.value}
            metric={question.metric}
            result={result}
            placeholder={question.invariant && 'violated or holds'}
            onChange={(value) => change({ value })}
          />
        </div>
      ) : (
        <label className="tick">
          <input
            type="radio"
            name="correct-choice"
            checked={isCorrect}
            onChange={() => onChange({ ...question, correct: index })}
          />
          Choice {index + 1} is correct
        </label>
      )}
      {isCorrect ? null : (
        <TextField
          label="Why it is wrong (optional)"
          value={choice.feedback ?? ''}
          maxLength={TEXT_LIMITS.sentence}
          onChange={(feedback) => change({ feedback })}
        />
      )}
      {choices.length > 2 ? <Button onClick={remove}>Remove choice {index + 1}</Button> : null}
    </fieldset>
  )
}
