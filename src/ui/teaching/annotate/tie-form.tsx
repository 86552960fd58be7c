/** Ties the sentences of a step's caption to instants of the run. */
import type { ReactElement } from 'react'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { tieProblem } from '../../../scenario/document/annotation/annotated-ties.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import type {
  AnnotatedStep,
  AnnotatedTie,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { sentencesIn } from '../../../scenario/document/story/ties.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { HighlightField } from './highlight-field.tsx'

interface Props {
  readonly step: AnnotatedStep
  /** The instant on screen, ns. */
  readonly now: number
  readonly onChange: (step: AnnotatedStep) => void
}

export function TieForm({ step, now, onChange }: Props): ReactElement {
  const { ties = [], ...untied } = step
  const set = (sentence: number, tie?: AnnotatedTie): void => {
    const all = ties.filter((each) => each.sentence !== sentence).concat(tie ?? [])
    onChange(all.length > 0 ? { ...step, ties: all } : untied)
  }
  const canTie = ties.length < LIMITS.ties && now <= step.time
  const sentences = step.text.trim() === '' ? [] : sentencesIn(step.text.trim())
  return (
    <>
      <p className="form-note">
        Move back to an event of this step, and tie the sentence that reports it. Up to{' '}
        {LIMITS.ties} sentences can wait for their events.
      </p>
      {[...sentences.entries()].map(([sentence, text]) => {
        const tie = ties.find((each) => each.sentence === sentence)
        return (
          <fieldset key={sentence} className="form">
            <legend>{withoutMarks(text)}</legend>
            <Button
              look="line"
              aria-disabled={!tie && !canTie}
              onClick={() =>
                tie ? set(sentence) : canTie && set(sentence, { sentence, time: now })
              }
            >
              {tie ? `Untie from ${moment(tie.time)}` : `Tie to ${moment(now)}`}
            </Button>
            {tie ? (
              <HighlightField
                label="Labels that light up (optional)"
                value={tie.highlight ?? ''}
                onChange={(highlight) => set(sentence, { ...tie, highlight })}
              />
            ) : null}
          </fieldset>
        )
      })}
      <p className="form-note" aria-live="polite">
        {tieProblem(step)}
      </p>
    </>
  )
}
